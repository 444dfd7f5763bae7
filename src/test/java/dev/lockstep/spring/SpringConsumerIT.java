package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.JdbcTemplate;

/** What the Java client promises also holds in an application, with its pool and its transactions. */
class SpringConsumerIT extends OnSharedServer {
    static class Reports {
        final AtomicInteger calls = new AtomicInteger();

        @LockstepListener(queue = "${queue}", group = "g", retryDelay = "0s")
        void handle(String report) {
            calls.incrementAndGet();
            if (report.equals("another database is down")) {
                throw new CannotGetJdbcConnectionException("the reporting database", new SQLException("Connection refused", "08001"));
            }
        }
    }

    private final TestDatabase database = TestDatabase.ofTestServer();

    private static Application listeningTo(TestQueue queue) {
        return new Application().with("queue", queue.name());
    }

    @SpringTest
    void listenersCanBeStoppedAndStartedAgain() {
        TestQueue queue = new TestQueue();
        try (ConfigurableApplicationContext context = listeningTo(queue).start(Reports.class)) {
            LockstepListeners listeners = context.getBean(LockstepListeners.class);
            listeners.stop();
            queue.pushAll(List.of("a", "b"));
            assertTrue(queue.ack(queue.one(), "completed"));
            listeners.start();
            await().until(() -> queue.depth("g") == 0);
            assertEquals(1, context.getBean(Reports.class).calls.get());
        }
    }

    /** On two cores the JDK has no common pool to fill, and starts a thread for each task instead. */
    @SpringTest
    void listenersNeedNeitherTheCommonPoolNorAThreadForEachPop() {
        TestQueue queue = new TestQueue();
        CountDownLatch done = new CountDownLatch(1);
        for (int i = 0; i < ForkJoinPool.getCommonPoolParallelism(); i++) {
            ForkJoinPool.commonPool().submit(() -> done.await(2, TimeUnit.MINUTES));
        }
        try (ConfigurableApplicationContext context = listeningTo(queue).start(Reports.class)) {
            AtomicInteger calls = context.getBean(Reports.class).calls;
            int before = nextUnnamedThread();
            for (int i = 1; i <= 10; i++) {
                int wanted = i;
                Application.push(context, queue.name(), "works");
                await().until(() -> calls.get() == wanted);
            }
            int started = nextUnnamedThread() - before - 1;
            assertTrue(started < 5, started + " threads");
        } finally {
            done.countDown();
        }
    }

    private static int nextUnnamedThread() {
        return Integer.parseInt(new Thread().getName().substring("Thread-".length()));
    }

    @SpringTest
    void theConnectionErrorOfAnotherDatabaseCostsAnAttempt() {
        TestQueue queue = new TestQueue();
        queue.push("another database is down");
        try (ConfigurableApplicationContext context = listeningTo(queue).start(Reports.class)) {
            await().until(() -> queue.deadLetters().size() == 1);
            assertEquals(4, context.getBean(Reports.class).calls.get());
        }
    }

    @SpringTest
    void aFullQueueHasAnExceptionOfItsOwn() {
        TestQueue queue = new TestQueue("maxBacklog", 1);
        try (ConfigurableApplicationContext context = new Application().start()) {
            queue.push(1);
            await().untilAsserted(() -> assertThrows(QueueFullDataAccessException.class, () -> Application.push(context, queue.name(), 2)));
        }
    }

    @SpringTest
    void aPushToAnEncryptedQueueSaysWhyAndCostsNoConnection() {
        TestQueue queue = new TestQueue();
        database.execute("update lockstep.queue set encryption_enabled = true where name = ?", queue.name());
        try (ConfigurableApplicationContext context = new Application().with("spring.datasource.hikari.maximum-pool-size", 1).start()) {
            JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
            Integer session = jdbc.queryForObject("select pg_backend_pid()", Integer.class);
            DataAccessException refusal = assertThrows(DataAccessException.class, () -> Application.push(context, queue.name(), 1));
            assertTrue(refusal.getMessage().contains("encrypt"), refusal.getMessage());
            assertEquals("0A000", ((SQLException) refusal.getCause()).getSQLState());
            assertEquals(session, jdbc.queryForObject("select pg_backend_pid()", Integer.class));
        } finally {
            database.execute("update lockstep.queue set encryption_enabled = false where name = ?", queue.name());
        }
    }
}
