package dev.lockstep.platform.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Jobs and filters read much only with memory for it. The tests hold all of their share, so their messages can be modest. */
@ArquillianTest
class BackgroundMemoryIT {
    /** Two of these need a reservation. */
    private static final String HALF = "x".repeat(600_000);

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final TestQueue queue = new TestQueue();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void delayedMessagesWaitForMemory() {
        assertOnlyLargeBatchesWait(payload -> queue.pushAll(List.of(payload, payload), "delayMs", 1));
    }

    @Test
    void timersWaitForMemory() {
        assertOnlyLargeBatchesWait(payload -> assertEquals(200, broker.http().post("/api/v1/timers", Stream.of("a", "b")
            .map(key -> Map.of("op", "schedule", "queue", queue.name(), "timerKey", key, "txn", key + payload.length(), "delayMs", 0,
                "payload", Base64.getEncoder().encodeToString(('"' + payload + '"').getBytes(StandardCharsets.UTF_8))))
            .toList()).status()));
    }

    @Test
    void pushesInSqlWaitForMemory() {
        assertOnlyLargeBatchesWait(payload ->
            database.execute("select lockstep.push(?, ?::text) from generate_series(1, 2)", queue.name(), '"' + payload + '"'));
    }

    @Test
    void bufferedMessagesWaitForMemory() {
        assertOnlyLargeBatchesWait(payload -> {
            broker.http().post("/api/v1/system/maintenance", Map.of("enabled", true));
            try {
                queue.pushAll(List.of(payload, payload));
            } finally {
                broker.http().post("/api/v1/system/maintenance", Map.of("enabled", false));
            }
        });
    }

    @Test
    void aFilterWaitsForMemory() throws Exception {
        String pop = "subscriptionMode=all&where=data%20!%3D%20%27other%27&consumerGroup=";
        CompletableFuture<List<JsonNode>> popped;
        try (BackgroundMemory others = BackgroundMemory.ofFilter()) {
            others.cover(Runtime.getRuntime().maxMemory() / 32);
            queue.push("small");
            assertEquals(1, Broker.messages(broker.pop(queue.name(), pop + "first")).size());

            queue.pushAll(List.of(HALF, HALF));
            popped = broker.popAsync(queue.name(), pop + "second").thenApply(Broker::messages);
            await().until(() -> BackgroundMemory.FILTERS.waiting() > 0);
        }
        assertEquals(3, popped.get(60, TimeUnit.SECONDS).size());
    }

    /** @param sendTwo makes a job append two messages with a payload, in one batch */
    private void assertOnlyLargeBatchesWait(Consumer<String> sendTwo) {
        try (BackgroundMemory others = BackgroundMemory.ofJob()) {
            others.repeating(() -> {
                others.cover(Runtime.getRuntime().maxMemory() / 32);
                return true;
            });
            sendTwo.accept("small");
            await().until(() -> stored().size() == 2);

            sendTwo.accept(HALF);
            await().until(() -> BackgroundMemory.JOBS.waiting() == 1);
            // the job holds no lock meanwhile
            database.execute("select from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?"
                + " for no key update of p", queue.name());
            assertEquals(2, stored().size());
        }
        await().untilAsserted(() -> assertEquals(List.of("7", "7", "600002", "600002"), stored()));
    }

    /** The lengths of the queue's payloads. */
    private List<String> stored() {
        return database.texts("""
            select octet_length(m.payload)::text
            from lockstep.message m join lockstep.partition p on p.id = m.partition_id join lockstep.queue q on q.id = p.queue_id
            where q.name = ? order by m.message_offset""", queue.name());
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(45));
    }
}
