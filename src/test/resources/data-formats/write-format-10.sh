# The part of write.sh for what came with format 10.

# marks for three priorities, behind which an urgent job has arrived
post configure '{"queue":"renders","options":{"ordered":false}}'
for n in 1 2; do send renders low-$n '"priority":1'; done
take renders; ack '"status":"completed"'
for n in 1 2; do send renders usual-$n; done
take renders; ack '"status":"completed"'
for n in 1 2; do send renders urgent-$n '"priority":9'; done
take renders; ack '"status":"completed"'
send renders urgent-3 '"priority":9'
test "$(sql -c "select c.marks is not null from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id
  join lockstep.queue q on q.id = p.queue_id where q.name = 'renders'")" = t

# returned jobs that wait behind another of their priority, and one that goes first
post configure '{"queue":"returns","options":{"ordered":false}}'
for job in again-1 again-2; do send returns $job '"priority":6'; done
take returns; FIRST=$POP
take returns; SECOND=$POP
for job in first fresh; do send returns $job; done
take returns; ack '"status":"retry"'
send returns later '"priority":6'
for POP in "$FIRST" "$SECOND"; do ack '"status":"retry"'; done

# dead letters of an encrypted queue, which this format stores as plain text
post configure '{"queue":"vault","options":{"encryptionEnabled":true,"retryLimit":0}}'
push vault cards declined
take vault; ack '"status":"dlq"'
fail vault exhausted
