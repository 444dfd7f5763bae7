# The part of write.sh for what came with format 3.
send() { post push '{"items":[{"queue":"'$1'","transactionId":"'$2'","payload":{"of":"'$2'"}'"${3:+,$3}"'}]}'; }
take() { POP=$(call "api/v1/pop/queue/$1?batch=1"); }
ack() { post ack '{'$(popped)',"leaseId":"'$(field leaseId <<< "$POP")'","error":"no printer",'"$1"'}'; }
region() { send parcels $1-$2 '"headers":{"region":"'$1'"}'; }

# a work queue with an open message of each kind
post configure '{"queue":"jobs","options":{"ordered":false,"leaseTime":3000,"retryLimit":1,"retryBackoff":{"initialMs":3000000},"maxBacklog":1000}}'
send jobs dead '"headers":{"kind":"poster"},"priority":6'
take jobs; ack '"status":"dlq"'
for job in leased done waiting due; do send jobs $job; done
take jobs
take jobs; ack '"status":"completed"'
take jobs; ack '"status":"failed"'
take jobs; DUE=$POP
send jobs low '"priority":1'
send jobs expired '"ttlMs":1000'
send jobs lasting '"ttlMs":86400000,"headers":{"kind":"café"}'
send jobs urgent '"priority":8'
send jobs done-ahead '"priority":9'
take jobs; ack '"status":"completed"'
POP=$DUE; ack '"status":"failed","delayMs":0'

post configure '{"queue":"later","options":{"encryptionEnabled":true}}'
send later delayed '"delayMs":86400000,"headers":{"from":"delay"},"priority":7'

# a filtered group that holds a lease, and whose filter has changed
for n in 1 2 3; do region north $n; region south $n; done
call api/v1/pop/queue/parcels -G -d consumerGroup=depot -d subscriptionMode=all -d batch=2 -d leaseSeconds=3000 \
  --data-urlencode "where=headers.region = 'north'" >&2
post consumer-groups/depot/subscription '{"queue":"parcels","where":"headers.region = '\''south'\''"}'
region north 4; region south 4

post pull/open '{"queue":"replies","options":["ordered=false"],"lifetimeSeconds":86400}'
post pull/open '{"queue":"parcels","consumerGroup":"visitor","lifetimeSeconds":86400}'

# messages that are gone, and still duplicates
post configure '{"queue":"brief","options":{"retentionEnabled":true,"completedRetentionSeconds":1,"keepWithoutReaders":false}}'
send brief removed
take brief; ack '"status":"completed"'
send emptied purged
call api/v1/resources/queues/emptied/messages -X DELETE >&2

post push '{"items":[{"queue":"once","payload":{"of":"once"}}]}' -H 'Idempotency-Key: once'
post system/steps '{"enabled":true}'
post transaction '{"operations":[{"type":"push","queue":"receipts","transactionId":"recorded","payload":1}]}'
post timers '[{"op":"schedule","queue":"reminders","timerKey":"call","txn":"call","delayMs":86400000,"payload":"MQ==","headers":{"from":"timer"}}]'
post schedules/yearly '{"cron":"@yearly","queue":"reports","payload":1,"headers":{"from":"schedule"}}' -X PUT
java "$(dirname "$0")/WriteMessaging.java" "$H"
