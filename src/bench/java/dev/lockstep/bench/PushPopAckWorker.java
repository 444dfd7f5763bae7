package dev.lockstep.bench;

import java.io.IOException;

/** Pushes, pops and acks in turn on a queue while the scenario changes its size. */
final class PushPopAckWorker implements Worker {
    private final HttpConnection http;
    private final String queue;
    private final String group;
    private final int partitions;
    private final String prefix;
    private final int stride;
    private long round;

    /**
     * Uses the partitions {@code p0} to {@code p<n - 1>} in turn.
     *
     * @param number the worker's number, one of {@code workers}
     */
    PushPopAckWorker(Bench bench, String queue, String group, int partitions, int number, int workers) {
        this.http = bench.http();
        this.queue = queue;
        this.group = group;
        this.partitions = partitions;
        this.prefix = "c-" + number + "-" + System.nanoTime() + "-";
        this.round = number;
        this.stride = workers;
    }

    @Override
    public int run() throws Exception {
        round += stride;
        http.post("/api/v1/push", Bodies.push(queue, "p" + round % partitions, prefix, round, 1)).expect(201);
        Response response = http.get("/api/v1/pop/queue/" + queue + "?subscriptionMode=all&batch=1&consumerGroup=" + group);
        if (response.status() == 204) {
            return 1; // another worker has taken the message, and will ack it
        }
        PoppedMessages popped = PoppedMessages.of(response.expect(200).body());
        http.post("/api/v1/ack/batch", Bodies.acks(popped, group)).expect(200).without("\"success\":false");
        return 1;
    }

    @Override
    public void close() throws IOException {
        http.close();
    }
}
