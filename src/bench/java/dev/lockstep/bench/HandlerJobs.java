package dev.lockstep.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import java.sql.SQLException;
import java.util.Map;
import java.util.stream.IntStream;

/** Jobs for one of Lockstep's transactional handlers. A pause of the queue stops them. */
class HandlerJobs implements Jobs {
    private static final int PER_CALL = 1000;

    private final Bench bench;
    private final Http http;
    private final String queue;
    private final long partitions;
    private long pushed;
    private String pause;

    /** With no partitions it is a work queue. */
    HandlerJobs(Bench bench, String queue, long partitions) {
        this.bench = bench;
        this.http = Http.to(bench.httpPort());
        this.queue = queue;
        this.partitions = partitions;
        http.post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("ordered", partitions > 0)));
        stop();
    }

    @Override
    public String table() {
        return queue;
    }

    @Override
    public void add(int jobs) {
        for (int left = jobs; left > 0; left -= PER_CALL) {
            assertEquals(201, new Broker(http).push(IntStream.range(0, Math.min(left, PER_CALL))
                .mapToObj(i -> job()).toList()).status());
        }
    }

    private Map<String, Object> job() {
        return Broker.item(queue, partitions == 0 ? null : "p" + pushed++ % partitions, null, PAYLOAD);
    }

    @Override
    public void start() {
        http.delete("/api/v1/pauses/" + pause);
    }

    @Override
    public final void stop() {
        pause = http.post("/api/v1/pauses", Map.of("queue", queue)).json().get("id").asText();
    }

    @Override
    public long followUps() throws SQLException {
        return Long.parseLong(bench.ask("select sum(p.next_offset) from lockstep.partition p join lockstep.queue q on q.id = p.queue_id"
            + " where q.name = '" + queue + "_next'"));
    }
}
