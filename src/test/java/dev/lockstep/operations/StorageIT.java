package dev.lockstep.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.SmallDisk;
import dev.lockstep.testing.SqlSession;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server with a budget, a reserve, defaults for queues and expiry of copies. */
class StorageIT implements OperatedServer {
    private static SmallDisk disk;
    private static ServerProcess server;

    private final String queue = Broker.unique("stored");

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        server = ServerProcess.named("storage").with("LOCKSTEP_METRICS_INTERVAL_S", "1").with("LOCKSTEP_RETENTION_INTERVAL_MS", "200")
            .with("LOCKSTEP_STORAGE_BUDGET_MB", "20").with("LOCKSTEP_STORAGE_RESERVE_MB", "2")
            .with("LOCKSTEP_METRICS_MAX_LOAD_PERCENT", "25")
            .with("LOCKSTEP_DEAD_LETTER_RETENTION_S", "3600").with("LOCKSTEP_ARCHIVE_RETENTION_S", "7200")
            .with("LOCKSTEP_QUEUE_DEFAULTS", """
                {"retentionEnabled":true,"completedRetentionSeconds":900,"retryBackoff":{"initialMs":7}}""");
        if (SmallDisk.isPossible(folder)) {
            disk = new SmallDisk(folder);
            server.on(disk.database());
        }
        server.start();
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
        if (disk != null) {
            disk.close();
        }
    }

    @Override
    public ServerProcess server() {
        return server;
    }

    @Test
    void givesNewQueuesTheDefaultsOfTheServer() {
        push(queue, "p", 1);
        broker().pop(queue + "-popped", "consumerGroup=g");
        assertEquals(200, server.http().post("/api/v1/pull/open", Map.of("queue", queue + "-opened")).status());
        for (String name : List.of(queue, queue + "-popped", queue + "-opened", queue + "-configured")) {
            JsonNode options = configure(name, Map.of()).get("options");
            assertEquals("900 7", options.get("completedRetentionSeconds") + " " + options.at("/retryBackoff/initialMs"), name);
        }
        for (String reset : List.of("\"mode\":\"replace\"", "\"retentionEnabled\":null")) {
            configure(queue, Map.of("retentionEnabled", false));
            push(queue, Broker.unique("p"), 1);
            assertFalse(configure(queue, Map.of()).at("/options/retentionEnabled").asBoolean(), "a queue that exists keeps its options");
            assertTrue(server.http().post("/api/v1/configure", "{\"queue\":\"" + queue + "\"," + reset + "}").json()
                .at("/options/retentionEnabled").asBoolean(), reset);
        }
    }

    @Test
    void deletesDeadLettersAndArchivedMessagesAtTheirAges() {
        push(queue, "p", "young", "old");
        for (int i = 0; i < 2; i++) {
            broker().ack(next(), "dlq");
            database().execute("select lockstep.archive_message(?, ?, 'g')", partitionId(queue, "p"), i);
        }
        database().execute("update lockstep.dead_letter set failed_at = now() - (55 + 5 * message_offset) * interval '1 minute'");
        database().execute("update lockstep.message_archive set archived_at = now() - (115 + 5 * message_offset) * interval '1 minute'");
        for (String route : List.of("dlq", "archive")) {
            eventually().untilAsserted(() -> assertEquals(List.of("young"), get(route + "?queue=" + queue).findValuesAsText("payload")));
        }
    }

    @Test
    void saysThatOnlyTheLargestQueuesAreListed() {
        List<String> queues = IntStream.range(0, 101).mapToObj(i -> queue + "-" + i).toList();
        assertEquals("false", get("resources/storage").get("truncated").asText());
        server.http().post("/api/v1/push", Map.of("items", queues.stream().map(name -> Map.of("queue", name, "payload", 1)).toList()));
        try {
            JsonNode report = eventually().until(() -> get("resources/storage"), now -> now.get("truncated").asBoolean());
            assertEquals(100, report.get("queues").size());
        } finally {
            queues.forEach(name -> server.http().delete("/api/v1/resources/queues/" + name));
        }
    }

    @Test
    void refusesNewMessagesOverTheBudgetWhileConsumersMakeRoom() {
        database().execute("insert into lockstep.storage_sample values (now() - interval '12 hours', 0)");
        configure(queue, Map.of("retentionEnabled", false));
        assertEquals(201, pushKilobytes(17_000).status());
        broker().ack(next(), "completed");
        awaitAttention("storage_low notice");
        awaitAttention("keeps_settled notice");
        JsonNode report = get("resources/storage");
        assertEquals(17e6, report.at("/queues/0/usedBytes").asDouble(), 1e6);
        assertEquals(2 * report.at("/cell/usedBytes").asDouble(), report.at("/cell/dailyGrowthBytes").asDouble(), 1e6);

        assertEquals(201, pushKilobytes(4000).status());
        awaitAttention("storage_full urgent");
        assertTrue(server.http().get("/metrics/prometheus").text().contains("lockstep_storage_full 1"));
        Map<String, Object> push = Map.of("type", "push", "items", List.of(Map.of("queue", queue + "-next", "payload", 1)));
        for (Response refused : List.of(broker().push(queue, "p", null, 1), step(push), server.http().post("/api/v1/timers",
                List.of(Map.of("op", "schedule", "queue", queue, "timerKey", "k", "txn", "t", "delayMs", 1, "payload", "MQ=="))))) {
            assertEquals("507 storage_full", refused.status() + " " + refused.json().path("code").asText(), refused.text());
        }
        JsonNode message = next();
        assertTrue(step(Map.of("type", "ack", "transactionId", message.get("transactionId"), "partitionId", message.get("partitionId"),
            "leaseId", message.get("leaseId"), "status", "completed"), push).json().get("success").asBoolean());
        assertEquals(List.of("1"), payloads(queue + "-next"));
        try (SqlSession sql = SqlSession.open(database())) {
            Awaitility.await().pollInSameThread()
                .until(() -> sql.rollback().tryPush(queue + "-next", "0", "p", null, null).equals("LK003"));
            assertEquals(SqlSession.OK, sql.ack(next()).tryPush(queue + "-next", "2", null, null, null));
            sql.commit();
        }
        settleAndDelete();
    }

    @Test
    void findsTwoWaysOutOfAFullDisk() throws IOException {
        assumeTrue(disk != null, "unshare cannot mount a file system");
        database().execute("vacuum full lockstep.message");
        push(queue + "-other", "p", 1);
        pushKilobytes(5000);
        try {
            fillTheDisk();
            disk.enlarge();
            eventually().until(() -> pushKilobytes(100).status() == 201);

            fillTheDisk();
            assertEquals(200, server.http().get("/health").status(), "consumers must still reach the node");
            assertTrue(broker().ack(next(), "dlq").json().at("/0/dlq").asBoolean(), "a dead letter needs room");
            assertTrue(server.http().delete("/api/v1/resources/queues/" + queue + "-other").json().get("deleted").asBoolean());
            settleAndDelete();
        } finally {
            disk.enlarge();
        }
    }

    private void fillTheDisk() throws IOException {
        eventually().until(() -> database().number("select count(*) from lockstep.disk_reserve") > 0);
        disk.shrink();
        eventually().pollInterval(Duration.ofMillis(1)).until(() -> pushKilobytes(100).status() == 507);
        eventually().until(() -> get("resources/storage").get("shortage").asText().startsWith("The disk of the database is full"));
        assertEquals(507, broker().push(queue, "p", null, 1).status(), "the reserve is not for pushes");
        awaitAttention("storage_full urgent");
    }

    private void settleAndDelete() {
        configure(queue, Map.of("retentionEnabled", true, "completedRetentionSeconds", 1));
        eventually().until(() -> broker().pop(queue, "autoAck=true&batch=100").status() == 204);
        eventually().until(() -> storedMessages(partitionId(queue, "p")) == 0 && pushKilobytes(100).status() == 201);
        eventually().until(() -> get("resources/storage").get("shortage").isNull());
    }

    /** In messages of 100 kB that cannot be compressed. */
    private Response pushKilobytes(int kilobytes) {
        byte[] noise = new byte[75_000];
        new Random(1).nextBytes(noise);
        return broker().push(Collections.nCopies(kilobytes / 100, Broker.item(queue, "p", null, noise)));
    }

    private void awaitAttention(String item) {
        eventually().alias(item).until(() -> get("attention").findParents("kind").stream()
            .anyMatch(one -> item.equals(one.get("kind").asText() + " " + one.get("severity").asText())));
    }

    private Response step(Object... operations) {
        return server.http().post("/api/v1/transaction", Map.of("operations", operations));
    }

    private JsonNode next() {
        return Broker.messages(broker().pop(queue, "batch=1")).get(0);
    }

    private JsonNode get(String route) {
        return server.http().get("/api/v1/" + route).json();
    }
}
