package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Quiet;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Only the transaction manager commits, so whatever runs just before that is committed or undone with the rest. */
class SpringOneCommitIT extends OnSharedServer {
    static class Orders {
        final List<String> calls = new CopyOnWriteArrayList<>();
        @Autowired
        private JdbcTemplate jdbc;
        @Autowired
        private LockstepTemplate lockstep;
        @Autowired
        private AbstractPlatformTransactionManager manager;
        @Value("${next}")
        private String next;

        @LockstepListener(queue = "${queue}", group = "g", retryDelay = "0s")
        void handle(String name) {
            calls.add(name);
            write(name);
            switch (name) {
                case "nested" -> beforeCommit(() -> inner(TransactionDefinition.PROPAGATION_NESTED, "nested 2"), () -> write("nested 3"));
                case "nested fails" -> beforeCommit(() -> inner(TransactionDefinition.PROPAGATION_NESTED, "undone"), Orders::fail);
                case "new" -> beforeCommit(() -> inner(TransactionDefinition.PROPAGATION_REQUIRES_NEW, "new 2"), () -> write("new 3"));
                case "vetoed" -> manager.addListener(new TransactionExecutionListener() {
                    @Override
                    public void beforeCommit(TransactionExecution transaction) {
                        fail();
                    }
                });
                // the commit runs the query of such a cursor
                case "disconnected" -> jdbc.execute("declare crash cursor with hold for select pg_terminate_backend(pg_backend_pid()),"
                    + " pg_sleep(30) where " + (calls.size() == 1));
                default -> throw new IllegalArgumentException(name);
            }
        }

        void write(String name) {
            jdbc.update("insert into spring_row (name) values (?)", name);
            lockstep.push(next, name);
        }

        private void inner(int propagation, String name) {
            new TransactionTemplate(manager, new DefaultTransactionDefinition(propagation)).executeWithoutResult(status -> write(name));
        }

        private static void fail() {
            throw new IllegalStateException("half done");
        }

        private static void beforeCommit(Runnable... actions) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    List.of(actions).forEach(Runnable::run);
                }
            });
        }
    }

    private final TestQueue queue = new TestQueue("retryLimit", 0);
    private final TestQueue next = new TestQueue();
    private final Application application = new Application().with("queue", queue.name()).with("next", next.name());

    @SpringTest
    void anInnerTransactionBeforeTheCommitDoesNotEndTheListeners() {
        assertEquals(List.of("nested", "nested fails", "new"), handle("nested", "nested fails", "new"));
        assertCommitted("nested", "nested 2", "nested 3", "new", "new 2", "new 3");
        assertEquals(List.of("nested fails"), TestQueue.payloads(queue.deadLetters()));
    }

    @SpringTest
    void aLaterExecutionListenerCanStillPreventTheCommit() {
        handle("vetoed");
        assertCommitted();
        assertEquals(1, queue.deadLetters().size());
    }

    @SpringTest
    void aConnectionThatIsLostInTheCommitCostsNoAttempt() {
        assertEquals(List.of("disconnected", "disconnected"), handle("disconnected"));
        assertCommitted("disconnected");
    }

    @SpringTest
    void aPushAfterTheCommitOnAnotherDataSourceStaysInTheOpenTransaction() {
        Row.createTable();
        try (ConfigurableApplicationContext context = application.start(Orders.class)) {
            Orders orders = context.getBean(Orders.class);
            JdbcTransactionManager reports = new JdbcTransactionManager(TestDatabase.ofTestServer().dataSource());
            context.getBeanFactory().initializeBean(reports, "reports");
            for (String name : List.of("undone", "kept")) {
                context.getBean(TransactionTemplate.class).executeWithoutResult(outer -> {
                    orders.write(name);
                    new TransactionTemplate(reports).executeWithoutResult(inner -> afterCommit(() -> orders.write(name + " 2")));
                    if (name.equals("undone")) {
                        outer.setRollbackOnly();
                    }
                });
            }
        }
        assertCommitted("kept", "kept 2");
    }

    @SpringTest
    void aPushAfterTheCommitOfAnInnerTransactionOnItsOwnDataSourceIsCommitted() {
        Row.createTable();
        try (ConfigurableApplicationContext context = application.with("spring.datasource.hikari.auto-commit", false).start(Orders.class)) {
            TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
            transactions.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            transactions.executeWithoutResult(outer ->
                transactions.executeWithoutResult(inner -> afterCommit(() -> context.getBean(Orders.class).write("late"))));
        }
        assertCommitted("late");
    }

    private static void afterCommit(Runnable action) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                action.run();
            }
        });
    }

    /** Returns the calls of the listener. */
    private List<String> handle(String... names) {
        Row.createTable();
        queue.pushAll(List.of(names));
        try (ConfigurableApplicationContext context = application.start(Orders.class)) {
            List<String> calls = context.getBean(Orders.class).calls;
            await().until(() -> calls.size() >= names.length && queue.depth("g") == 0);
            return calls;
        }
    }

    private void assertCommitted(String... names) {
        assertEquals(List.of(names), Row.names());
        Quiet.await(next.name());
        assertEquals(List.of(names), next.drain("g").stream().sorted().toList());
    }
}
