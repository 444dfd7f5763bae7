package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.step.Bundle;
import dev.lockstep.step.Timer;
import dev.lockstep.testing.Quiet;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.testkit.TestedLockstep;
import dev.lockstep.worker.spi.Mode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** {@link LockstepTemplate#pushAll} in an application, up to the delivery. */
class SpringPushAllIT extends OnSharedServer {
    private static final List<String> PARTS = List.of("before", "a", "b", "c", "between", "d", "e", "f", "g", "after");

    @AutoConfigurationPackage(basePackageClasses = Row.class)
    static class Splitter {
        final Set<String> failed = ConcurrentHashMap.newKeySet();
        final AtomicBoolean hasCommittedAList = new AtomicBoolean();
        @Autowired
        private LockstepTemplate lockstep;
        @Autowired
        private TransactionTemplate transactions;
        @Value("${next}")
        private String next;

        @LockstepListener(queue = "${queue}", group = "single", retryDelay = "0s")
        void single(String job) {
            split("single", job);
        }

        @LockstepListener(queue = "${queue}", group = "regular", retryDelay = "0s", mode = Mode.REGULAR)
        void regular(String job) {
            transactions.executeWithoutResult(status -> split("regular", job));
        }

        @LockstepListener(queue = "${queue}", group = "g", retryDelay = "0s", messagesPerTransaction = "8")
        void list(List<String> jobs) {
            jobs.forEach(job -> split("g", job));
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    hasCommittedAList.compareAndSet(false, jobs.size() > 1);
                }
            });
        }

        /** The time to live makes a list's collected pushes go out in the middle of a call. */
        private void split(String group, String job) {
            List<String> parts = PARTS.stream().map(part -> job + part).toList();
            lockstep.push(next, parts.get(0), push -> push.partition(group));
            lockstep.pushAll(next, parts.subList(1, 4), (push, part) -> push.partition(group));
            lockstep.push(next, parts.get(4), push -> push.partition(group));
            lockstep.pushAll(next, parts.subList(5, 9),
                (push, part) -> push.partition(group).ttl(part.endsWith("e") ? Duration.ofHours(1) : null));
            lockstep.push(next, parts.get(9), push -> push.partition(group));
            if (failed.add(group)) {
                // caught, and yet nothing of this call may commit
                assertThrows(IllegalArgumentException.class,
                    () -> lockstep.pushAll(next, parts, (push, part) -> push.traceId(UUID.randomUUID())));
            }
        }
    }

    private final TestQueue queue = new TestQueue();
    private final TestQueue next = new TestQueue();
    private final Application application = new Application().with("queue", queue.name()).with("next", next.name());

    @SpringTest
    void listenersWithJdbcPushOnceAndInOrder() {
        assertListenersSplit();
    }

    @SpringTest
    void listenersWithJpaPushOnceAndInOrder() {
        application.withJpa();
        assertListenersSplit();
    }

    private void assertListenersSplit() {
        List<String> jobs = new ArrayList<>();
        try (ConfigurableApplicationContext context = application.start(Splitter.class)) {
            queue.feedUntil(context.getBean(Splitter.class).hasCommittedAList::get, () -> {
                List<String> more = IntStream.range(jobs.size(), jobs.size() + 8).mapToObj(String::valueOf).toList();
                jobs.addAll(more);
                queue.pushAll(more);
            });

            TestedLockstep kit = context.getBean(TestedLockstep.class);
            for (String group : List.of("single", "regular", "g")) {
                kit.awaitSettled(queue.name(), group);
                assertEquals(jobs.stream().flatMap(job -> PARTS.stream().map(job::concat)).toList(), kit.pushed(next.name()).stream()
                    .filter(one -> one.partition().equals(group)).map(one -> one.payload().asText()).toList(), group);
            }
            assertEquals(3, context.getBean(Splitter.class).failed.size());
        }
    }

    @SpringTest
    void duplicatesAreDroppedAndATimerWaitsForTheOthers() {
        Bundle bundle = Bundle.of("import", queue.name()).group("g");
        queue.push("earlier", "transactionId", "b");
        try (ConfigurableApplicationContext context = application.start()) {
            LockstepTemplate lockstep = context.getBean(LockstepTemplate.class);
            context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                lockstep.pushAll(queue.name(), List.of("a1", "b1", "c1", "a2", "c2", "d1"),
                    (push, row) -> push.transactionId(row.substring(0, 1)).bundle("import"));
                lockstep.timer(Timer.schedule(next.name(), "report", Duration.ofHours(1), "report", 1).after(bundle));
            });
            Quiet.await(queue.name());

            assertEquals(3, context.getBean(LockstepClient.class).progress(bundle).open());
            assertEquals(0, next.total());
            assertEquals(List.of("earlier", "a1", "c1", "d1"), queue.drain("g"));
            assertEquals("done", await().until(next::pop, some -> !some.isEmpty()).get(0).at("/headers/lockstep-outcome").asText());
        }
    }
}
