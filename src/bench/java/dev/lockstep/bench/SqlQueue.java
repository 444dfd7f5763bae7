package dev.lockstep.bench;

import java.io.IOException;
import java.time.Duration;
import org.awaitility.Awaitility;

/** A queue for pushes in SQL. */
record SqlQueue(Bench bench, String name) {
    static SqlQueue create(Bench bench, String name) throws IOException {
        try (HttpConnection http = bench.http()) {
            http.post("/api/v1/configure", Bodies.object(json -> json.writeStringField("queue", name))).expect(200);
        }
        return new SqlQueue(bench, name);
    }

    /** The call that pushes a message to its one partition. */
    String push() {
        return "lockstep.push('" + name + "', '\"" + Bodies.PAD + "\"')";
    }

    long appended() {
        return bench.postgres().number("""
            select coalesce(sum(p.next_offset), 0) from lockstep.partition p join lockstep.queue q on q.id = p.queue_id
            where q.name = ?""", name);
    }

    void awaitAppended(long messages) {
        Awaitility.await().atMost(Duration.ofMinutes(10)).pollInSameThread().pollInterval(Duration.ofMillis(50))
            .until(() -> appended() >= messages);
    }
}
