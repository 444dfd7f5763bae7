# The part of write.sh for what 1.6.0 adds to format 9.
abort() { call "api/v1/resources/queues/$1/jobs/$2?abort=true" -X DELETE | grep cancelled >&2; }

# on both kinds of queue: a job that was aborted while it shared a lease with another
post configure '{"queue":"videos"}'
post configure '{"queue":"thumbnails","options":{"ordered":false}}'
for queue in videos thumbnails; do
  for job in aborted sibling behind; do send $queue $job; done
  lease $queue 2
  abort $queue aborted
done

# A backlog of low priorities. In format 9, a pop sorts 5,000 jobs, so the last 100 and the two behind them stay unsorted.
post configure '{"queue":"imports","options":{"ordered":false}}'
seq 0 5099 | sed 's/.*/{"queue":"imports","transactionId":"&","payload":&,"priority":1}/' | paste -sd, | sed 's/.*/{"items":[&]}/' |
  call api/v1/push -d @- > /dev/null
take imports; ack '"status":"completed"'
send imports usual
send imports urgent '"priority":9'
[ "$FORMAT" -ge 10 ] || test "$(sql -c "select count(*) from lockstep.open_message o join lockstep.partition p on p.id = o.partition_id
  join lockstep.queue q on q.id = p.queue_id where q.name = 'imports'")" = 4999
