# The part of write.sh for 2.0.0, which stores some things that later releases refuse or read in another way.
post push '{"items":[{"queue":"nameless","transactionId":"","payload":{"of":"nameless"}}]}'
post schedules/spring '{"cron":"0 20 * * *","timeZone":"America/New_York","from":"2040-03-01","queue":"reports","payload":1}' -X PUT
post schedules/audit '{"cron":"@yearly","queue":"audits","payload":{"of":"audit"}}' -X PUT
post configure '{"queue":"audits","options":{"encryptionEnabled":true}}'
post configure '{"queue":"distant"}'

# No node runs any more.
push_far_ahead() {
  sql -c "select lockstep.push('distant', '1', transaction_id => 'distant', options => '{\"delayMs\": 1799444027000}')"
}
