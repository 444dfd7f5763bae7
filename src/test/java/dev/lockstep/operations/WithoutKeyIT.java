package dev.lockstep.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.console.Browser;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.StepRequest;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIf;

/** A node without a key stores no plain text for an encrypted queue. It runs alone, because another node would do its waiting work. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("release")
class WithoutKeyIT implements OperatedServer {
    private static final String MESSAGES = "select count(*) from lockstep.message m join lockstep.partition p on p.id = m.partition_id"
        + " join lockstep.queue q on q.id = p.queue_id where q.name = ?";
    private static ServerProcess server;

    @BeforeAll
    static void start() {
        server = ServerProcess.named("without-key").running(LockstepArchive.fileWith("dev.lockstep.worker.scripted"))
            .with("LOCKSTEP_TIMERS_MAX_ATTEMPTS", "1").start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Override
    public ServerProcess server() {
        return server;
    }

    @Test
    @Order(1)
    void doesNotTurnEncryptionOn() {
        Response refused = server.http().post("/api/v1/configure", Map.of("queue", "new", "encryptionEnabled", true));
        assertEquals(400, refused.status());
        assertTrue(refused.text().contains("LOCKSTEP_ENCRYPTION_KEY"), refused.text());
        assertEquals(404, server.http().get("/api/v1/resources/queues/new").status());

        configure("old", Map.of());
        encrypt("old");
        assertFalse(configure("old", Map.of("encryptionEnabled", true, "retryLimit", 1)).get("encryptionActive").asBoolean());
        endEncryption("old");
        push("old", "p", 1);
    }

    @Test
    @Order(1)
    @EnabledIf(value = "dev.lockstep.console.Browser#isWanted", disabledReason = "there is no chromium or no chromedriver on the PATH")
    void theConsoleSaysThatAnEncryptedQueueTakesNoPushes() {
        configure("shown", Map.of());
        encrypt("shown");
        try (Browser browser = Browser.start(server.httpPort())) {
            browser.wide("light");
            browser.open("#/queues/shown?tab=options");
            browser.awaitText(".options", "this node has no key and refuses pushes");
            browser.run("scrollTo(0, document.body.scrollHeight)");
            browser.picture("options-without-key");
        }
    }

    @Test
    @Order(2)
    void refusesEachCallThatWouldStorePlainText() {
        push("open", "p", 1);
        assertEquals(200, broker().ack(Broker.messages(broker().pop("open", "")).get(0), "dlq").status());
        String deadLetter = database().text("select id::text from lockstep.dead_letter");
        push("sealed", "p", "before");
        encrypt("sealed");
        Map<String, Object> item = Broker.item("sealed", "p", null, 1);
        assertEquals(200, server.http().put("/api/v1/schedules/rare",
            Map.of("cron", "0 0 29 2 *", "queue", "sealed", "payload", Map.of())).status());

        assertRefused(broker().push(List.of(item)));
        assertRefused(broker().push(List.of(Broker.item("open", "p", null, 1), item)));
        assertRefused(broker().push(List.of(Map.of("queue", "sealed", "payload", 1, "delayMs", 60_000))));
        assertRefused(broker().commit(new StepRequest().push("sealed", "p", "t", 1)));
        assertRefused(server.http().post("/api/v1/timers", List.of(timer("sealed"))));
        assertRefused(server.http().post("/api/v1/transaction", Map.of("timers", List.of(timer("sealed")))));
        assertRefused(server.http().post("/api/v1/dlq/" + deadLetter + "/replay", Map.of("queue", "sealed")));
        assertRefused(server.http().post("/api/v1/schedules/rare/run", Map.of()));
        String query = server.http().post("/streams/v1/queries", Map.of("name", "copy", "source_queue", "open", "config_hash", "1"))
            .json().get("query_id").asText();
        assertRefused(server.http().post("/streams/v1/cycle",
            Map.of("query_id", query, "partition_id", Long.toString(partitionId("open", "p")), "push_items", List.of(item))));
        maintain("", true);
        try {
            assertRefused(broker().push(List.of(item)));
        } finally {
            maintain("", false);
        }

        push("open", "p", 2);
        assertEquals(List.of(1L, 2L), List.of(database().number(MESSAGES, "sealed"), database().number(MESSAGES, "open")));
        assertEquals(List.of(0L, 0L, 0L, 1L), rowsOf("timer", "delayed_message", "buffered_message", "dead_letter"));
    }

    @Test
    @Order(3)
    void letsWorkWaitUntilItHasAKey() {
        long deadLetters = rowsOf("dead_letter").get(0);
        configure("later", Map.of());
        assertEquals(200, server.http().post("/api/v1/timers", List.of(timer("later"))).status());
        assertEquals(201, broker().push(List.of(Map.of("queue", "later", "payload", 1, "delayMs", 3_600_000))).status());
        maintain("", true);
        push("later", "buffered", 1);
        database().execute("""
            select lockstep.push('later', '1'::text);
            update lockstep.queue set encryption_enabled = true where name = 'later';
            update lockstep.timer set due_at = now();
            update lockstep.delayed_message set due_at = now()""");
        maintain("", false);
        assertEquals(200, server.http().put("/api/v1/schedules/often",
            Map.of("everySeconds", 1, "queue", "later", "partition", "runs", "payload", Map.of())).status());
        handle("scripted", "send:later");
        handle("scripted", "timer:later");
        handle("scripted", "atCommit:later");
        handle("regular", "send:later");

        // the same work for a plain queue goes on, and shows that the jobs have run
        assertEquals(200, server.http().post("/api/v1/timers", List.of(timer("free"))).status());
        database().execute("update lockstep.timer set due_at = now() where queue_name = 'free'");
        handle("scripted", "send:free");
        eventually().until(() -> database().number(MESSAGES, "free") == 2);
        eventually().until(() -> database().number("select attempts from lockstep.schedule where name = 'often'") > 1);
        eventually().until(() -> Files.readString(server.log()).contains("delayed messages of queue later could not be stored"));
        assertEquals(0, database().number(MESSAGES, "later"));
        assertEquals(List.of(1L, 1L, deadLetters), rowsOf("timer", "delayed_message", "dead_letter"));

        server.stop();
        server.with("LOCKSTEP_ENCRYPTION_KEY", ServerProcess.KEY).start();

        eventually().untilAsserted(() -> assertEquals(7, database().number(MESSAGES + " and p.name <> 'runs'", "later")));
        eventually().until(() -> database().number(MESSAGES + " and p.name = 'runs'", "later") > 0);
        eventually().until(() -> database().number("select count(*) from lockstep.timer where encrypted") == 1);
        assertEquals(0, database().number(MESSAGES + " and not m.encrypted", "later"));
        assertEquals(List.of(deadLetters), rowsOf("dead_letter"));
    }

    /** If the first attempt counts, the message becomes a dead letter. */
    private void handle(String queue, String word) {
        push(queue, word, Map.of("attempts", List.of(List.of(word, "completed"), List.of("dead:an attempt was used"))));
    }

    /** As a node with a key would. */
    private void encrypt(String queue) {
        database().execute("update lockstep.queue set encryption_enabled = true where name = ?", queue);
    }

    private List<Long> rowsOf(String... tables) {
        return List.of(tables).stream().map(table -> database().number("select count(*) from lockstep." + table)).toList();
    }

    private static Map<String, Object> timer(String queue) {
        return Map.of("op", "schedule", "queue", queue, "timerKey", "k", "delayMs", 3_600_000, "txn", "t", "payload", "MQ==");
    }

    private static void assertRefused(Response response) {
        assertEquals(503, response.status(), response.text());
        assertTrue(response.text().contains("\"retry\"") && response.text().contains("LOCKSTEP_ENCRYPTION_KEY"), response.text());
        assertFalse(response.text().contains("bad_request"), response.text());
    }
}
