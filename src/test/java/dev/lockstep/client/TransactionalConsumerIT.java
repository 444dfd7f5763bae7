package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.RemoteLockstep.Consuming;
import dev.lockstep.client.TransactionalHandler.Transaction;
import dev.lockstep.step.Push;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.HandlerResult;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

@ArquillianTest
@RunAsClient
class TransactionalConsumerIT extends ConsumerFixture {
    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @ParameterizedTest
    @ValueSource(strings = {"READ_COMMITTED", "REPEATABLE_READ", "SERIALIZABLE"})
    void commitsRowsPushesAndAckTogether(String isolation) {
        pool.setTransactionIsolation("TRANSACTION_" + isolation);
        queue.configure("ordered", false);
        TestQueue next = new TestQueue();
        queue.pushAll(IntStream.range(0, 12).boxed().toList());
        subscription = subscription.concurrency(3);
        consume((message, transaction) -> {
            client.push(transaction.connection(), Push.to(next.name(), message.payload()));
            return message.as(Integer.class) % 3 == 0 && transaction.attempt() == 1 ? HandlerResult.retry(Duration.ZERO) : DONE;
        });
        awaitRows(IntStream.range(0, 12).mapToObj(Integer::toString).sorted().toArray(String[]::new));
        await().until(next::total, total -> total == 12);
    }

    @Test
    void theExampleOfTheManualPaysAnOrder() throws SQLException {
        pool.setSchema(table);
        database.execute("create schema " + table + "; create table " + table + ".orders (id bigint, payments int)");
        client.configure("placed-orders", Map.of());
        OrdersExample.place(client, pool, 7);
        try (Consuming consumer = OrdersExample.takePayments(client, pool)) {
            await().until(() -> database.number("select payments from " + table + ".orders where id = 7") == 1);
            assertTrue(consumer.failure().isEmpty());
        }
        database.execute("drop schema " + table + " cascade");
    }

    @Test
    void theExampleOfTheManualSellsTwoSeats() {
        List<String> answers = Stream.of("ada", "bob", "eve").map(customer -> OrdersExample.book(client, queue.name(), customer)).toList();

        assertEquals(List.of("booked", "booked", "sold out"), answers);
        assertEquals(List.of("ada", "bob"), client.pop(Subscription.to("tickets", queue.name()), 10, Duration.ZERO).stream()
            .map(ticket -> ticket.message().as(String.class)).toList());
    }

    @Test
    void archivingFailsAndAnUnreadablePayloadIsDeadAtOnce() {
        queue.pushAll(List.of(1, "no number", 3));
        consume((message, transaction) -> message.as(Integer.class) == 1 ? HandlerResult.archived() : DONE);
        awaitRows("3");
        assertEquals(4, calls.get());
        assertDead("archive", "cannot be read");
    }

    @Test
    void aFullQueueCountsNoAttempt() {
        queue.configure("retryLimit", 0);
        queue.push(1);
        consume((message, transaction) -> {
            if (calls.get() == 1) {
                execute(transaction, "do $$ begin raise exception 'queue_full' using errcode = 'LK003'; end $$");
            }
            return DONE;
        });
        awaitRows("1");
        assertEquals(2, calls.get());
    }

    @ParameterizedTest
    @ValueSource(strings = {"commit()", "rollback()", "setAutoCommit()", "unwrapped", "commit", "rollback", "commit and chain",
        "select 1/0"})
    void aHandlerThatEndsItsTransactionCommitsNothing(String how) {
        queue.configure("retryLimit", 0);
        queue.push(1);
        consume((message, transaction) -> {
            switch (how) {
                case "commit()" -> transaction.connection().commit();
                case "rollback()" -> transaction.connection().rollback();
                case "setAutoCommit()" -> transaction.connection().setAutoCommit(true);
                case "unwrapped" -> transaction.connection().unwrap(Connection.class).commit();
                default -> goOnAfter(transaction, how);
            }
            return DONE;
        });
        awaitRows();
        assertDead(how.startsWith("select") ? "aborted its transaction" : "its consumer");
    }

