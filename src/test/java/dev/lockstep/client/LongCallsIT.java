package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.Gateway.Answer;
import dev.lockstep.client.RemoteLockstep.Consuming;
import dev.lockstep.step.Step;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** The leases and the timeouts of calls that take long. */
@ArquillianTest
@RunAsClient
class LongCallsIT extends ConsumerFixture {
    private final CompletableFuture<Void> mayReturn = new CompletableFuture<>();
    private final AtomicBoolean wasAskedToStop = new AtomicBoolean();

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private StepHandler waiting() {
        return (message, delivery) -> {
            calls.incrementAndGet();
            mayReturn.join();
            wasAskedToStop.compareAndSet(false, delivery.isStopRequested());
            return null;
        };
    }

    /** Each job has a lease of its own, as when they arrive one by one. {@code -Djobs=1000} runs the most that a consumer allows. */
    @Test
    void manyJobsKeepTheirLeasesWhenRenewalsAreSlowAndOneGetsNoAnswer() throws IOException {
        int jobs = Integer.getInteger("jobs", 160);
        queue.configure("ordered", false);
        queue.pushAll(Collections.nCopies(jobs, 1));
        Map<String, Integer> renewals = new ConcurrentHashMap<>();
        AtomicBoolean hasSwallowedOne = new AtomicBoolean();
        UnaryOperator<String> slowRenewals = path -> {
            if (path.endsWith("/extend")) {
                if (!hasSwallowedOne.getAndSet(true)) {
                    mayReturn.join();
                }
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
                renewals.merge(path, 1, Integer::sum);
            }
            return path.replaceFirst("batch=\\d+", "batch=1");
        };
        try (Gateway gateway = new Gateway(step -> null, UnaryOperator.identity(), slowRenewals);
             Consuming consumer = gateway.client(Duration.ofSeconds(30))
                 .consume(subscription.concurrency(jobs).leaseSeconds(10), waiting())) {
            try {
                await().atMost(Duration.ofMinutes(3))
                    .failFast("a job runs twice", () -> calls.get() > jobs)
                    .untilAsserted(() -> assertEquals(jobs, renewals.values().stream().filter(count -> count >= 3).count(),
                        () -> calls + " calls, " + renewals.size() + " leases"));
            } finally {
                mayReturn.complete(null);
            }
            await().until(() -> queue.depth("g") == 0);
            assertTrue(consumer.failure().isEmpty());
        }
        assertEquals(jobs, calls.get());
        assertFalse(wasAskedToStop.get());
    }

    @Test
    void aServerThatDoesNotListWhatALeaseCoversStopsNoJob() throws IOException {
        queue.configure("ordered", false);
        queue.pushAll(List.of(1, 2, 3));
        AtomicInteger shortened = new AtomicInteger();
        UnaryOperator<Answer> old = answer -> {
            shortened.addAndGet(answer.body().contains("\"held\"") ? 1 : 0);
            return new Answer(true, answer.status(), answer.body().replace("\"held\"", "\"unknown\""));
        };
        try (Gateway gateway = new Gateway(step -> null, old)) {
            consumers.add(gateway.client(Duration.ZERO).consume(subscription.concurrency(3).leaseSeconds(12), waiting()));
            try {
                await().until(() -> shortened.get() >= 2);
            } finally {
                mayReturn.complete(null);
            }
            await().until(() -> queue.depth("g") == 0);
            consumers.get(0).close();
        }
        assertEquals(3, calls.get());
        assertFalse(wasAskedToStop.get());
    }

