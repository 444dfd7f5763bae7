package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.step.Timer;
import dev.lockstep.testing.Quiet;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

/** Pushes in transactional event listeners. A pool of one connection shows that they need no second. */
@NullMarked
class SpringAfterCompletionIT extends OnSharedServer {
    record Later(Runnable action) {
    }

    @AutoConfigurationPackage(basePackageClasses = Row.class)
    static class Events {
        final Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();

        @TransactionalEventListener(phase = TransactionPhase.AFTER_COMPLETION)
        void run(Later event) {
            try {
                event.action().run();
            } catch (RuntimeException e) {
                failures.add(e);
            } catch (AssertionError e) {
                // Spring would only log it
                failures.add(new IllegalStateException(e));
            }
        }
    }

    static class Announcing {
        private final ConfigurableApplicationContext context;

        Announcing(ConfigurableApplicationContext context) {
            this.context = context;
        }

        @LockstepListener(queue = "${queue}")
        void announce(String queue) {
            context.publishEvent(new Later(() -> context.getBean(LockstepTemplate.class).push(queue, "announced")));
        }
    }

    @SpringTest
    void aPushCommitsByItselfWithJdbc() {
        check(new Application().with("spring.datasource.hikari.auto-commit", false));
    }

    @SpringTest
    void aPushCommitsByItselfWithJpa() {
        check(new Application().withJpa().with("spring.datasource.hikari.auto-commit", true));
    }

    @SpringTest
    void aPushAfterAnEntityThatCannotBeWrittenThrows() {
        Row.createTable();
        try (ConfigurableApplicationContext context = new Application().withJpa().start(Events.class)) {
            Cases cases = new Cases(context);
            EntityManager entities = SharedEntityManagerCreator.createSharedEntityManager(context.getBean(EntityManagerFactory.class));
            cases.assertPushes(queue -> cases.afterCommit(() -> {
                entities.persist(new Row());
                assertThrows(InvalidDataAccessApiUsageException.class, () -> cases.lockstep.push(queue, "without its row"));
            }));
            assertEquals(List.of(), Row.names());
        }
    }

    @SpringTest
    void aPushFollowsTheTransactionOfAListenerAndJoinsANewOne() {
        TestQueue jobs = new TestQueue();
        TestQueue next = new TestQueue();
        try (ConfigurableApplicationContext context = new Application().with("queue", jobs.name()).start(Events.class, Announcing.class)) {
            Queue<RuntimeException> failures = context.getBean(Events.class).failures;
            jobs.push(next.name());
            await().until(() -> next.total() == 1 || !failures.isEmpty());
            assertEquals(List.of(), List.copyOf(failures));

            Cases cases = new Cases(context);
            cases.assertPushes(cases::inANewTransaction, "behind");
        }
    }

    @SpringTest
    void aPushIsRecorded() {
        try (ConfigurableApplicationContext context = Application.unconfigured().with("lockstep.enabled", false).start(Events.class)) {
            Cases cases = new Cases(context);
            cases.afterCommit(() -> cases.lockstep.push("mails", "late"));
            assertEquals(List.of("late"), context.getBean(RecordedPushes.class).payloads("mails", String.class));
        }
    }

    private static void check(Application application) {
        Row.createTable();
        try (ConfigurableApplicationContext context =
                 application.with("spring.datasource.hikari.maximum-pool-size", 1).start(Events.class)) {
            Cases cases = new Cases(context);
            assertAll(
                () -> cases.assertPushes(cases::afterARead, "one", "two", "three"),
                () -> cases.assertPushes(cases::afterARollback, "failed"),
                () -> cases.assertPushes(cases::inAJoiningMethod, "joined", "behind"),
                () -> cases.assertPushes(cases::afterARejectedList, "next"),
                () -> cases.assertPushes(cases::afterAnotherDataSource),
                () -> cases.assertPushes(cases::afterAReadOnlyTransaction));
        }
    }

    private static final class Cases {
        private final ConfigurableApplicationContext context;
        private final LockstepTemplate lockstep;
        private final TransactionTemplate transactions;
        private final Queue<RuntimeException> failures;

