package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.client.StepHandler.Delivery;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.Mode;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The transactions that a listener begins itself, when a timeout or a shutdown gives its call up. */
class SpringGivenUpIT extends OnSharedServer {
    /** Runs the job that the test gives it. As the first bean, it makes Spring create the listeners before the pool. */
    static class Jobs {
        @Autowired
        LockstepListeners listeners;
        volatile ThrowingConsumer<Delivery> job;
        final CompletableFuture<Void> returned = new CompletableFuture<>();

        @LockstepListener(id = "jobs", queue = "${queue}", group = "g", mode = Mode.REGULAR, timeout = "${timeout:}", leaseSeconds = "600")
        void handle(Delivery delivery) throws Throwable {
            try {
                job.accept(delivery);
            } finally {
                returned.complete(null);
            }
        }
    }

    static class Ledger {
        @Autowired
        private JdbcTemplate jdbc;

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void transact(Executable work) throws Throwable {
            work.execute();
        }

        @Transactional(propagation = Propagation.NESTED)
        public void nested(Executable work) throws Throwable {
            work.execute();
        }

        @Transactional
        public void write(String name) {
            jdbc.update("insert into spring_row (name) values (?)", name);
        }
    }

    static class Receipts {
        final CompletableFuture<Void> began = new CompletableFuture<>();
        @Autowired
        private Ledger ledger;

