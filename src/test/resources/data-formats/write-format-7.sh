# The part of write.sh for what came with format 7.
fail() { send $1 $2; take $1; ack '"status":"failed"'; }
cancel() { call "api/v1/resources/queues/$1/jobs/$2" -X DELETE | grep cancelled >&2; }

# on both kinds of queue: jobs whose dead letter is deleted, replayed or kept, and a cancelled job between two that wait
post configure '{"queue":"exports","options":{"retryLimit":0}}'
post configure '{"queue":"prints","options":{"retryLimit":0,"ordered":false}}'
for queue in exports prints; do
  fail $queue deleted
  post dlq/delete '{"queue":"'$queue'"}'
  fail $queue replayed
  fail $queue kept
  post dlq/replay '{"queue":"'$queue'","limit":1}'
  for job in before cancelled behind; do send $queue $job; done
  cancel $queue cancelled
done
