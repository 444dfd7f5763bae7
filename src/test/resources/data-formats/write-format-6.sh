# The part of write.sh for what came with format 6.
pop_as() { POP=$(call "api/v1/pop/queue/$1?consumerGroup=$2&subscriptionMode=$3&batch=1"); }

post schedules/leased '{"cron":"@yearly","queue":"reports","payload":1}' -X PUT
post schedules/leased/lease '{"instance":"7c9e6679-7425-40de-944b-e07fc1f90ae7","seconds":3000}'

# a member of a bundle that has failed, and whose replayed copy is open
post configure '{"queue":"scans"}'
member scans scan-1 archive
take scans; ack '"status":"dlq"'
post dlq/replay '{"queue":"scans"}'

# a group whose cursor stands behind a member that it never got
post configure '{"queue":"photos"}'
member photos photo-1 album
pop_as photos late new
send photos photo-2
pop_as photos late new; ack '"consumerGroup":"late","status":"completed"'

# the error of a later message of a batch, which a failure of an earlier one has displaced
post configure '{"queue":"stamps","options":{"retryLimit":5}}'
send stamps stamp-1
send stamps stamp-2 '"ttlMs":86400000'
POP=$(call "api/v1/pop/queue/stamps?batch=2")
ack '"status":"failed"'
take stamps
post ack '{'$(popped)',"leaseId":"'$(field leaseId <<< "$POP")'","error":"no glue","status":"failed"}'
