package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.spring.SpringGivenUpIT.Ledger;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.Mode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A listener that heeds its interrupt gets an ordinary rollback, in both modes, at a timeout and at a shutdown. */
class SpringInterruptIT extends OnSharedServer {
    static class Jobs {
        @Autowired
        Ledger ledger;
        @Autowired
        JdbcTemplate jdbc;
        volatile Executable regularJob;
        volatile Executable transactionalJob;

        @LockstepListener(queue = "${regular}", group = "g", mode = Mode.REGULAR, timeout = "${timeout:}", leaseSeconds = "600")
        void regular() throws Throwable {
            regularJob.execute();
        }

        @LockstepListener(queue = "${transactional}", group = "g", timeout = "${timeout:}", leaseSeconds = "600")
        void transactional() throws Throwable {
            transactionalJob.execute();
        }
    }

    static class StrictLedger {
        @Transactional(rollbackFor = Exception.class)
        public void transact(Executable work) throws Throwable {
            work.execute();
        }
    }

    /** Takes longer than a transaction may stay open after an interrupt. */
    private static final class SlowCallback implements TransactionSynchronization {
        private final List<String> events = new CopyOnWriteArrayList<>();

        @Override
        public void beforeCompletion() {
            events.add("before" + flag());
        }

        @Override
        public void afterCompletion(int status) {
            events.add((status == STATUS_ROLLED_BACK ? "rolled back" : "status " + status) + flag());
            events.add(waitsUninterrupted(1) ? "ended" : "interrupted");
        }
    }

    private final TestQueue regular = new TestQueue("retryLimit", 0);
    private final TestQueue transactional = new TestQueue("retryLimit", 0);
    private final Application application = new Application().with("regular", regular.name()).with("transactional", transactional.name())
        .with("spring.lifecycle.timeout-per-shutdown-phase", "100ms");
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> mayGoOn = new CompletableFuture<Void>().orTimeout(5, TimeUnit.MINUTES);
    private Jobs jobs;
    private StrictLedger strict;

    private static String flag() {
        return Thread.currentThread().isInterrupted() ? " with the flag" : "";
    }

