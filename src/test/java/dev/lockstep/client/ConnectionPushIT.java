package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.step.Bundle;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.Timer;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Quiet;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.Message;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@ArquillianTest
@RunAsClient
class ConnectionPushIT {
    private final LockstepClient client = new LockstepClient(Gateway.SERVER);
    private TestQueue queue;
    private Connection connection;

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeEach
    void begin() throws SQLException {
        queue = new TestQueue("ordered", false);
        connection = TestDatabase.ofTestServer().open();
        connection.setAutoCommit(false);
    }

    @AfterEach
    void end() throws SQLException {
        connection.close();
    }

    @Test
    void onlyWhatIsCommittedArrivesAndAsItWasPushed() throws SQLException {
        client.push(connection, Push.to(queue.name(), "undone").partition("o'; --"));
        connection.rollback();
        Json payload = new Json("{\"b\": 1.10, \"a\": \"?'\\u0000 ü\"}");
        client.push(connection, Push.to(queue.name(), payload).partition("o'; --").transactionId("t-1").header("region", "north"));
        connection.commit();

        List<ReceivedMessage> popped = client.pop(Subscription.to(queue.name(), "g"), 10, Duration.ofSeconds(30));
        assertEquals(1, popped.size());
        Message message = popped.get(0).message();
        assertEquals(List.of(payload.compact(), "o'; --", "t-1", Map.of("region", "north")),
            List.of(new Json(message.payload()).compact(), message.partition(), message.transactionId(), message.headers()));
    }

    /** The driver would send a question mark, so that different ids became duplicates. */
    @Test
    void halfOfASurrogatePairIsRejected() {
        Push push = Push.to(queue.name(), 1);
        for (Push invalid : List.of(push.transactionId("t\ud83d"), push.partition("p\ud83d"), push.header("h\ude00", "v"))) {
            assertThrows(IllegalArgumentException.class, () -> client.push(connection, invalid));
        }
    }

    @Test
    void halfAnEmojiInAHeadersValueIsReplaced() throws SQLException {
        Map<String, String> headers = Map.of("subject", "\ud83d\ude00\ud83d");
        Push push = Push.to(queue.name(), 1).headers(headers);
        client.push(connection, push);
        client.timer(connection, Timer.schedule(queue.name(), "sql", Duration.ZERO, "sql", 1).headers(headers));
        connection.commit();
        client.apply(new Step().push(push).timer(Timer.schedule(queue.name(), "http", Duration.ZERO, "http", 1).headers(headers)));

        queue.awaitStored(0, 1, 2, 3);
        assertEquals(Collections.nCopies(4, "\ud83d\ude00\ufffd"), client.pop(Subscription.to(queue.name(), "g"), 4, Duration.ofSeconds(30))
            .stream().map(received -> received.message().headers().get("subject")).toList());
    }

    @Test
    void carriesPriorityDelayAndTimeToLive() throws SQLException {
        client.push(connection, Push.to(queue.name(), "usual").ttl(Duration.ofHours(1)));
        client.push(connection, Push.to(queue.name(), "urgent").priority(9));
        client.push(connection, Push.to(queue.name(), "later").delay(Duration.ofHours(1)));
        connection.commit();

        Awaitility.await().until(() -> client.delayed(queue.name(), 10, null).messages().size() == 1);
        assertEquals("urgent", queue.one().get("data").asText());
        queue.age(Duration.ofHours(2));
        Awaitility.await().until(() -> queue.pop().stream().noneMatch(message -> message.get("data").asText().equals("usual"))
            && queue.deadLetters().size() == 1);
    }

    @Test
    void carriesATraceInSqlAndOverHttp() throws SQLException {
        String trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b716920333";
        LockstepClient traced = LockstepClient.builder(Gateway.SERVER).traceparent(() -> trace + "1-01").build().patience(Duration.ZERO);
        traced.apply(new Step().push(queue.name(), 1));
        traced.push(connection, Push.to(queue.name(), 2));
        traced.push(connection, Push.to(queue.name(), 3), trace + "3-01");
        client.push(connection, Push.to(queue.name(), 4), "malformed");
        connection.commit();
        Quiet.await(queue.name());
        assertEquals(Arrays.asList(trace + "1-01", trace + "1-01", trace + "3-01", null), client
            .pop(Subscription.to(queue.name(), "g"), 4, Duration.ZERO).stream().map(one -> one.message().traceparent()).toList());
    }

    @Test
    void setsAndCancelsTimersWithItsTransaction() throws SQLException {
        Timer.Cancel cancel = Timer.cancel(queue.name(), "t");
        assertTrue(client.timer(connection, Timer.schedule(queue.name(), "t", Duration.ZERO, "undone", 1)));
        connection.rollback();
        assertFalse(client.timer(connection, cancel));
        client.timer(connection, Timer.schedule(queue.name(), "t", Duration.ofSeconds(Long.MAX_VALUE), "cancelled", 2));
        connection.commit();
        assertTrue(client.timer(connection, cancel));
        String trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
        client.timer(connection, Timer.schedule(queue.name(), "u", Duration.ofNanos(1), "fired", "ü").partition("p")
            .headers(Map.of("a", "b")), trace);
        connection.commit();
        Message fired = client.pop(Subscription.to(queue.name(), "g"), 9, Duration.ofSeconds(30)).get(0).message();
        assertEquals(List.of("fired", "\"ü\"", "p", Map.of("a", "b"), trace),
            List.of(fired.transactionId(), fired.payload(), fired.partition(), fired.headers(), fired.traceparent()));
        for (boolean isEncrypted : new boolean[] {true, false}) {
            byte[] payload = {(byte) (isEncrypted ? '1' : -1)};
            assertThrows(IllegalArgumentException.class, () -> client.timer(connection,
                new Timer.Schedule(queue.name(), "v", null, Duration.ZERO, "v", payload, isEncrypted)));
        }
    }

