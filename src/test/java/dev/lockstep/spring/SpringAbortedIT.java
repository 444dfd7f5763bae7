package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.spring.internal.transaction.CallTransactions;
import dev.lockstep.spring.internal.transaction.ThreadTransactions;
import dev.lockstep.testing.Quiet;
import dev.lockstep.testing.TestQueue;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.FlushModeType;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.hibernate.FlushMode;
import org.hibernate.Session;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

/** The driver answers the commit of an aborted transaction with success. No listener and no producer may take it for one. */
class SpringAbortedIT extends OnSharedServer {
    record Stored(String name, Runnable beforeCommit) {
    }

    @AutoConfigurationPackage(basePackageClasses = Row.class)
    static class Orders {
        final List<String> calls = new CopyOnWriteArrayList<>();
        final List<String> announced = new CopyOnWriteArrayList<>();
        @Autowired
        private JdbcTemplate jdbc;
        @Autowired
        private ApplicationEventPublisher events;
        @Autowired
        private TransactionTemplate transactions;
        @Autowired(required = false)
        private EntityManagerFactory entities;

        @LockstepListener(queue = "${queue}", group = "g", retryDelay = "0s")
        void handle(String name) {
            calls.add(name);
            switch (name) {
                case "swallows before the commit" -> store(name, this::swallowAnError);
                case "swallows a rollback" -> store(name, this::swallowARollback);
                case "swallows in the flush" -> persist(name, this::swallowAnError);
                case "flushes only at the commit" -> {
                    session().setFlushMode(FlushModeType.COMMIT);
                    persist(name, this::swallowAnError);
                }
                default -> store(name, () -> { });
            }
        }

        void store(String name, Runnable beforeCommit) {
            jdbc.update("insert into spring_row (name) values (?)", name);
            events.publishEvent(new Stored(name, beforeCommit));
        }

        void persist(String name, Runnable whenWritten) {
            Row row = new Row();
            row.name = name;
            row.whenWritten = whenWritten;
            EntityManagerFactoryUtils.getTransactionalEntityManager(entities).persist(row);
        }

        Session session() {
            return EntityManagerFactoryUtils.getTransactionalEntityManager(entities).unwrap(Session.class);
        }

        void swallowAnError() {
            assertThrows(DataAccessException.class, () -> jdbc.execute("select 1 / 0"));
        }

        void swallowARollback() {
            assertThrows(IllegalStateException.class, () -> transactions.executeWithoutResult(status -> {
                throw new IllegalStateException("half done");
            }));
        }

        @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
        void audit(Stored stored) {
            stored.beforeCommit().run();
        }

        @TransactionalEventListener
        void announce(Stored stored) {
            announced.add(stored.name());
        }
    }

    private final TestQueue queue = new TestQueue("retryLimit", 1);
    private final TestQueue next = new TestQueue();
    private final Application application = new Application().with("queue", queue.name());

    @SpringTest
    void aListenerWithJdbcFails() {
        listenerFails("swallows before the commit", "swallows a rollback");
    }

    @SpringTest
    void aListenerWithJpaFails() {
        application.withJpa();
        listenerFails("swallows before the commit", "swallows a rollback", "swallows in the flush", "flushes only at the commit");
    }

    private void listenerFails(String... failing) {
        Row.createTable();
        queue.pushAll(List.of(failing));
        queue.push("works");
        try (ConfigurableApplicationContext context = application.start(Orders.class)) {
            Orders orders = context.getBean(Orders.class);
            await().until(() -> orders.announced.contains("works") || orders.calls.size() > 2 * failing.length + 1);
            assertEquals(List.of("works"), orders.announced);
            assertEquals(2 * failing.length + 1, orders.calls.size());
        }
        assertEquals(List.of("works"), Row.names());
        assertEquals(failing.length, queue.deadLetters().size());
        queue.deadLetters().forEach(dead -> assertTrue(dead.toString().contains("nothing was committed"), dead::toString));
    }