    /** The renewals reach the server, so the lease is alive, and would let the step of the unfinished job commit. */
    @Test
    void aJobThatStopsBecauseNoRenewalIsConfirmedIsNotAcked() throws IOException {
        TestQueue next = new TestQueue();
        queue.configure("retryLimit", 5);
        queue.push(1);
        UnaryOperator<Answer> lost = answer -> answer.body().contains("newExpiresAt") ? new Answer(true, 502, "") : answer;
        try (Gateway gateway = new Gateway(step -> null, lost)) {
            consumers.add(gateway.client(Duration.ZERO).consume(subscription.leaseSeconds(2), (message, delivery) -> {
                boolean isFirst = calls.incrementAndGet() == 1;
                await().until(() -> !isFirst || delivery.isStopRequested() && delivery.isLeaseLost());
                return new Step().push(next.name(), isFirst ? "half" : "whole");
            }));
            await().until(() -> queue.depth("g") == 0);
            consumers.get(0).close();
        }
        assertEquals(List.of("whole"), next.drain("g"));
    }

    @Test
    void aHundredCallsThatIgnoreTheirTimeoutPauseTheConsumer() {
        queue.configure("ordered", false, "retryLimit", 0);
        queue.pushAll(Collections.nCopies(99, 1));
        Consuming consumer = client.handlerTimeout(Duration.ofMillis(50)).consume(subscription.concurrency(20), waiting());
        consumers.add(consumer);
        try {
            await().until(() -> queue.depth("g") == 0);
            assertTrue(consumer.failure().isEmpty());
            queue.push(1);
            await().until(() -> consumer.failure().toString().contains("100 calls have timed out"));
            queue.pushAll(Collections.nCopies(60, 1));
            // a pop that was waiting may still fill the slots once
            await().during(Duration.ofSeconds(2)).until(() -> calls.get() <= 120);
        } finally {
            mayReturn.complete(null);
        }
        await().until(() -> queue.depth("g") == 0 && consumer.failure().isEmpty());
    }

    @Test
    void aTimeoutFreesTheConnectionAndDoesNotCountTheWaitForIt() throws SQLException {
        pool.setMaximumPoolSize(1);
        queue.configure("retryLimit", 0);
        Consuming consumer = client.handlerTimeout(Duration.ofSeconds(1)).consume(subscription, pool, (message, transaction) -> {
            execute(transaction, "insert into " + table + " values ('" + message.payload() + "')");
            if (message.payload().equals("2")) {
                mayReturn.join();
            }
            return DONE;
        });
        consumers.add(consumer);
        try {
            try (Connection only = pool.getConnection()) {
                queue.pushAll(List.of(1, 2, 3));
                await().until(() -> consumer.ageOfOldestCall().toMillis() > 1500);
                assertFalse(only.isClosed());
            }
            awaitRows("1", "3");
            assertDead("timed out after 1 s");
        } finally {
            mayReturn.complete(null);
        }
    }

    @Test
    void anObserverHearsOnceOfASlowCall() {
        List<String> stacks = new CopyOnWriteArrayList<>();
        assertEquals(Duration.ofMinutes(5), subscription.observer().slowCallThreshold());
        queue.push(1);
        Consuming consumer = client.consume(subscription.observer(new ConsumerObserver() {
            @Override
            public Duration slowCallThreshold() {
                return Duration.ofMillis(500);
            }

            @Override
            public void onSlowCall(List<ReceivedMessage> messages, Duration age, Throwable stack) {
                stacks.add(age.toMillis() >= 500 ? List.of(stack.getStackTrace()).toString() : "too early");
            }
        }), waiting());
        consumers.add(consumer);
        try {
            await().until(() -> consumer.ageOfOldestCall().toMillis() > 1000 && !stacks.isEmpty());
        } finally {
            mayReturn.complete(null);
        }
        await().until(() -> queue.depth("g") == 0 && consumer.ageOfOldestCall().isZero());
        assertEquals(1, stacks.size());
        assertTrue(stacks.get(0).contains("CompletableFuture.join"), stacks::toString);
    }

    @Test
    void aTimeoutIsMoreThanZero() {
        client.handlerTimeout(Duration.ofMillis(1)).handlerTimeout(Duration.ofDays(400));
        assertThrows(IllegalArgumentException.class, () -> client.handlerTimeout(Duration.ZERO));
    }
}
