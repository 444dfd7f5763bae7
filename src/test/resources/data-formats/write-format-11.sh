# The part of write.sh for what came with format 11. OTHER_NODE is the URL of a second node, whose only key is 0202…02, and OTHER_PID its process.

# encrypted dead letters under two keys
post configure '{"queue":"safe","options":{"encryptionEnabled":true,"ordered":false}}'
dead_letter() { send safe $1; take safe; ack '"status":"dlq"'; }
dead_letter first-key
H=$OTHER_NODE dead_letter second-key
kill "$OTHER_PID"

# on both kinds of queue: jobs that a filter has cancelled, among them a delayed one and one that had failed
post configure '{"queue":"statements"}'
post configure '{"queue":"mailings","options":{"ordered":false}}'
for queue in statements mailings; do
  send $queue wrong-failed '"headers":{"kind":"wrong"}'
  take $queue; ack '"status":"failed","delayMs":3000000'
  for n in 1 2; do send $queue right-$n; send $queue wrong-$n '"headers":{"kind":"wrong"}'; done
  send $queue wrong-delayed '"headers":{"kind":"wrong"},"delayMs":86400000'
  call api/v1/resources/queues/$queue/cancel-jobs -d '{"where":"headers.kind = \"wrong\""}' | grep '"cancelled":4' >&2
done