    @SpringTest
    void aProducerWithJdbcLearnsOfIt() {
        Row.createTable();
        try (ConfigurableApplicationContext context = application.start(Orders.class)) {
            producerLearns(context);
            Orders orders = context.getBean(Orders.class);
            TransactionTemplate noBean = new TransactionTemplate(new JdbcTransactionManager(context.getBean(DataSource.class)));
            assertRolledBack(noBean, () -> orders.store("another manager", () -> { }), () -> swallowAPush(context));

            assertEquals(List.of(CallTransactions.LISTENER, ThreadTransactions.LISTENER),
                context.getBean(JdbcTransactionManager.class).getTransactionExecutionListeners());
            JdbcTransactionManager audited = new JdbcTransactionManager(context.getBean(DataSource.class));
            audited.addListener(new TransactionExecutionListener() {
                @Override
                public void beforeCommit(TransactionExecution transaction) {
                    orders.swallowAnError();
                }
            });
            context.getBeanFactory().initializeBean(audited, "audited");
            assertRolledBack(new TransactionTemplate(audited), () -> context.getBean(LockstepTemplate.class).push(next.name(), "undone"));

            context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                orders.store("recovered", () -> { });
                Object savepoint = status.createSavepoint();
                swallowAPush(context);
                status.rollbackToSavepoint(savepoint);
                context.getBean(LockstepTemplate.class).push(next.name(), "recovered");
            });
            assertEquals(List.of("recovered"), orders.announced);
        }
        assertEquals(List.of("recovered"), Row.names());
        Quiet.await(next.name());
        assertEquals(List.of("recovered"), next.drain("g"));
    }

    @SpringTest
    void aProducerWithJpaLearnsOfIt() {
        Row.createTable();
        try (ConfigurableApplicationContext context = application.withJpa().start(Orders.class)) {
            producerLearns(context);
            Application.assertSays("nothing was committed", assertThrows(DataAccessException.class,
                () -> context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                    Orders orders = context.getBean(Orders.class);
                    context.getBean(LockstepTemplate.class).push(next.name(), "undone");
                    orders.store("not announced", () -> orders.persist("a failed statement in the flush", orders::swallowAnError));
                })));
            assertEquals(List.of(), context.getBean(Orders.class).announced);
            assertRolledBack(context.getBean(TransactionTemplate.class),
                () -> context.getBean(Orders.class).persist("in the flush", () -> swallowAPush(context)));

            context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                context.getBean(Orders.class).session().setHibernateFlushMode(FlushMode.MANUAL);
                context.getBean(Orders.class).persist("never flushed", () -> { });
                context.getBean(LockstepTemplate.class).push(next.name(), "by itself");
            });
        }
        assertEquals(List.of(), Row.names());
    }

    private void producerLearns(ConfigurableApplicationContext context) {
        Orders orders = context.getBean(Orders.class);
        TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
        Runnable push = () -> context.getBean(LockstepTemplate.class).push(next.name(), "undone");
        assertRolledBack(transactions, () -> orders.store("a failed push", () -> { }), () -> swallowAPush(context));
        assertMarked(transactions, () -> orders.store("a failed push before the commit", () -> swallowAPush(context)));
        assertMarked(transactions, push, () -> orders.store("a failed statement before the commit", orders::swallowAnError));
        assertMarked(transactions, push, () -> orders.store("a rollback before the commit", orders::swallowARollback));
        assertEquals(List.of(), orders.announced);
    }

    private static void swallowAPush(ConfigurableApplicationContext context) {
        assertThrows(DataAccessException.class, () -> context.getBean(LockstepTemplate.class).push("no-such-queue", 1));
    }

    private static void assertRolledBack(TransactionTemplate transactions, Runnable... steps) {
        assertFails("nothing was committed", transactions, steps);
    }

    /** After the callbacks, the exception is Spring's own. */
    private static void assertMarked(TransactionTemplate transactions, Runnable... steps) {
        assertFails("marked as rollback-only", transactions, steps);
    }

    private static void assertFails(String reason, TransactionTemplate transactions, Runnable... steps) {
        Application.assertSays(reason, assertThrows(UnexpectedRollbackException.class,
            () -> transactions.executeWithoutResult(status -> List.of(steps).forEach(Runnable::run))));
    }
}
