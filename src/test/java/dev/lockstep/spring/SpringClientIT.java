package dev.lockstep.spring;

import static dev.lockstep.spring.Application.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Step;
import dev.lockstep.testing.TestQueue;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The client's steps go over HTTP, so {@code applyAtCommit} cannot keep its promise in a transaction of Spring. */
class SpringClientIT extends OnSharedServer {
    static class OwnClient {
        @Bean
        LockstepClient client() {
            return new LockstepClient(URI.create(Application.SERVER));
        }
    }

    private final TestQueue queue = new TestQueue();

    private Step step(String text) {
        return new Step().push(queue.name(), text);
    }

    private void assertRefusedIn(TransactionTemplate transaction, Lockstep client) {
        assertSays("LockstepTemplate", assertThrows(IllegalStateException.class,
            () -> transaction.executeWithoutResult(status -> client.applyAtCommit(step("refused")))));
    }

    @SpringTest
    void applyAtCommitThrowsWhileATransactionIsOpen() {
        for (Class<?>[] beans : List.of(new Class<?>[0], new Class<?>[] {OwnClient.class})) {
            try (ConfigurableApplicationContext context = new Application().start(beans)) {
                TransactionTemplate transaction = context.getBean(TransactionTemplate.class);
                LockstepClient client = context.getBean(LockstepClient.class);
                assertRefusedIn(transaction, context.getBean(Lockstep.class));
                assertRefusedIn(transaction, client.patience(Duration.ZERO));
                assertRefusedIn(new TransactionTemplate(new JdbcTransactionManager(context.getBean(DataSource.class))), client);
            }
        }
        assertEquals(List.of(), queue.drain("g"));
    }

    @SpringTest
    void outsideATransactionAndAfterItsEndItApplies() {
        try (ConfigurableApplicationContext context = new Application().start()) {
            LockstepClient client = context.getBean(LockstepClient.class);
            TransactionTemplate transaction = context.getBean(TransactionTemplate.class);
            TransactionTemplate suspending = new TransactionTemplate(context.getBean(PlatformTransactionManager.class),
                new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_NOT_SUPPORTED));
            List<String> reached = new ArrayList<>();

            client.applyAtCommit(step("outside"));
            transaction.executeWithoutResult(status -> {
                client.apply(step("apply"));
                suspending.executeWithoutResult(none -> client.applyAtCommit(step("suspended")));
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        client.applyAtCommit(step("after the commit"));
                    }

                    @Override
                    public void afterCompletion(int outcome) {
                        client.applyAtCommit(step("after the completion"));
                        assertRefusedIn(transaction, client);
                        reached.add("a method that joins the finished transaction");
                    }
                });
            });

            assertEquals(1, reached.size());
            assertEquals(List.of("outside", "apply", "suspended", "after the commit", "after the completion"), queue.drain("g"));
        }
    }
}
