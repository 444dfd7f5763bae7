#!/bin/bash
# write.sh URL FORMAT > format-FORMAT.sql: fills an empty server of a release, and dumps its database, which the PG… variables name.
# write.sh URL FORMAT VERSION > release-VERSION.sql: the same for a later release of that format.
#
# The server needs the tenancy header, the encryption key 0101…01, and the beans of WriteBeans.java in a WAR called write.war.
# From format 3 on, CLASSPATH names the release's JMS library and what that needs. From format 4 on, SERVER_PID names the server's JVM.
set -euo pipefail
H=$1 FORMAT=$2 VERSION=${3:-} TENANT=00000000-0000-0000-0000-000000000001
call() { curl -sS --fail-with-body -H "x-queen-tenant: $TENANT" -H 'Content-Type: application/json' "$H/$1" "${@:2}"; }
post() { call "api/v1/$1" -d "$2" "${@:3}" >&2; }
field() { sed "s/.*\"$1\":\"\([^\"]*\)\".*/\1/"; }
push() { post push '{"items":[{"queue":"'$1'","partition":"'$2'","transactionId":"'$3'","payload":{"of":"'$3'","text":"café"}}]}'; }
pop() { POP=$(call "api/v1/pop/queue/orders/partition/$1?consumerGroup=billing&subscriptionMode=all&batch=1"); }
popped() { echo '"transactionId":"'$(field transactionId <<< "$POP")'","partitionId":"'$(field partitionId <<< "$POP")'"'; }
settle() {
  pop $1
  post ack '{'$(popped)',"leaseId":"'$(field leaseId <<< "$POP")'","consumerGroup":"billing","status":"'$2'","error":"card 42 refused"}'
}
timer() {
  post timers '[{"op":"schedule","queue":"'$1'","partition":"p","timerKey":"'$2'","txn":"'$2'","delayMs":'$3',
    "payload":"'$(printf '{"of":"%s","text":"café"}' $2 | base64)'"}]'
}

post configure '{"queue":"orders","options":{"leaseTime":3000,"retryLimit":2,"retentionEnabled":true,"retentionSeconds":86400}}'
post configure '{"queue":"secrets","options":{"encryptionEnabled":true}}'
push archived p archived-1
for partition in read failing dead leased; do push orders $partition $partition-1; push orders $partition $partition-2; done
settle read completed
post traces '{'$(popped)',"traceNames":["checkout"],"eventType":"info","data":{"step":"charged"}}'
settle failing failed
settle failing failed
settle dead dlq
pop leased
push secrets p stored
TENANT=00000000-0000-0000-0000-000000000002 push orders read of-tenant
for value in 1 2; do post kv/stock/pens '{"value":'$value',"ttlSeconds":86400}' -X PUT; done
post kv '[{"op":"putIfAbsent","ns":"paid","key":"read-1","value":true,"ttlSeconds":86400}]'
if [ "$FORMAT" -ge 2 ]; then
  post schedules/nightly '{"cron":"30 2 * * *","queue":"reports","payload":1}' -X PUT
  post pauses '{"queue":"archived","reason":"the bank is closed"}'
  call streams/v1/queries -d '{"name":"sums","source_queue":"orders","config_hash":"sum-v1"}' >&2
fi
if [ "$FORMAT" -ge 3 ]; then
  source "$(dirname "$0")/write-format-3.sh"
fi
if [ "$FORMAT" -ge 4 ]; then
  source "$(dirname "$0")/write-format-4.sh"
fi
if [ "$FORMAT" -ge 5 ]; then
  source "$(dirname "$0")/write-format-5.sh"
fi
if [ "$FORMAT" -ge 6 ]; then
  source "$(dirname "$0")/write-format-6.sh"
fi
if [ "$FORMAT" -ge 7 ]; then
  source "$(dirname "$0")/write-format-7.sh"
fi
if [ "$FORMAT" -ge 8 ]; then
  source "$(dirname "$0")/write-format-8.sh"
fi
if [ "$FORMAT" -ge 9 ]; then
  source "$(dirname "$0")/write-format-9.sh"
fi
if [ "$FORMAT" -ge 10 ] || [ "$VERSION" = 1.6.0 ]; then
  source "$(dirname "$0")/write-1.6.0.sh"
fi
if [ "$FORMAT" -ge 10 ]; then
  source "$(dirname "$0")/write-format-10.sh"
fi
if [ "$FORMAT" -ge 11 ]; then
  source "$(dirname "$0")/write-format-11.sh"
fi
if [ "$VERSION" = 1.9.0 ]; then
  source "$(dirname "$0")/write-1.9.0.sh"
fi
if [ "$VERSION" = 2.0.0 ]; then
  source "$(dirname "$0")/write-2.0.0.sh"
fi
post system/kv-timers '{"timersFire":false}'
if [ "$FORMAT" -ge 5 ]; then
  purge_a_bundle >&2
fi
timer secrets due 1000
timer orders tomorrow 86400000
post system/maintenance '{"enabled":true}'
push secrets p buffered
if [ "$FORMAT" -ge 3 ]; then
  send held-back buffered '"headers":{"from":"buffer"},"priority":7,"ttlMs":86400000'
fi
# until the counters of the queues have been sampled
sleep 70
if [ "$FORMAT" -ge 4 ]; then
  leave_rows_in_the_intake >&2
fi
if [ "$FORMAT" -ge 5 ]; then
  set_timers_in_sql >&2
fi
if [ "$VERSION" = 2.0.0 ]; then
  push_far_ahead >&2
fi

echo "-- written at $(psql -Atc 'select now()')"
pg_dump --rows-per-insert=1000 --no-owner --no-privileges | grep -vE '^(--|\\|$)'
