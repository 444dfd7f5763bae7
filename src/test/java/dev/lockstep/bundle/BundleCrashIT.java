package dev.lockstep.bundle;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.SqlSession;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A large bundle ends once, and not early, although the node and PostgreSQL are killed. */
class BundleCrashIT {
    private static final int JOBS = 3000;

    private final ServerProcess server = ServerProcess.shared();
    private final Broker broker = new Broker(server.http());

    @Test
    @Tag("release")
    void itEndsOnceAfterItsLastJob() {
        // without a window, so that a second message would show
        List.of("crash-rows", "crash-reports").forEach(queue -> broker.http().post("/api/v1/configure",
            Map.of("queue", queue, "options", Map.of("ordered", false, "dedupWindowSeconds", 0, "leaseTime", 3))));
        server.database().execute("create table crash_done (n int primary key)");
        try (SqlSession sql = SqlSession.open(server.database())) {
            sql.run("""
                select count(lockstep.push('crash-rows', n, options => '{"headers": {"lockstep-bundle": "crash"}}'))
                from generate_series(1, ?) n""", JOBS).run("""
                select lockstep.set_timer('crash-reports', 'k', 3600000, 1,
                    options => '{"after": {"bundle": "crash", "queues": ["crash-rows"]}}')""").commit();
        }
        workUntil(1000);
        broker.pop("crash-rows", "batch=10");
        server.kill9();
        server.start();
        workUntil(JOBS - 1);
        assertEquals(List.of(), broker.drain("crash-reports"));
        workUntil(JOBS);
        server.postgres().kill9();
        server.awaitHealthy(Duration.ofSeconds(120));

        await().ignoreExceptions().until(() -> server.database().number("select count(*) from lockstep.timer where timer_key = 'k'"
            + " and queue_name = 'crash-reports'") == 0);
        assertEquals(List.of("done"),
            broker.drain("crash-reports").stream().map(end -> end.at("/headers/lockstep-outcome").asText()).toList());
    }

    private void workUntil(int jobs) {
        try (SqlSession sql = SqlSession.open(server.database())) {
            await().atMost(Duration.ofMinutes(3)).pollInSameThread().pollInterval(Duration.ofMillis(1)).until(() -> {
                long left = jobs - server.database().number("select count(*) from crash_done");
                List<JsonNode> batch = left == 0 ? List.of() : Broker.messages(broker.pop("crash-rows", "batch=" + Math.min(500, left)));
                sql.attempt("insert into crash_done select unnest(?::int[]) from lockstep.ack(?::text[]::text)",
                    batch.stream().mapToInt(job -> job.get("data").asInt()).toArray(),
                    batch.stream().map(job -> job.get("receipt").asText()).toArray(String[]::new));
                sql.commit();
                return left == 0;
            });
        }
    }
}