    @Test
    void aTimerWaitsForABundleWhoseProgressIsShown() throws SQLException {
        TestQueue reports = new TestQueue();
        Bundle bundle = Bundle.of("import:7", "no such & queue", queue.name()).group("g");
        for (int row = 0; row < 3; row++) {
            client.push(connection, Push.to(queue.name(), row).bundle(bundle.name()));
        }
        client.timer(connection, Timer.schedule(reports.name(), "r", Duration.ofHours(1), "r", 7).after(bundle));
        connection.commit();
        queue.awaitStored(0, 1, 2);
        assertTrue(queue.ack(queue.one(), "completed"));
        assertEquals(new Bundle.Progress(2, 1, 0, true), client.progress(bundle));
        assertEquals(new Bundle.Progress(3, 0, 0, true), client.progress(bundle.group("")));
        assertTrue(queue.ack(queue.one(), "dlq") && queue.ack(queue.one(), "completed"));
        assertEquals(new Bundle.Progress(0, 2, 1, true), client.progress(bundle));
        assertEquals("failed", client.pop(Subscription.to(reports.name(), "g"), 1, Duration.ofSeconds(30)).get(0).message().headers()
            .get(Bundle.OUTCOME_HEADER));
    }

    @Test
    void aFullQueueHasItsOwnExceptions() {
        queue.push(1);
        queue.configure("maxBacklog", 1);
        Push more = Push.to(queue.name(), 2);
        assertEquals("queue_full", assertThrows(QueueFullException.class, () -> client.apply(new Step().push(more))).code());
        Awaitility.await().untilAsserted(() -> {
            connection.rollback();
            assertEquals("LK003", assertThrows(SqlQueueFullException.class, () -> client.push(connection, more)).getSQLState());
        });
    }

    @Test
    void anEncryptedQueueSaysSoAndCostsNoConnection() throws SQLException {
        TestDatabase database = TestDatabase.ofTestServer();
        database.execute("update lockstep.queue set encryption_enabled = true where name = ?", queue.name());
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setDataSource(database.dataSource());
            pool.setMaximumPoolSize(1);
            connection.close();
            connection = pool.getConnection();
            connection.setAutoCommit(false);
            assertRefused("0A000", "is encrypted", client, Push.to(queue.name(), 1));
            assertFalse(connection.isClosed());
            connection.close();
        } finally {
            database.execute("update lockstep.queue set encryption_enabled = false where name = ?", queue.name());
        }
    }

    @Test
    void aTransactorDoesNotTakeAnAbortedTransactionForCommitted() {
        SQLException refusal = assertThrows(SQLException.class, () -> Transactor.of(TestDatabase.ofTestServer().dataSource())
            .transact(own -> assertThrows(SQLException.class, () -> client.push(own, Push.to("no-such-queue", 1)))));
        assertEquals("25P02", refusal.getSQLState());
    }

    @Test
    void refusesAConnectionInAutocommit() throws SQLException {
        connection.setAutoCommit(true);
        assertRefused("25P01", "autocommit", client, Push.to(queue.name(), 1));
        assertEquals(0, queue.depth("g"));
    }

    @Test
    void refusesADatabaseWithoutLockstep() throws SQLException {
        for (Map.Entry<String, String> schema : Map.of("nowhere", "3F000", "public", "42883").entrySet()) {
            assertRefused(schema.getValue(), "not Lockstep's database", LockstepClient.builder(Gateway.SERVER).schema(schema.getKey())
                .build().patience(Duration.ZERO).token(() -> null), Push.to(queue.name(), 1));
            connection.rollback();
        }
    }

    @Test
    void passesOnWhatTheDatabaseRefuses() {
        assertRefused("42704", "no-such-queue", client, Push.to("no-such-queue", 1));
    }

    @Test
    void refusesWhatSqlCannotCarry() {
        assertThrows(IllegalArgumentException.class, () -> client.push(connection, Push.to(queue.name(), 1).traceId(UUID.randomUUID())));
        LockstepClient.builder(Gateway.SERVER).schema("a".repeat(63));
        for (String schema : List.of("a".repeat(64), "", "1a", "a\".b")) {
            assertThrows(IllegalArgumentException.class, () -> LockstepClient.builder(Gateway.SERVER).schema(schema));
        }
    }

    private void assertRefused(String state, String text, LockstepClient pusher, Push message) {
        SQLException refusal = assertThrows(SQLException.class, () -> pusher.push(connection, message));
        assertEquals(state, refusal.getSQLState());
        assertTrue(refusal.getMessage().contains(text), refusal.getMessage());
    }
}