        Cases(ConfigurableApplicationContext context) {
            this.context = context;
            this.lockstep = context.getBean(LockstepTemplate.class);
            this.transactions = context.getBean(TransactionTemplate.class);
            this.failures = context.getBean(Events.class).failures;
        }

        void afterARead(String queue) {
            afterCommit(() -> {
                context.getBean(JdbcTemplate.class).execute("select 1");
                lockstep.push(queue, "one");
                lockstep.pushAll(queue, List.of("two", "three"));
                lockstep.timer(Timer.schedule(queue, "key", Duration.ofDays(1), "id", 1));
            });
            assertEquals(true, transactions.execute(status -> lockstep.timer(Timer.cancel(queue, "key"))));
        }

        void afterARollback(String queue) {
            transactions.executeWithoutResult(status -> {
                lockstep.push(queue, "undone");
                context.publishEvent(new Later(() -> lockstep.push(queue, "failed")));
                status.setRollbackOnly();
            });
        }

        /** Spring lets the method join the finished transaction, and never commits it. */
        void inAJoiningMethod(String queue) {
            afterCommit(() -> {
                transactions.executeWithoutResult(status -> lockstep.push(queue, "joined"));
                lockstep.push(queue, "behind");
            });
        }

        void inANewTransaction(String queue) {
            TransactionTemplate fresh = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
            fresh.setPropagationBehavior(TransactionTemplate.PROPAGATION_REQUIRES_NEW);
            afterCommit(() -> {
                fresh.executeWithoutResult(status -> {
                    lockstep.push(queue, "undone");
                    status.setRollbackOnly();
                });
                lockstep.push(queue, "behind");
            });
        }

        void afterARejectedList(String queue) {
            List<String> payloads = IntStream.rangeClosed(0, 2000).mapToObj(n -> n < 2000 ? "small" : "x".repeat(2 << 20)).toList();
            transactions.executeWithoutResult(status -> {
                context.publishEvent(new Later(() -> {
                    context.getBean(JdbcTemplate.class).update("insert into spring_row (name) values ('audit')");
                    lockstep.pushAll(queue, payloads);
                }));
                context.publishEvent(new Later(() -> lockstep.push(queue, "next")));
            });
            assertInstanceOf(DataAccessException.class, failures.poll());
            assertEquals(List.of("audit"), Row.names());
        }

        /** Lockstep's connection still has an open transaction, which the push must not commit. */
        void afterAnotherDataSource(String queue) {
            JdbcTransactionManager reports = new JdbcTransactionManager(TestDatabase.ofTestServer().dataSource());
            context.getBeanFactory().initializeBean(reports, "reports");
            transactions.executeWithoutResult(outer -> {
                lockstep.push(queue, "undone");
                assertRefusedAfter(new TransactionTemplate(reports), queue);
                outer.setRollbackOnly();
            });
        }

        void afterAReadOnlyTransaction(String queue) {
            TransactionTemplate reading = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
            reading.setReadOnly(true);
            assertRefusedAfter(reading, queue);
        }

        private void assertRefusedAfter(TransactionTemplate transaction, String queue) {
            transaction.executeWithoutResult(status -> context.publishEvent(new Later(() -> lockstep.push(queue, "refused"))));
            String refusal = assertInstanceOf(IllegalTransactionStateException.class, failures.poll()).toString();
            assertTrue(refusal.contains("REQUIRES_NEW"), refusal);
        }

        void afterCommit(Runnable action) {
            transactions.executeWithoutResult(status -> context.publishEvent(new Later(action)));
        }

        void assertPushes(Consumer<String> work, String... expected) {
            TestQueue queue = new TestQueue();
            failures.clear();
            work.accept(queue.name());
            Quiet.await(queue.name());
            assertEquals(List.of(expected), queue.pop("batch", 10, "autoAck", true).stream().map(one -> one.get("data").asText()).toList(),
                failures::toString);
            assertEquals(List.of(), List.copyOf(failures));
        }
    }
}
