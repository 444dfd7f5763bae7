package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.StepHandler;
import dev.lockstep.client.TransactionalHandler.Transaction;
import dev.lockstep.spring.internal.startup.ListenerDiscovery;
import dev.lockstep.step.Step;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.testkit.TestedLockstep;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Mode;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.slf4j.MDC;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Listeners in regular mode, and starting and stopping single listeners. */
class SpringRegularIT extends OnSharedServer {
    static class Slow {
        final List<Thread> threads = new CopyOnWriteArrayList<>();
        final CountDownLatch end = new CountDownLatch(1);

        @LockstepListener(id = "slow", queue = "${queue}", group = "g", mode = Mode.REGULAR, concurrency = "20",
            messagesPerTransaction = "${most:}")
        void run() throws InterruptedException {
            threads.add(Thread.currentThread());
            end.await();
        }
    }

    @AutoConfigurationPackage(basePackageClasses = Row.class)
    static class OwnTransactions {
        @Autowired
        private LockstepTemplate lockstep;
        @Autowired
        private PlatformTransactionManager manager;

        @LockstepListener(queue = "${queue}", group = "g", mode = Mode.REGULAR)
        void run(String job, @Header("next") String next) {
            if (job.equals("leaks")) {
                manager.getTransaction(null);
            }
            new TransactionTemplate(manager).executeWithoutResult(status -> lockstep.push(next, job));
            if (job.equals("fails")) {
                lockstep.push(next, "outside");
            }
        }
    }

    static class Results {
        final List<String> calls = new CopyOnWriteArrayList<>();
        final List<String> dead = new CopyOnWriteArrayList<>();

        @LockstepListener(id = "results", queue = "${queue}", group = "g", mode = Mode.REGULAR, retryDelay = "0s")
        HandlerResult run(String job, StepHandler.Delivery delivery) throws IOException {
            calls.add(job + delivery.attempt() + MDC.get("messaging.consumer.group.name"));
            return switch (job) {
                case "throws" -> throw new IOException("no mail server");
                case "retries" -> HandlerResult.retry(Duration.ZERO);
                case "dies" -> HandlerResult.deadLetter("no address");
                default -> HandlerResult.completed();
            };
        }

        @EventListener
        void onDeadLetter(DeadLetterEvent event) {
            dead.add(event.listener() + ": " + event.reason());
        }
    }

    static class Two {
        @Autowired
        private LockstepListeners listeners;

        @LockstepListener(id = "${first:a}", queue = "${queue}", group = "a", mode = Mode.REGULAR)
        void first(String job) {
            if (job.equals("stop")) {
                listeners.stop("a");
            }
        }

        @LockstepListener(id = "b", queue = "${queue}", group = "b")
        void second() {
        }
    }

    static class Batching {
        @LockstepListener(queue = "${queue}", group = "g", mode = Mode.REGULAR, batchAcks = "${batch}")
        void run() {
        }
    }

    record Reading(String sensor, double value) {
    }

    static class Sensors {
        private final Map<String, Double> latest = new ConcurrentHashMap<>();

        @LockstepListener(queue = "readings", mode = Mode.REGULAR, messagesPerAck = "100")
        void update(Reading reading) {
            latest.put(reading.sensor(), reading.value());
        }
    }

    static class RunsInTransaction {
        @LockstepListener(queue = "${queue}", messagesPerAck = "2")
        void run() {
        }
    }

    static class BatchingInTransaction {
        @LockstepListener(queue = "${queue}", batchAcks = "true")
        void run() {
        }
    }

    static class WantsTransaction {
        @LockstepListener(queue = "${queue}", mode = Mode.REGULAR)
        void run(Transaction transaction) {
        }
    }

    private final TestQueue queue = new TestQueue("retryLimit", 0);
    private final Application application = new Application().with("queue", queue.name());

