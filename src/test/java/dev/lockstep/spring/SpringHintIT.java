package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.testing.TestQueue;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Which transactions lead to a hint. {@code PushHintsTest} has the rules of sending one. */
class SpringHintIT extends OnSharedServer {
    /** A client asks for the token before each call. */
    static class Calls {
        final List<String> threads = new CopyOnWriteArrayList<>();

        @Bean
        LockstepClient client() {
            return new LockstepClient(URI.create(Application.SERVER), () -> {
                threads.add(Thread.currentThread().getName());
                return null;
            });
        }

        /** A commit has started its hint before it returns. */
        long hints() {
            await().until(() -> Thread.getAllStackTraces().keySet().stream().noneMatch(one -> one.getName().equals("lockstep-hint")));
            return threads.stream().filter("lockstep-hint"::equals).count();
        }
    }

    private final TestQueue queue = new TestQueue();

    @SpringTest
    void hintsOnlyOnceAPushHasCommitted() {
        try (ConfigurableApplicationContext context = new Application().start(Calls.class)) {
            Calls calls = context.getBean(Calls.class);
            LockstepTemplate lockstep = context.getBean(LockstepTemplate.class);
            TransactionTemplate transactions = context.getBean(TransactionTemplate.class);

            transactions.executeWithoutResult(status -> lockstep.pushAll(queue.name(), List.of()));
            transactions.executeWithoutResult(status -> {
                lockstep.push(queue.name(), "undone");
                status.setRollbackOnly();
            });
            transactions.executeWithoutResult(status -> {
                lockstep.push(queue.name(), "a");
                lockstep.push(queue.name(), "b");
                assertEquals(0, calls.hints());
            });

            assertEquals(1, calls.hints());
        }
    }

    @SpringTest
    void hintsAtAListThatIsPushedAfterTheCommit() {
        assertHints(1, new Application(), context -> context.getBean(TransactionTemplate.class).executeWithoutResult(status ->
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    context.getBean(LockstepTemplate.class).pushAll(queue.name(), List.of("a", "b"));
                }
            })));
    }

    @SpringTest
    void anApplicationWithoutAnAddressCallsNoServer() {
        assertHints(0, new Application().without("lockstep.url"), context -> Application.push(context, queue.name(), "a"));
    }

    private static void assertHints(int hints, Application application, Consumer<ConfigurableApplicationContext> work) {
        try (ConfigurableApplicationContext context = application.start(Calls.class)) {
            work.accept(context);
            assertEquals(hints, context.getBean(Calls.class).hints());
        }
    }
}
