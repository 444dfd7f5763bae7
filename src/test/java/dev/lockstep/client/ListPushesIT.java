package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.step.Push;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Quiet;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.Message;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pushes of a list, which are sent together. */
@ArquillianTest
@RunAsClient
class ListPushesIT extends ConsumerFixture {
    private final TestQueue next = new TestQueue();

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void pushesAreSentTogetherAndArriveUnchanged() {
        List<String> texts = List.of("first", "a \"quoted\", \\ {text}", "NULL", "é\n");
        List<Long> sent = new CopyOnWriteArrayList<>();
        handleTwoMessages(connection -> {
            for (String text : texts) {
                client.push(connection, Push.to(next.name(), text).transactionId(text.strip()).header("h", text));
            }
            sent.add(sentPushes(connection));
        });
        assertEquals(List.of(1L), sent);
        List<Message> arrived = client.pop(Subscription.to(next.name(), "g"), 9, Duration.ZERO).stream().map(ReceivedMessage::message)
            .toList();
        assertEquals(texts.stream().map(text -> List.of(text, text.strip(), text)).toList(),
            arrived.stream().map(one -> List.of(one.as(String.class), one.transactionId(), one.headers().get("h"))).toList());
    }

    @Test
    void aBatchIsSentWhenItIsFullOrAPushHasADelay() {
        List<Long> sent = new CopyOnWriteArrayList<>();
        handleTwoMessages(connection -> {
            IntStream.rangeClosed(0, 1000).parallel().forEach(i -> assertDoesNotThrow(() -> push(connection, i)));
            sent.add(sentPushes(connection));
            for (Object payload : List.of(1, "x".repeat((1 << 19) - 2), "x".repeat((1 << 19) - 2), 1)) {
                push(connection, payload);
                sent.add(sentPushes(connection));
            }
            client.push(connection, Push.to(next.name(), 1).delay(Duration.ofMillis(1)));
            sent.add(sentPushes(connection));
        });
        assertEquals(List.of(1L, 1002L, 1002L, 1002L, 1005L, 1006L), sent);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRollbackToASavepointUndoesOnlyThePushesAfterIt(boolean inSql) {
        handleTwoMessages(connection -> {
            push(connection, "a");
            push(connection, "b");
            if (inSql) {
                run(connection, "savepoint s");
                push(connection, "undone");
                run(connection, "rollback to s");
            } else {
                Savepoint savepoint = connection.setSavepoint();
                push(connection, "undone");
                connection.rollback(savepoint);
            }
            push(connection, "c");
        });
        assertEquals(List.of("a", "b", "c"), next.drain("g"));
        assertEquals(1, calls.get());
    }

    @Test
    void aPushByAFunctionKeepsItsPlace() {
        database.execute("create function " + table + "() returns void language sql as $$ select lockstep.push('" + next.name()
            + "', '\"c\"') $$");
        handleTwoMessages(connection -> {
            push(connection, "a");
            push(connection, "b");
            run(connection, "select " + table + "()");
            push(connection, "d");
        });
        database.execute("drop function " + table + "()");
        assertEquals(List.of("a", "b", "c", "d"), next.drain("g"));
    }

    @Test
    void aRejectedPushThrowsInItsPlaceWhenTheMessageRunsAlone() {
        queue.configure("retryLimit", 0);
        handleTwoMessages(connection -> {
            push(connection, "a");
            try {
                client.push(connection, Push.to(next.name(), "b").partition("p".repeat(400)));
            } catch (SQLException e) {
                throw new IllegalStateException("caught " + e.getSQLState());
            }
        });
        assertDead("caught 22023");
        assertEquals(0, next.total());
    }

    @Test
    void pushesAreSentBeforeASettingChanges() {
        List<Long> sent = new CopyOnWriteArrayList<>();
        handleTwoMessages(connection -> {
            push(connection, "a");
            push(connection, "b");
            run(connection, "update " + table + " set payload = 'x';");
            sent.add(sentPushes(connection));
            run(connection, "select set_config('role', 'none', true)");
            sent.add(sentPushes(connection));
        });
        assertEquals(List.of(1L, 2L), sent);
    }

    /** A consumer releases what it has not begun after 400 ms, but a list has begun when its first message has. */
    @Test
    void aListThatWaitsForItsConnectionStaysWhole() {
        queue.pushAll(List.of(1, 2, 3));
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        Transactor slow = work -> {
            long start = System.nanoTime();
            await().until(() -> Duration.ofNanos(System.nanoTime() - start).toMillis() > 500);
            Transactor.of(pool).transact(work);
        };
        consumers.add(client.consumeLists(subscription.messagesPerTransaction(3), slow, (messages, transaction) -> {
            sizes.add(messages.size());
            return DONE;
        }));
        await().until(() -> queue.depth("g") == 0);
        assertEquals(List.of(3), sizes);
    }

    /** Does the work for the first of two messages. They come as a list, however slow the machine is. */
    private void handleTwoMessages(Transactor.Work work) {
        queue.pushAll(List.of(1, 2));
        consumers.add(client.consumeLists(subscription.messagesPerTransaction(2), pool, (messages, transaction) -> {
            calls.incrementAndGet();
            if (messages.get(0).payload().equals("1")) {
                work.run(transaction.connection());
            }
            return DONE;
        }));
        await().until(() -> calls.get() > 0 && queue.depth("g") == 0);
        Quiet.await(next.name());
    }

    private void push(Connection connection, Object payload) throws SQLException {
        client.push(connection, Push.to(next.name(), payload));
    }

    private static void run(Connection connection, String sql) throws SQLException {
        execute(new TransactionalHandler.Transaction(connection, 1), sql);
    }

    private static long sentPushes(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
             ResultSet row = statement.executeQuery("select count(payload) from lockstep.intake where writer = pg_current_xact_id()")) {
            row.next();
            return row.getLong(1);
        }
    }
}
