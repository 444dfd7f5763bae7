# The part of write.sh for what came with format 8. The failed jobs of format 7's part now also have dead marks.

# a partition that waits because of the second message of a batch
post configure '{"queue":"labels"}'
for n in 1 2; do send labels label-$n; done
POP=$(call "api/v1/pop/queue/labels?batch=2")
ack '"status":"failed","delayMs":43200000'