        @LockstepListener(queue = "${queue}", group = "g")
        void handle() {
            ledger.write("job");
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    assertThrows(Exception.class, () -> ledger.transact(() -> {
                        ledger.write("half a receipt");
                        began.complete(null);
                        new CountDownLatch(1).await();
                    }));
                }
            });
        }
    }

    @AutoConfigurationPackage
    static class Entities {
    }

    static class LazyConnections implements BeanPostProcessor {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            return bean instanceof HikariDataSource pool ? new LazyConnectionDataSourceProxy(pool) : bean;
        }
    }

    private final TestDatabase database = TestDatabase.ofTestServer();
    private final TestQueue queue = new TestQueue("retryLimit", 0);
    private final Application application = new Application().with("queue", queue.name())
        .with("spring.lifecycle.timeout-per-shutdown-phase", "100ms");
    private final CompletableFuture<Void> began = new CompletableFuture<>();
    private final CompletableFuture<Void> mayGoOn = new CompletableFuture<Void>().orTimeout(5, TimeUnit.MINUTES);
    private Jobs jobs;
    private Ledger ledger;

    private ConfigurableApplicationContext start(ThrowingConsumer<Delivery> job, Class<?>... more) {
        Row.createTable();
        ConfigurableApplicationContext context =
            application.start(Stream.concat(Stream.of(Jobs.class, Ledger.class), Stream.of(more)).toArray(Class<?>[]::new));
        jobs = context.getBean(Jobs.class);
        ledger = context.getBean(Ledger.class);
        jobs.job = job;
        queue.push(1);
        return context;
    }

    private void awaitInterrupt() throws InterruptedException {
        began.complete(null);
        new CountDownLatch(1).await();
    }

    private void ignoreInterrupt() {
        began.complete(null);
        mayGoOn.join();
    }

    private void giveUp(ConfigurableApplicationContext context) {
        await().until(began::isDone);
        context.stop();
    }

    private void assertRowsAfterReturn(String... names) {
        mayGoOn.complete(null);
        await().until(jobs.returned::isDone);
        assertEquals(List.of(names), Row.names());
    }

    private void assertReleased() {
        assertEquals(1, await().until(queue::pop, popped -> !popped.isEmpty()).get(0).get("deliveryAttempt").asInt());
    }

    private static int busyConnections(ConfigurableApplicationContext context) throws SQLException {
        return context.getBean(DataSource.class).unwrap(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections();
    }

    @SpringTest
    void onlyTheInterruptedTransactionRollsBack() {
        application.with("timeout", "5s");
        try (ConfigurableApplicationContext context = start(delivery -> {
            ledger.write("earlier");
            try {
                ledger.transact(() -> {
                    ledger.nested(() -> ledger.write("debit"));
                    awaitInterrupt();
                });
            } finally {
                ledger.write("progress");
            }
        })) {
            assertRowsAfterReturn("earlier", "progress");
            await().until(() -> busyConnections(context) == 0);
        }
    }

    @SpringTest
    void aPendingInterruptDoesNotCutALaterTransactionInHalf() {
        try (ConfigurableApplicationContext context = start(delivery -> {
            ignoreInterrupt();
            ledger.transact(() -> {
                ledger.write("debit");
                new CountDownLatch(0).await();
                ledger.write("credit");
            });
            ledger.write(Thread.interrupted() ? "still interrupted" : "the interrupt is lost");
        })) {
            giveUp(context);
            assertReleased();
            assertRowsAfterReturn("credit", "debit", "still interrupted");
        }
    }

    @SpringTest
    void aShutdownGivesACallUpBeforeThePoolCloses() {
        String endless = "select pg_sleep(300) -- " + queue.name();
        Callable<Long> running = () -> database.number("select count(*) from pg_stat_activity where query = ?", endless);
        CompletableFuture<JdbcTemplate> jdbc = new CompletableFuture<>();
        try (ConfigurableApplicationContext context = start(delivery ->
                assertThrows(RuntimeException.class, () -> ledger.transact(() -> jdbc.join().execute(endless))))) {
            jdbc.complete(context.getBean(JdbcTemplate.class));
            await().until(running, count -> count == 1);
        }
        assertEquals(1, queue.depth("g"));
        assertReleased();
        await().until(running, count -> count == 0);
    }

    @SpringTest
    void aShutdownRollsBackTheTransactionOfACallbackAfterTheCommit() {
        Row.createTable();
        queue.push(1);
        try (ConfigurableApplicationContext context = application.start(Receipts.class, Ledger.class)) {
            await().until(context.getBean(Receipts.class).began::isDone);
        }
        assertEquals(List.of("job"), Row.names());
        assertEquals(0, queue.depth("g"));
    }

    @SpringTest
    void aStoppedContextStartsAgain() {
        Semaphore calls = new Semaphore(0);
        try (ConfigurableApplicationContext context = start(delivery -> {
            calls.release();
            awaitInterrupt();
        })) {
            for (int round = 0; round < 2; round++) {
                await().until(calls::tryAcquire);
                context.stop();
                context.start();
            }
            await().until(calls::tryAcquire);
        }
        assertReleased();
    }

    @SpringTest
    void aLazyConnectionStaysLazyAndCannotCommitLater() throws SQLException {
        assertLazyTransactionRollsBack(LazyConnections.class);
    }

    @SpringTest
    void soDoesAConnectionThatHibernateAcquiresLate() throws SQLException {
        application.withJpa().with("spring.jpa.properties.hibernate.connection.provider_disables_autocommit", true);
        assertLazyTransactionRollsBack(Entities.class);
    }

    private void assertLazyTransactionRollsBack(Class<?> configuration) throws SQLException {
        try (ConfigurableApplicationContext context = start(delivery -> ledger.transact(() -> {
            ignoreInterrupt();
            Thread.interrupted();
            ledger.write("late");
        }), configuration)) {
            await().until(began::isDone);
            assertEquals(0, busyConnections(context));
            giveUp(context);
            assertRowsAfterReturn();

            CompletableFuture<Void> mayReturn = new CompletableFuture<>();
            jobs.job = delivery -> ledger.transact(() -> {
                ledger.write("early");
                mayReturn.join();
            });
            context.start();
            await().until(() -> mayReturn.getNumberOfDependents() == 1);
            context.stop();
            await().until(() -> busyConnections(context) == 0);
            mayReturn.complete(null);
        }
    }

    @SpringTest
    void aFailureAfterAListenerHasStoppedItselfNeverCounts() {
        try (ConfigurableApplicationContext context = start(delivery -> {
            jobs.listeners.stop("jobs");
            throw new IllegalStateException("the bank is closed");
        })) {
            for (int round = 0; round < 10; round++) {
                await().until(() -> !jobs.listeners.isRunning("jobs"));
                jobs.listeners.stop("jobs");
                assertEquals(List.of(), queue.deadLetters());
                context.getBean(LockstepListeners.class).start("jobs");
            }
        }
    }

    @SpringTest
    void aQueryTimeoutEndsSqlOutsideATransaction() {
        application.with("spring.jdbc.template.query-timeout", "1s");
        CompletableFuture<JdbcTemplate> jdbc = new CompletableFuture<>();
        try (ConfigurableApplicationContext context = start(delivery -> jdbc.join().execute("select pg_sleep(300)"))) {
            jdbc.complete(context.getBean(JdbcTemplate.class));
            await().until(() -> queue.deadLetters().size() == 1 && busyConnections(context) == 0);
        }
    }
}