    private static boolean waitsUninterrupted(int seconds) {
        try {
            return !new CountDownLatch(1).await(seconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            return false;
        }
    }

    private ConfigurableApplicationContext start(Class<?>... more) {
        Row.createTable();
        ConfigurableApplicationContext context = application.start(
            Stream.concat(Stream.of(Jobs.class, Ledger.class, StrictLedger.class), Stream.of(more)).toArray(Class<?>[]::new));
        jobs = context.getBean(Jobs.class);
        strict = context.getBean(StrictLedger.class);
        return context;
    }

    private void hang() throws InterruptedException {
        events.add("hangs");
        new CountDownLatch(1).await();
    }

    private void hangAndKeepTheFlag() {
        assertThrows(InterruptedException.class, this::hang);
        Thread.currentThread().interrupt();
    }

    @SpringTest
    void aTimeoutIsReportedAfterTheRollbackAndItsCallbacks() {
        application.with("timeout", "4s");
        assertReportFollowsCallbacks(context -> { }, queue -> !queue.deadLetters().isEmpty());
    }

    @SpringTest
    void soIsAShutdownAlsoWithJpa() {
        application.withJpa();
        assertReportFollowsCallbacks(context -> new Thread(context::stop).start(), queue -> !queue.pop("consumerGroup", "g").isEmpty(),
            SpringGivenUpIT.Entities.class);
    }

    private void assertReportFollowsCallbacks(Consumer<ConfigurableApplicationContext> interruption, Predicate<TestQueue> isReported,
                                              Class<?>... more) {
        try (ConfigurableApplicationContext context = start(more)) {
            Map<TestQueue, SlowCallback> callbacks = Map.of(regular, new SlowCallback(), transactional, new SlowCallback());
            jobs.regularJob = () -> jobs.ledger.transact(() -> hangWith(callbacks.get(regular)));
            jobs.transactionalJob = () -> hangWith(callbacks.get(transactional));
            callbacks.keySet().forEach(queue -> queue.push(1));
            await().until(() -> events.size() == 2);
            interruption.accept(context);

            Map<TestQueue, List<String>> atReport = new HashMap<>();
            await().pollInSameThread().until(() -> {
                callbacks.forEach((queue, callback) -> atReport.computeIfAbsent(queue,
                    any -> isReported.test(queue) ? List.copyOf(callback.events) : null));
                return atReport.size() == 2;
            });
            assertEquals(List.of("before", "rolled back", "ended"), atReport.get(regular));
            assertEquals(List.of("before", "rolled back", "ended"), atReport.get(transactional));
            assertEquals(List.of(), Row.names());
        }
    }

    private void hangWith(SlowCallback callback) {
        TransactionSynchronizationManager.registerSynchronization(callback);
        jobs.ledger.write("half of " + callback);
        hangAndKeepTheFlag();
    }

    /** Runs a regular job, stops it once it hangs, and returns when it has ended. */
    private void stopInJob(Executable job) {
        try (ConfigurableApplicationContext context = start()) {
            CompletableFuture<Void> ended = new CompletableFuture<>();
            jobs.regularJob = () -> {
                try {
                    job.execute();
                    ended.complete(null);
                } catch (Throwable e) {
                    ended.completeExceptionally(e);
                }
            };
            regular.push(1);
            await().until(() -> events.contains("hangs"));
            context.stop();
            mayGoOn.complete(null);
            await().until(ended::isDone);
            ended.join();
            await().until(() -> context.getBean(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections() == 0);
        }
    }

    @SpringTest
    void aRollbackLeavesTheInterruptedExceptionAloneAndSetsNoFlag() {
        stopInJob(() -> {
            assertThrows(InterruptedException.class, () -> strict.transact(this::hang));
            assertFalse(Thread.interrupted());
        });
    }

    @SpringTest
    void aFlagThatWasSetIsSetAgainAfterEachRollback() {
        stopInJob(() -> {
            assertThrows(IllegalStateException.class, () -> strict.transact(() -> {
                assertThrows(IllegalStateException.class, () -> jobs.ledger.nested(() -> {
                    hangAndKeepTheFlag();
                    throw new IllegalStateException("the savepoint rolls back");
                }));
                assertTrue(Thread.currentThread().isInterrupted());
                throw new IllegalStateException("the transaction rolls back");
            }));
            assertTrue(Thread.interrupted());
        });
    }

    @SpringTest
    void aRefusedCommitSetsTheFlagAndRunsNoCallbackOfACommit() {
        stopInJob(() -> {
            assertThrows(DataAccessException.class, () -> jobs.ledger.transact(() -> {
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCommit(boolean readOnly) {
                        events.add("before the commit");
                    }
                });
                jobs.ledger.write("debit");
                hang();
            }));
            assertTrue(Thread.interrupted());
        });
        assertEquals(List.of("hangs"), events);
        assertEquals(List.of(), Row.names());
    }

    @SpringTest
    void aConnectionThatIsBackInItsPoolStaysOpen() {
        stopInJob(() -> {
            List<Integer> sessions = new ArrayList<>();
            Executable noteSession = () -> sessions.add(jobs.jdbc.queryForObject("select pg_backend_pid()", Integer.class));
            assertThrows(InterruptedException.class, () -> strict.transact(() -> {
                noteSession.execute();
                hang();
            }));
            strict.transact(() -> {
                noteSession.execute();
                mayGoOn.join();
                jobs.ledger.write("progress");
            });
            assertEquals(sessions.get(0), sessions.get(1));
        });
        assertEquals(List.of("progress"), Row.names());
    }

    @SpringTest
    void aCallThatReactsTooLateLosesItsConnectionButNotItsInterrupt() {
        stopInJob(() -> {
            assertThrows(RuntimeException.class, () -> strict.transact(() -> {
                jobs.ledger.write("debit");
                events.add("hangs");
                mayGoOn.join();
                new CountDownLatch(1).await();
            }));
            assertTrue(Thread.interrupted());
        });
        assertEquals(List.of(), Row.names());
    }

    @SpringTest
    void aCallbackThatHangsKeepsNeitherTheJobNorTheConnection() {
        application.with("timeout", "4s");
        try (ConfigurableApplicationContext context = start()) {
            jobs.regularJob = () -> strict.transact(() -> {
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCompletion(int status) {
                        mayGoOn.join();
                    }
                });
                hang();
            });
            regular.push(1);
            await().until(() -> regular.deadLetters().size() == 1);
            await().until(() -> context.getBean(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections() == 0);
            mayGoOn.complete(null);
        }
    }
}
