package dev.lockstep.platform.contention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.OwnThreads;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Step;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Java callers wait in their own threads, but not with a connection each. */
@ArquillianTest
class HeldRowsOfJavaCallersIT {
    private static final int CALLERS = 40;
    private static final int HALF_OF_POOL = 16;

    @Inject
    private Lockstep lockstep;

    @Inject
    private UserTransaction transaction;

    @Inject
    private OwnThreads threads;

    @Resource(lookup = "java:comp/env/jdbc/lockstep")
    private DataSource dataSource;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void moreCallersThanConnectionsWaitForOneThatWorksOnAfterItsPush() throws Exception {
        TestDatabase database = TestDatabase.ofTestServer();
        String queue = "held-" + UUID.randomUUID();
        push(queue).join();
        List<CompletableFuture<Void>> calls;
        transaction.begin();
        try {
            lockstep.apply(new Step().push(queue, 1));
            calls = Stream.generate(() -> push(queue)).limit(CALLERS).toList();
            Awaitility.await().atMost(Duration.ofSeconds(20)).until(() ->
                database.number("select count(*) from pg_locks where waitstart < clock_timestamp() - interval '0.5 s'") >= 1);

            push("other-" + queue).join();
            assertFalse(calls.stream().anyMatch(CompletableFuture::isDone));
        } finally {
            transaction.commit();
        }
        calls.forEach(CompletableFuture::join);
        assertEquals(CALLERS + 2, database.number(
            "select next_offset from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?", queue));
    }

    @Test
    void callersWhoseTransactionsHaveNoConnectionYetAllWait() throws Exception {
        assertEquals(CALLERS, committedBehindAHolder(false, lockstep::apply));
    }

    @Test
    void callersWhoseTransactionsHaveAConnectionLeaveSomeToOthers() throws Exception {
        assertSomeFailed(committedBehindAHolder(true, lockstep::apply));
    }

    @Test
    void soDoCallersThatWaitInTheirCommit() throws Exception {
        assertSomeFailed(committedBehindAHolder(true, lockstep::applyAtCommit));
    }

    @Test
    void soDoCallersThatWaitInTheirSecondStep() throws Exception {
        assertSomeFailed(committedBehindAHolder(true, step -> {
            lockstep.apply(new Step().push("own-" + UUID.randomUUID(), 1));
            lockstep.apply(step);
        }));
    }

    private static void assertSomeFailed(long committed) {
        assertTrue(committed >= HALF_OF_POOL && committed < CALLERS, "committed: " + committed);
    }

    /** Lets callers push in transactions of their own while this thread's holds the partition. Returns how many of them commit. */
    private long committedBehindAHolder(boolean connect, Consumer<Step> apply) throws Exception {
        TestDatabase database = TestDatabase.ofTestServer();
        String queue = "held-" + UUID.randomUUID();
        push(queue).join();
        AtomicInteger arrived = new AtomicInteger();
        Supplier<CompletableFuture<Boolean>> caller = () -> CompletableFuture.supplyAsync(() -> commits(connect, () -> {
            arrived.incrementAndGet();
            apply.accept(new Step().push(queue, 1));
        }), task -> threads.newThread(task).start());
        List<CompletableFuture<Boolean>> calls;
        transaction.begin();
        try {
            lockstep.apply(new Step().push(queue, 1));
            calls = Stream.generate(caller).limit(CALLERS).toList();
            Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> arrived.get() == CALLERS && HALF_OF_POOL
                <= database.number("select count(*) from pg_locks where waitstart < clock_timestamp() - interval '2.5 s'"));

            push("other-" + queue).join();
            // the holder itself waits for nobody, and keeps its own limit
            lockstep.apply(new Step().push(queue, 1));
            assertEquals("25s", lockTimeout());
        } finally {
            transaction.commit();
        }
        long committed = calls.stream().filter(CompletableFuture::join).count();
        assertEquals(committed + 3, database.number(
            "select next_offset from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?", queue));
        return committed;
    }

    /** False if the step has failed for the lock. */
    private boolean commits(boolean connect, Runnable work) {
        try {
            transaction.begin();
            try {
                if (connect) {
                    lockTimeout();
                }
                work.run();
            } catch (RuntimeException | SQLException e) {
                transaction.rollback();
                throw e;
            }
            transaction.commit();
            return true;
        } catch (Exception e) {
            if (DatabaseFailure.of(e) != DatabaseFailure.LOCKED) {
                throw new IllegalStateException(e);
            }
            return false;
        }
    }

    private String lockTimeout() throws SQLException {
        try (Connection connection = dataSource.getConnection(); Statement statement = connection.createStatement();
             ResultSet row = statement.executeQuery("show lock_timeout")) {
            row.next();
            return row.getString(1);
        }
    }

    private CompletableFuture<Void> push(String queue) {
        return CompletableFuture.runAsync(() -> lockstep.apply(new Step().push(queue, 1)), task -> threads.newThread(task).start());
    }
}