    private void goOnAfter(Transaction transaction, String sql) {
        for (String statement : List.of(sql, "insert into " + table + " values ('afterwards')")) {
            try {
                execute(transaction, statement);
            } catch (SQLException e) {
                // as a careless handler does
            }
        }
    }

    @Test
    void aHandlerMayUseSavepointsCloseItsConnectionAndLeaveAnInterrupt() {
        queue.pushAll(List.of(1, 2));
        consume((message, transaction) -> {
            try (Connection connection = transaction.connection()) {
                var savepoint = connection.setSavepoint();
                goOnAfter(transaction, "select 1/0");
                connection.rollback(savepoint);
            }
            Thread.currentThread().interrupt();
            return calls.get() == 1 ? HandlerResult.retry(Duration.ZERO) : DONE;
        });
        awaitRows("1", "2");
        assertEquals(3, calls.get());
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 10})
    void theTenthConflictCounts(int conflicts) {
        queue.configure("retryLimit", 0);
        queue.push(1);
        consume((message, transaction) -> {
            if (calls.get() == 1) {
                goOnAfter(transaction, "select pg_terminate_backend(pg_backend_pid())");
                throw new IllegalStateException("no word of the connection");
            }
            if (calls.get() <= conflicts) {
                execute(transaction, calls.get() == 2 ? "select pg_terminate_backend(pg_backend_pid())"
                    : "do $$ begin raise exception 'conflict' using errcode = '40001'; end $$");
            }
            return DONE;
        });
        awaitRows(conflicts == 9 ? new String[] {"1"} : new String[0]);
        assertEquals(10, calls.get());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCommitWithoutAnAnswerIsNeitherLostNorRepeated(boolean arrives) {
        queue.configure("retryLimit", 0);
        queue.pushAll(List.of(1, 2));
        SQLException lost = new SQLException("An I/O error occurred while sending to the backend.", "08006");
        consume(work -> {
            int before = calls.get();
            Transactor.of(pool).transact(connection -> {
                work.run(connection);
                if (!arrives && before == 0 && calls.get() == 1) {
                    throw lost;
                }
            });
            if (before == 0 && calls.get() == 1) {
                throw lost;
            }
        }, (message, transaction) -> DONE);
        awaitRows("1", "2");
        assertEquals(arrives ? 2 : 3, calls.get());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHandlerThatOutlivesItsLeaseKeepsItsMessageAndItsFailureCounts(boolean ordered) {
        queue.configure("retryLimit", 0, "ordered", ordered);
        pool.setTransactionIsolation("TRANSACTION_REPEATABLE_READ");
        queue.pushAll(List.of(1, 2));
        subscription = subscription.leaseSeconds(1).concurrency(2);
        consume((message, transaction) -> {
            execute(transaction, "select pg_sleep(1.4)");
            return message.payload().equals("1") ? DONE : HandlerResult.retry(Duration.ZERO);
        });
        await().until(() -> queue.deadLetters().size() == 1);
        awaitRows("1");
    }

    @Test
    void renewsTheLeaseWhileItWaitsForAConnection() throws SQLException {
        pool.setMaximumPoolSize(1);
        subscription = subscription.leaseSeconds(6);
        consume((message, transaction) -> transaction.attempt() == 1 ? DONE : HandlerResult.deadLetter("delivered again"));
        try (Connection only = pool.getConnection()) {
            queue.push(1);
            await().until(() -> pool.getHikariPoolMXBean().getThreadsAwaitingConnection() == 1);
            await().until(() -> cursorHas("lease_until > c.lease_acquired_at + interval '9 s'"));
            assertFalse(only.isClosed());
        }
        awaitRows("1");
    }

    @Test
    void doesNotCallTheHandlerForALostLease() throws SQLException {
        pool.setMaximumPoolSize(1);
        Consuming consumer = consume((message, transaction) -> DONE);
        try (Connection only = pool.getConnection()) {
            queue.pushAll(List.of(1, 2));
            await().until(() -> pool.getHikariPoolMXBean().getThreadsAwaitingConnection() == 1);
            assertEquals(200, queue.control("release").status());
            assertTrue(queue.ack(queue.one(), "completed"));
            assertFalse(only.isClosed());
        }
        awaitRows("2");
        assertEquals(1, calls.get());
        assertTrue(consumer.failure().isEmpty());
    }

    @Test
    void givesMessagesBackWhileItHasNoDatabase() {
        queue.configure("retryLimit", 0);
        queue.push(1);
        PGSimpleDataSource source = database.dataSource();
        source.setDatabaseName("not_there_yet");
        Consuming consumer = consume(Transactor.of(source), (message, transaction) -> DONE);
        await().until(() -> consumer.failure().toString().contains("not_there_yet"));
        source.setDatabaseName(database.name());
        awaitRows("1");
        await().until(() -> consumer.failure().isEmpty());
    }

    /** A schema with an ack that knows no lease is what another Lockstep looks like from here. */
    @Test
    void saysSoIfTheDatabaseIsOfAnotherLockstep() {
        database.execute("create schema " + table + "; create function " + table + ".ack(text) returns void language plpgsql as"
            + " $$ begin raise exception 'the lease is lost' using errcode = 'LK002'; end $$");
        queue.configure("retryLimit", 0);
        queue.push(1);
        try (Consuming misled = LockstepClient.builder(Gateway.SERVER).schema(table).build().consume(subscription, pool, (m, t) -> DONE)) {
            await().until(() -> misled.failure().toString().contains("another Lockstep"));
            consume((message, transaction) -> DONE);
            awaitRows("1");
        } finally {
            database.execute("drop schema " + table + " cascade");
        }
    }

    @Test
    void refusesToStartWithoutFunctionsPrivilegesOrATransaction() {
        database.execute("create role " + table + " login password 'secret'; grant usage on schema lockstep to " + table);
        PGSimpleDataSource stranger = database.dataSource();
        stranger.setUser(table);
        stranger.setPassword("secret");
        PGSimpleDataSource other = database.dataSource();
        other.setDatabaseName("template1");
        Transactor none = work -> {
            try (Connection connection = pool.getConnection()) {
                work.run(connection);
            }
        };
        Map.of("execute on its functions", Transactor.of(stranger), "not Lockstep's database", Transactor.of(other), "autocommit", none)
            .forEach((text, transactions) -> {
                String refusal = assertThrows(IllegalArgumentException.class, () -> consume(transactions, (m, t) -> DONE)).getMessage();
                assertTrue(refusal.contains(text), refusal);
            });

        database.execute("grant execute on function lockstep.ack to " + table + "; grant insert on " + table + " to " + table);
        queue.push(1);
        consume(Transactor.of(stranger), (message, transaction) -> DONE);
        awaitRows("1");
        database.execute("drop owned by " + table + "; drop role " + table);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closeWaitsForTheCommitOrIfInterruptedForTheRollback(boolean interrupts) throws InterruptedException {
        queue.configure("retryLimit", 0);
        queue.pushAll(List.of(1, 2));
        CountDownLatch mayReturn = new CountDownLatch(1);
        Consuming consumer = consume((message, transaction) -> {
            mayReturn.await();
            return DONE;
        });
        await().until(() -> calls.get() == 1);
        Thread closing = new Thread(consumer::close);
        closing.start();
        await().until(() -> closing.getState() == Thread.State.TIMED_WAITING);
        if (interrupts) {
            closing.interrupt();
        } else {
            mayReturn.countDown();
        }
        closing.join();
        assertEquals(interrupts ? List.of() : List.of("1"), rows());
        assertEquals(interrupts ? 2 : 1, queue.depth("g"));
        assertDead();
    }
}
