package dev.lockstep.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The test kit sees what was committed in SQL before its call. */
class TestedLockstepIT extends OnTestedServer {
    private final TestDatabase database = TestDatabase.ofTestServer();

    @Test
    void showsPayloadsBeyondWhatAListHolds() {
        TestQueue queue = new TestQueue();
        List<String> large = IntStream.range(0, 7).mapToObj(digit -> Integer.toString(digit).repeat(900_000)).toList();
        large.forEach(payload -> queue.push(payload, "transactionId", "a/b " + payload.charAt(0)));

        assertTrue(large.equals(tested.pushed(queue.name()).stream().map(message -> message.payload().asText()).toList()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPushInTheIntakeIsNotSettled(boolean ordered) throws SQLException {
        TestQueue queue = new TestQueue("ordered", ordered);
        assertTrue(tested.isSettled(queue.name(), "g"));
        try (Connection holder = database.open(); Statement statement = holder.createStatement()) {
            // as if another node were busy with the intake
            statement.execute("select pg_advisory_lock(hashtextextended('lockstep.intake', 0))");
            database.execute("select lockstep.push(?, '1'::text)", queue.name());

            assertFalse(tested.isSettled(queue.name(), "g"));
            assertFalse(tested.isSettled(queue.name(), null));
            TestedLockstep hasty = tested.waitingAtMost(Duration.ofMillis(300));
            assertThrows(ConditionTimeoutException.class, () -> hasty.pushed(queue.name()));
        }
        assertEquals(List.of("1"), payloads(queue));
        assertEquals(List.of("1"), queue.drain("g"));
        tested.awaitSettled(queue.name(), "g");
        assertFalse(tested.isSettled(queue.name(), "another"));
        assertFalse(tested.isSettled(Broker.unique("misspelt"), "g"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void showsWhatARestrictedRoleHasJustCommitted(boolean ordered) throws SQLException {
        TestQueue queue = new TestQueue("ordered", ordered);
        String role = Broker.unique("shop").replace('-', '_');
        database.execute("create role %1$s; grant usage on schema lockstep to %1$s; grant execute on function lockstep.push to %1$s"
            .formatted(role));
        try (Connection shop = database.open(); Statement statement = shop.createStatement()) {
            statement.execute("set session authorization " + role);
            statement.execute("select lockstep.push('%s', '1'::text)".formatted(queue.name()));
            assertEquals(List.of("1"), payloads(queue));
            statement.execute("select lockstep.push('%s', '2'::text, options => '{\"delayMs\": 3600000}')".formatted(queue.name()));
            assertEquals(1, tested.delayed(queue.name()));

            shop.setAutoCommit(false);
            statement.execute("select lockstep.push('%s', '3'::text)".formatted(queue.name()));
            assertEquals(List.of("1"), payloads(queue));
        } finally {
            database.execute("drop owned by %1$s; drop role %1$s".formatted(role));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAckInSqlSettlesWithItsCommitAndWhatItPushesDoesNot(boolean ordered) throws SQLException {
        TestQueue queue = new TestQueue("ordered", ordered);
        queue.push(1);
        String receipt = queue.one().get("receipt").asText();
        try (Connection listener = database.open(); Statement statement = listener.createStatement()) {
            listener.setAutoCommit(false);
            statement.execute("select lockstep.ack('%s')".formatted(receipt));
            statement.execute("select lockstep.push('%s', '2'::text, 'new')".formatted(queue.name()));
            assertFalse(tested.isSettled(queue.name(), "g"));
            listener.commit();
        }
        assertFalse(tested.isSettled(queue.name(), "g"));
        assertEquals(List.of("1", "2"), payloads(queue));
    }

    @Test
    void aTimerOfSqlFiresAfterThePushesBeforeIt() {
        TestQueue queue = new TestQueue();
        database.execute("select lockstep.set_timer(?, 'later', 3600000, '2'::text), lockstep.push(?, '1'::text)",
            queue.name(), queue.name());
        assertEquals(1, tested.fireTimers(queue.name()));
        assertEquals(List.of("1", "2"), payloads(queue));
    }

    @Test
    void firesTheTimerOfAnEncryptedQueueAndKeepsEncryptionInAReset() {
        TestQueue queue = new TestQueue("encryptionEnabled", true);
        tested.reset(queue.name());
        assertEquals(200, Broker.ofTestServer().http().post("/api/v1/timers", List.of(Map.of("op", "schedule", "queue", queue.name(),
            "timerKey", "k", "delayMs", 3_600_000, "txn", "t", "payload", "MQ=="))).status());
        assertEquals(1, database.number("select count(*) from lockstep.timer where encrypted and queue_name = ?", queue.name()));

        assertEquals(1, tested.fireTimers(queue.name()));
        assertEquals(List.of("1"), payloads(queue));
    }

    @Test
    void firesMoreTimersThanAPageHas() {
        TestQueue queue = new TestQueue();
        database.execute("select count(lockstep.set_timer(?, 't' || i, 3600000, i)) from generate_series(0, ?) i", queue.name(),
            TestedLockstep.LIST_PAGE);
        assertEquals(TestedLockstep.LIST_PAGE + 1, tested.fireTimers(queue.name()));
        assertEquals(TestedLockstep.LIST_PAGE + 1, queue.total());
    }

    @Test
    void showsOldMessagesToo() {
        TestQueue queue = new TestQueue();
        queue.push(1);
        queue.age(Duration.ofHours(2));
        assertEquals(List.of("1"), payloads(queue));
    }

    @Test
    void looksAtMorePartitionsThanAPageHas() {
        TestQueue queue = new TestQueue();
        queue.push(1, "partition", "z");
        // empty partitions, which come first by name
        database.execute("select count(lockstep.push(?, i, 'p' || i, options => '{\"delayMs\": 3600000}')) from generate_series(1, 1000) i",
            queue.name());
        try {
            assertEquals(1000, tested.delayed(queue.name()));
            assertFalse(tested.isSettled(queue.name(), "g"));
        } finally {
            tested.reset(queue.name());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aJobIsCompletedOnlyIfItHasNotFailed(boolean ordered) {
        TestQueue queue = new TestQueue("ordered", ordered, "retryLimit", 1);
        queue.push("ada", "transactionId", "mail-1");
        queue.drain("other");
        queue.ack(queue.one(), "failed", "error", "the server is busy");
        String late = assertThrows(ConditionTimeoutException.class,
            () -> tested.waitingAtMost(Duration.ofSeconds(2)).awaitCompleted(queue.name(), "g")).getMessage();
        assertTrue(late.endsWith("mail-1 waits for a retry: the server is busy"), late);

        queue.ack(queue.one(), "failed", "error", "no such mailbox");
        tested.awaitSettled(queue.name(), "g");
        tested.awaitCompleted(queue.name(), "other");
        queue.push("still waits");
        String dead = assertThrows(AssertionError.class, () -> tested.awaitCompleted(queue.name(), "g")).getMessage();
        assertTrue(dead.endsWith("message mail-1: no such mailbox"), dead);
        assertEquals(List.of(List.of("g", "Default", "mail-1", "ada", "no such mailbox")), tested.deadLetters(queue.name()).stream()
            .map(one -> List.of(one.group(), one.partition(), one.transactionId(), one.payload().asText(), one.error())).toList());
    }

    @Test
    void listsMoreDeadLettersThanAPageHas() {
        TestQueue queue = new TestQueue("ordered", false);
        List<Integer> payloads = IntStream.rangeClosed(0, TestedLockstep.LIST_PAGE).boxed().toList();
        queue.pushAll(payloads);
        queue.pop("consumerGroup", TestedLockstep.QUEUE_MODE, "batch", 100).forEach(message -> queue.ack(message, "dlq"));

        List<DeadLetter> letters = tested.deadLetters(queue.name());

        assertEquals(payloads, letters.stream().map(one -> one.payload().asInt()).toList());
        assertNull(letters.get(0).group());
        assertThrows(AssertionError.class, () -> tested.awaitCompleted(queue.name(), null));
        assertEquals(List.of(), tested.deadLetters(Broker.unique("misspelt")));
    }

    @Test
    void aDroppedJobDoesNotCountAsCompleted() {
        TestQueue queue = new TestQueue("deadLetterQueue", false, "retryLimit", 0);
        queue.push(1);
        queue.ack(queue.one(), "failed");
        assertThrows(IllegalStateException.class, () -> tested.awaitCompleted(queue.name(), "g"));
    }

    @Test
    void aResetDeletesPushesInTheIntake() {
        TestQueue queue = new TestQueue();
        IntStream.range(0, 3).forEach(i -> database.execute("select lockstep.push(?, '1'::text)", queue.name()));
        tested.reset(queue.name());
        database.execute("select lockstep.push(?, '2'::text)", queue.name());
        assertEquals(List.of("2"), payloads(queue));
    }
}