    @SpringTest
    void twentyJobsRunOnTheDefaultPoolAndHoldNoConnection() {
        queue.configure("ordered", false);
        queue.pushAll(Collections.nCopies(20, 1));
        application.with("lockstep.listener.messages-per-transaction", 16).with("spring.threads.virtual.enabled", true);
        try (ConfigurableApplicationContext context = application.start(Slow.class)) {
            Slow slow = context.getBean(Slow.class);
            await().until(() -> slow.threads.size() == 20);
            context.getBean(JdbcTemplate.class).execute("select 1");
            assertEquals(0, context.getBean(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections());
            assertTrue(slow.threads.getFirst().isVirtual());
            slow.end.countDown();
        }
        assertEquals(0, queue.depth("g"));
    }

    @SpringTest
    void aLongJobKeepsItsLeaseAndAnInterruptedOneCostsNoAttempt() {
        queue.push(1);
        application.withoutDatabase().with("lockstep.listener.lease-seconds", 4).with("spring.lifecycle.timeout-per-shutdown-phase", "1ms");
        try (ConfigurableApplicationContext context = application.start(Slow.class)) {
            await().until(() -> context.getBean(Slow.class).threads.size() == 1);
            String first = leaseEnd();
            await().until(() -> !first.equals(leaseEnd()));
            assertEquals(1, context.getBean(Slow.class).threads.size());
        }
        await().until(() -> queue.drain("g").size() == 1);
        assertEquals(List.of(), queue.deadLetters());
    }

    private String leaseEnd() {
        return TestDatabase.ofTestServer().text("""
            select c.lease_until from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id
            join lockstep.queue q on q.id = p.queue_id where q.name = ?""", queue.name());
    }

    @SpringTest
    void itsOwnTransactionsCommitAndOneThatItLeavesOpenDoesNot() {
        assertOwnTransactions();
    }

    @SpringTest
    void soItIsWithJpa() {
        application.withJpa();
        assertOwnTransactions();
    }

    private void assertOwnTransactions() {
        TestQueue next = new TestQueue();
        queue.pushAll(List.of("leaks", "fails", "works"), "headers", Map.of("next", next.name()));
        try (ConfigurableApplicationContext context = application.start(OwnTransactions.class)) {
            await().until(() -> queue.depth("g") == 0 && context.getBean(TestedLockstep.class).pushed(next.name()).size() >= 2);
            assertEquals(List.of("fails", "works"), next.drain("g"));
            assertEquals(2, queue.deadLetters().size());
            assertEquals(0, context.getBean(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections());
        }
    }

    @SpringTest
    void resultsAreObservedWithoutADataSource() {
        queue.configure("retryLimit", 1);
        queue.pushAll(List.of("throws", "retries", "dies", "works"));
        application.withoutDatabase().using("Observation", "Metrics", "SimpleMetricsExport", "CompositeMeterRegistry");
        try (ConfigurableApplicationContext context = application.start(Results.class)) {
            await().until(() -> queue.depth("g") == 0);
            Results results = context.getBean(Results.class);
            assertEquals(List.of("throws1g", "throws2g", "retries1g", "retries2g", "dies1g", "works1g"), results.calls);
            assertEquals(List.of("results: java.io.IOException: no mail server", "results: the handler asked for another attempt",
                "results: no address"), results.dead);
            Map<String, Long> observed = new HashMap<>();
            context.getBean(MeterRegistry.class).get("messaging.process.duration").timers()
                .forEach(timer -> observed.put(timer.getId().getTag("error.type"), timer.count()));
            assertEquals(Map.of("java.io.IOException", 2L, "retry", 2L, "dead_letter", 1L, "none", 1L), observed);
        }
    }

    @SpringTest
    void oneListenerStopsAndStartsByItsId() {
        try (ConfigurableApplicationContext context = application.with("lockstep.listener.auto-startup", false).start(Two.class)) {
            LockstepListeners listeners = context.getBean(LockstepListeners.class);
            queue.push("stop");
            listeners.start("a");
            await().until(() -> queue.depth("a") == 0);
            assertEquals(List.of(false, false), listeners.ids().stream().map(listeners::isRunning).toList());
            listeners.start();
            listeners.start("b");
            listeners.stop("b");
            queue.push("next");
            await().until(() -> queue.depth("a") == 0);
            assertTrue(queue.depth("b") > 0);
            listeners.start("b");
            await().until(() -> queue.depth("b") == 0);
            Application.assertSays("no listener has the id c", assertThrows(IllegalArgumentException.class, () -> listeners.stop("c")));
        }
    }

    @SpringTest
    void withBatchAcksAnotherThreadSendsTheAcks() {
        queue.configure("ordered", false);
        queue.pushAll(List.of(1, 2, 3));
        try (ConfigurableApplicationContext context = application.with("batch", true).start(Batching.class)) {
            await().until(() -> queue.depth("g") == 0);
            assertTrue(context.isRunning() && Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().startsWith("lockstep-acks-of-" + queue.name())));
        }
    }

    @SpringTest
    void messagesPerAckReachesTheConsumer() {
        try (ConfigurableApplicationContext context = application.start(Sensors.class)) {
            context.getBean(LockstepClient.class)
                .apply(new Step().push("readings", new Reading("roof", 1)).push("readings", new Reading("roof", 2)));

            await().until(() -> context.getBean(Sensors.class).latest.equals(Map.of("roof", 2.0)));
            List<?> listeners = (List<?>) ReflectionTestUtils.getField(context.getBean(LockstepListeners.class), "listeners");
            assertEquals(100, ((ListenerDiscovery.Listener) listeners.get(0)).subscription().messagesPerAck());
        }
    }

    @SpringTest
    void whatCannotWorkStopsTheStart() {
        application.with("first", "b").assertRefused("two listeners have the id b", Two.class);
        application.with("most", 2).assertRefused("remove messagesPerTransaction", Slow.class);
        application.assertRefused("a StepHandler.Delivery in regular mode", WantsTransaction.class);
        application.assertRefused("remove batchAcks", BatchingInTransaction.class);
        application.with("most", "many").assertRefused("messagesPerTransaction is a whole number, not many", Slow.class);
        application.assertRefused("remove messagesPerAck", RunsInTransaction.class);
        application.with("batch", "often").assertRefused("batchAcks is true or false", Batching.class);
    }
}
