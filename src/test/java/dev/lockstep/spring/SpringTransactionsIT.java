package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.springframework.transaction.support.TransactionSynchronizationManager.registerSynchronization;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.TransactionalHandler.Transaction;
import dev.lockstep.testing.Quiet;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionTemplate;

/** The template and a listener, in one application with JDBC and in one with JPA. */
class SpringTransactionsIT extends OnSharedServer {
    record Job(String jobName) {
    }

    /** Each job stores a row and pushes a message, and then does what its name says. */
    @AutoConfigurationPackage(basePackageClasses = Row.class)
    static class Jobs {
        @Autowired
        private LockstepTemplate lockstep;
        @Autowired
        private JdbcTemplate jdbc;
        @Autowired(required = false)
        private EntityManagerFactory entities;
        @Value("${next}")
        private String next;

        @LockstepListener(queue = "${queue}", group = "g")
        @Transactional(isolation = Isolation.REPEATABLE_READ)
        HandlerResult run(List<Job> jobs, Message message, Transaction transaction) throws IOException {
            String name = jobs.get(0).jobName();
            store(name);
            lockstep.push(next, name + " " + message.headers() + " " + transaction.attempt() + " "
                + jdbc.queryForObject("show transaction_isolation", String.class));
            switch (name) {
                case "checked" -> throw new IOException("a checked exception");
                case "rollback-only" -> TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
                case "fails at the commit" -> store(name);
                case "commits" -> jdbc.execute("commit");
                case "fails after the commit" -> registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        throw new IllegalStateException("too late");
                    }
                });
                default -> { }
            }
            return name.equals("gives up") ? HandlerResult.deadLetter("no such customer") : HandlerResult.completed();
        }

        /** JPA writes nothing before the commit. */
        void store(String name) {
            if (entities == null) {
                jdbc.update("insert into spring_row (name) values (?)", name);
            } else {
                Row row = new Row();
                row.name = name;
                EntityManagerFactoryUtils.getTransactionalEntityManager(entities).persist(row);
            }
        }
    }


    @SpringTest
    void rowsPushesAndAcksCommitTogetherWithJdbc() {
        commitTogether(false);
    }

    @SpringTest
    void rowsPushesAndAcksCommitTogetherWithJpa() {
        commitTogether(true);
    }

    private void commitTogether(boolean withJpa) {
        Row.createTable();
        TestQueue queue = new TestQueue("retryLimit", 1);
        TestQueue next = new TestQueue();
        Application application = new Application().with("queue", queue.name()).with("next", next.name())
            .with("lockstep.listener.retry-delay", "0s")
            .with("spring.jackson.property-naming-strategy", "SNAKE_CASE").using("Jackson");
        if (withJpa) {
            application.withJpa();
        }
        try (ConfigurableApplicationContext context = application.start(Jobs.class)) {
            assertEquals(withJpa, context.getBean(PlatformTransactionManager.class) instanceof JpaTransactionManager);
            pushesJoinTheTransaction(context, next);
            listenerRunsInTheTransactionOfItsAck(context, queue, next);
        }
    }

    private void pushesJoinTheTransaction(ConfigurableApplicationContext context, TestQueue next) {
        LockstepTemplate lockstep = context.getBean(LockstepTemplate.class);
        TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
        Jobs jobs = context.getBean(Jobs.class);
        assertThrows(IllegalTransactionStateException.class, () -> lockstep.push(next.name(), "outside"));
        String refusal = assertThrows(DataAccessException.class, () -> transactions.executeWithoutResult(status -> {
            jobs.store("no queue");
            lockstep.push("no-such-queue", 1);
        })).getMessage();
        assertTrue(refusal.startsWith("there is no queue no-such-queue"), refusal);
        TestQueue late = new TestQueue();
        TransactionSynchronization pushesLate = new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                lockstep.push(late.name(), "after the commit");
            }
        };
        transactions.executeWithoutResult(status -> registerSynchronization(pushesLate));
        transactions.executeWithoutResult(status -> {
            lockstep.push(late.name(), "in time");
            registerSynchronization(pushesLate);
        });
        Quiet.await(late.name());
        assertEquals(3, late.total());
        for (String name : List.of("undone", "kept")) {
            transactions.executeWithoutResult(status -> {
                jobs.store(name);
                lockstep.push(next.name(), new Job(name));
                if (name.equals("undone")) {
                    status.setRollbackOnly();
                }
            });
        }
        assertEquals(List.of("kept"), Row.names());
        Quiet.await(next.name());
        List<JsonNode> pushed = next.pop("batch", 10, "autoAck", true);
        assertEquals("[{\"job_name\":\"kept\"}]", pushed.stream().map(message -> message.get("data")).toList().toString());
    }

    private void listenerRunsInTheTransactionOfItsAck(ConfigurableApplicationContext context, TestQueue queue, TestQueue next) {
        queue.push("no list");
        queue.pushAll(Stream.of("checked", "rollback-only", "fails at the commit", "commits", "gives up", "fails after the commit")
            .map(name -> List.of(Map.of("job_name", name))).toList());
        context.getBean(TransactionTemplate.class).executeWithoutResult(status -> context.getBean(LockstepTemplate.class)
            .push(queue.name(), List.of(new Job("works")), push -> push.header("a", "b")));

        await().until(() -> next.total() >= 3 && queue.depth("g") == 0);
        Quiet.await(next.name());
        assertEquals(List.of("fails after the commit", "kept", "works"), Row.names());
        assertEquals(List.of("fails after the commit {} 1 repeatable read", "works {a=b} 1 repeatable read"), next.drain("g"));
        List<JsonNode> dead = queue.deadLetters();
        assertEquals(6, dead.size());
        for (String reason : List.of("cannot be read as", "a checked exception", "rollback-only", "spring_row_name_key", "must not commit",
            "no such customer")) {
            assertTrue(dead.toString().contains(reason), reason + " in " + dead);
        }
    }
}
