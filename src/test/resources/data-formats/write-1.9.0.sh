# The part of write.sh for 1.9.0, which keeps the response to a quoted Idempotency-Key in two rows.
post push '{"items":[{"queue":"quoted","payload":{"of":"quoted"}}]}' -H 'Idempotency-Key: "quoted"'
