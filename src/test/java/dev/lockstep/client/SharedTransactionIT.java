package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.step.Push;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.Message;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/** The batches of pushes, and what only the client's shared transactions have to detect. */
@ArquillianTest
@RunAsClient
class SharedTransactionIT extends ConsumerFixture {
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

    @ParameterizedTest
    @ValueSource(strings = {"perform set_config('shop.till', '7', true)", "create temp table till () on commit drop"})
    void whatAFunctionLeavesBehindEndsTheTransaction(String body) {
        database.execute("create function " + table + "() returns void language plpgsql as $$ begin " + body + "; end $$");
        database.execute("alter table " + table + " add writer xid8 default pg_current_xact_id()");
        subscription = subscription.messagesPerTransaction(16);
        consume((message, transaction) -> {
            execute(transaction, message.payload().equals("0") ? "select 1" : "select " + table + "()");
            return DONE;
        });
        awaitSharing();
        queue.pushAll(Collections.nCopies(8, 1));
        await().until(() -> queue.depth("g") == 0);
        database.execute("drop function " + table + "()");
        assertEquals(8, database.number("select count(distinct writer) from " + table + " where payload = '1'"));
        assertEquals(rows().size(), calls.get());
    }

    /** The functions are created while the consumer runs. {@code NAME} stands for a setting's name that is computed. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        set /* the till */ local shop.till = 7   | current_setting('shop.till', true) = '7'     | true
        execute format('set local %s = 7', NAME) | current_setting('shop.till', true) = '7'     | true
        perform set_config(NAME, '7', true)      | current_setting(NAME, true) = '7'            | true
        perform set_config(NAME, '7', true)      | current_setting('shop.till', true) = '7'     | false
        set local array_nulls = off              | ('{NULL}'::varchar::text[])[1] is not null   | false
        set local intervalstyle = iso_8601       | interval '1 day'::text = 'P1D'               | false""")
    void aSettingOfAFunctionEndsWithItsMessage(String change, String isChanged, boolean readsInFunction) {
        database.execute("alter table " + table + " add writer xid8 default pg_current_xact_id(), add has_leaked boolean");
        subscription = subscription.messagesPerTransaction(16);
        consume((message, transaction) -> {
            if (message.payload().equals("1")) {
                execute(transaction, "update %s set has_leaked = true where %s; select %1$s()"
                    .formatted(table, readsInFunction ? table + "(1)" : isChanged));
            }
            return DONE;
        });
        awaitSharing();
        database.execute("""
            create function %1$s() returns void language plpgsql as $$ begin %2$s; end $$;
            create function %1$s(int) returns boolean language sql as $$ select %3$s $$"""
            .formatted(table, change, readsInFunction ? isChanged : "false").replace("NAME", "concat('shop', '.till')"));
        for (int round = 0; round < 2; round++) {
            queue.pushAll(Collections.nCopies(8, 1));
            await().until(() -> queue.depth("g") == 0);
        }
        database.execute("drop function %s(), %1$s(int)".formatted(table));
        assertEquals(16, database.number("select count(*) from " + table + " where payload = '1'"));
        assertEquals(0, database.number("select count(has_leaked) from " + table));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theRowsOfATemporaryTableEndWithTheirMessage(boolean isCreatedByThePool) {
        String create = "create temp table basket (item int) on commit delete rows";
        pool.setConnectionInitSql(isCreatedByThePool ? create : null);
        database.execute("alter table " + table + " add items int");
        subscription = subscription.messagesPerTransaction(16);
        queue.pushAll(Collections.nCopies(40, 0));
        consume((message, transaction) -> {
            try (ResultSet tables = transaction.connection().createStatement().executeQuery("select where to_regclass('basket') is null")) {
                if (tables.next()) {
                    execute(transaction, create);
                }
            }
            execute(transaction, "insert into basket values (1); update " + table + " set items = (select count(*) from basket)"
                + " where items is null");
            return DONE;
        });
        await().until(() -> queue.depth("g") == 0);
        assertEquals(40, database.number("select sum(items) from " + table));
    }

    private void awaitSharing() {
        Runnable feed = () -> queue.pushAll(Collections.nCopies(8, 0));
        feed.run();
        queue.feedUntil(() -> database.number("select count(*) - count(distinct writer) from " + table) > 0, feed);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactorThatHidesItsStateOrItsSqlGetsOneMessageAtATime(boolean passesSharing) {
        database.execute("alter table " + table + " add writer xid8 default pg_current_xact_id()");
        subscription = subscription.messagesPerTransaction(16);
        queue.pushAll(Collections.nCopies(30, 0));
        consume(work -> Transactor.of(pool).transact(passesSharing ? own -> work.begin(own, () -> true).allowCommit() : work::run),
            (message, transaction) -> DONE);
        await().until(() -> queue.depth("g") == 0);
        assertEquals(30, database.number("select count(distinct writer) from " + table));
    }

    @Test
    void anIdleTimeoutCountsEvenIfTheHandlerHidesIt() {
        pool.setConnectionInitSql("set idle_in_transaction_session_timeout = 400");
        queue.push(1);
        consume((message, transaction) -> {
            int backend = transaction.connection().unwrap(PGConnection.class).getBackendPID();
            await().until(() -> database.number("select count(*) from pg_stat_activity where pid = ?", backend) == 0);
            assertThrows(SQLException.class, () -> execute(transaction, "select 1"));
            throw new IllegalStateException("no such order");
        });
        awaitRows();
        assertEquals(2, calls.get());
    }

    /** Does the work for the first of two messages. They come as a list, which shares a transaction however slow the machine is. */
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
        SqlSession.awaitMoved(database, next.name());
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
