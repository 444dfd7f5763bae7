# The part of write.sh for what came with format 9.

# a work queue that has just delivered a retry, and has another retry, a returned job and fresh jobs
post configure '{"queue":"turns","options":{"ordered":false}}'
for job in retry-1 retry-2 returned fresh-1 fresh-2 fresh-3; do send turns $job; done
take turns; FIRST=$POP
take turns; SECOND=$POP
take turns; THIRD=$POP
for POP in "$FIRST" "$SECOND"; do ack '"status":"failed","delayMs":1'; done
take turns; ack '"status":"completed"'
POP=$THIRD; ack '"status":"retry"'

# two applications that declare a schedule of the same name
for application in 1 2; do
  post "schedules/digest/declaration?instance=00000000-0000-0000-0000-00000000000$application" \
    '{"cron":"@yearly","queue":"digests-'$application'","payload":1,"headers":{"lockstep.application":"shop-'$application'"}}' -X PUT
done
