package dev.lockstep.worker;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.step.Ack;
import dev.lockstep.step.Position;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.HandlerRegistration;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.Mode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Short jobs of a handler in regular mode, on an ordered partition. Its first jobs only show it that they are short. */
@ArquillianTest
class ShortHandlersIT {
    private static final int JOBS = 400;
    private static final String CURSOR = " from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id"
        + " join lockstep.queue q on q.id = p.queue_id where q.name = ?";

    private final TestDatabase database = TestDatabase.ofTestServer();
    private final List<String> calls = new CopyOnWriteArrayList<>();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private static TestQueue filled(Object... options) {
        TestQueue queue = new TestQueue(options);
        queue.pushAll(IntStream.range(0, JOBS).boxed().toList());
        return queue;
    }

    private HandlerRegistration start(TestQueue queue, int messagesPerAck, MessageHandler<Message> handler) {
        return start(queue, messagesPerAck, 0, handler);
    }

    private HandlerRegistration start(TestQueue queue, int messagesPerAck, int maxInFlight, MessageHandler<Message> handler) {
        calls.clear();
        Map<String, ?> options =
            Map.of("queue", queue.name(), "mode", Mode.REGULAR, "messagesPerAck", messagesPerAck, "maxInFlight", maxInFlight);
        return HandlerRegistration.start(ShortHandlersIT.class, options, (message, context) -> {
            calls.add(message.payload() + "@" + context.attempt());
            return handler.onMessage(message, context);
        });
    }

    private void assertEachOnceInOrder(TestQueue queue) {
        await().until(() -> queue.depth(Ack.QUEUE_MODE) == 0);
        assertEquals(IntStream.range(0, JOBS).mapToObj(job -> job + "@1").toList(), calls);
    }

    /** How often the cursor was written for all jobs. One job by itself takes a lease and an ack. */
    private long writes(TestQueue queue, int messagesPerAck, int maxInFlight, long jobMillis) {
        HandlerRegistration handler = start(queue, messagesPerAck, maxInFlight, (message, context) -> work(jobMillis));
        try (handler) {
            assertEachOnceInOrder(queue);
        }
        return database.number("select c.changes" + CURSOR, queue.name());
    }

    private static HandlerResult work(long millis) {
        for (long start = System.nanoTime(); System.nanoTime() - start < TimeUnit.MILLISECONDS.toNanos(millis);) {
            Thread.onSpinWait();
        }
        return HandlerResult.completed();
    }

    @Test
    void shortJobsShareLeasesButNoAcks() {
        long writes = writes(filled(), 1, 0, 0);
        assertTrue(writes >= JOBS && writes < 2 * JOBS - 1, writes + " writes");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100})
    void withMessagesPerAckTheyShareBoth(int maxInFlight) {
        assertTrue(writes(filled(), 100, maxInFlight, 0) < JOBS);
    }

    @Test
    void longJobsShareNeither() {
        assertTrue(writes(filled(), 1, 0, 5) >= 2 * JOBS - 1);
    }

    @Test
    void norDoJobsWhoseDeliveriesAreCounted() {
        assertTrue(writes(filled("maxDeliveries", 3), 100, 0, 0) >= 2 * JOBS - 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100})
    void stepsAndFailuresKeepTheirPlaceAndCostNoOtherAttempt(int messagesPerAck) {
        TestQueue queue = filled("retryLimit", 1);
        TestQueue next = new TestQueue();
        HandlerRegistration handler = start(queue, messagesPerAck, (message, context) -> {
            if (message.offset() % 50 == 10) {
                context.push(Push.to(next.name(), message.offset()));
            }
            return message.offset() % 50 == 20 && context.attempt() == 1 ? HandlerResult.retry(Duration.ZERO)
                : message.offset() % 50 == 30 ? HandlerResult.deadLetter("invalid") : HandlerResult.completed();
        });
        try (handler) {
            await().until(() -> queue.depth(Ack.QUEUE_MODE) == 0);
        }

        assertEquals(IntStream.range(0, JOBS).boxed()
            .flatMap(job -> IntStream.rangeClosed(1, job % 50 == 20 ? 2 : 1).mapToObj(attempt -> job + "@" + attempt)).toList(), calls);
        assertEquals(List.of(JOBS / 50, JOBS / 50), List.of((int) next.total(), queue.deadLetters().size()));
    }

    @Test
    void aStepThatMovesTheGroupEndsTheRun() {
        TestQueue queue = filled();
        HandlerRegistration handler = start(queue, 1, (message, context) -> {
            if (message.offset() % 50 == 20) {
                context.add(new Step().position(Position.at(queue.name(), Ack.QUEUE_MODE, "Default", message.offset() + 30)));
            }
            return HandlerResult.completed();
        });
        try (handler) {
            await().until(() -> queue.depth(Ack.QUEUE_MODE) == 0);
        }

        assertEquals(IntStream.range(0, JOBS).filter(job -> job % 50 <= 20).mapToObj(job -> job + "@1").toList(), calls);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100})
    void theJobsBehindALongOneAreReleased(int messagesPerAck) {
        TestQueue queue = filled();
        CompletableFuture<HandlerResult> gate = new CompletableFuture<>();
        HandlerRegistration handler =
            start(queue, messagesPerAck, (message, context) -> message.offset() == 200 ? gate.join() : HandlerResult.completed());
        try (handler) {
            try {
                await().until(() -> database.number("select count(*)" + CURSOR + " and c.committed = 199 and c.lease_end = 200",
                    queue.name()) == 1);
            } finally {
                gate.complete(HandlerResult.completed());
            }
            assertEachOnceInOrder(queue);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100})
    void aStopRepeatsNothing(int messagesPerAck) {
        TestQueue queue = filled();
        HandlerRegistration handler = start(queue, messagesPerAck, (message, context) -> {
            if (message.offset() == 200) {
                await().dontCatchUncaughtExceptions().pollInSameThread().until(context::isStopRequested);
            }
            return HandlerResult.completed();
        });
        try (handler) {
            await().until(() -> calls.size() == 201);
        }

        assertEquals(List.of("201@1"), queue.pop("consumerGroup", Ack.QUEUE_MODE, "batch", 1).stream()
            .map(one -> one.get("data") + "@" + one.get("deliveryAttempt")).toList());
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "1, 100", "5, 0"})
    void aSlotLeavesAtMostMessagesPerAckUnconfirmed(int messagesPerAck, int maxInFlight) {
        TestQueue queue = filled();
        HandlerRegistration handler = start(queue, messagesPerAck, maxInFlight, (message, context) -> work(message.offset() < 100 ? 0 : 1));
        try (handler) {
            await().pollInterval(Duration.ofMillis(1)).until(() -> calls.size() > 100);
            try (SqlSession rival = SqlSession.open().run("select" + CURSOR + " for update of c", queue.name())) {
                long confirmed = database.number("select c.committed + 1" + CURSOR, queue.name());
                await().during(Duration.ofMillis(300)).until(() -> calls.size() <= confirmed + messagesPerAck);
                rival.rollback();
            }
            assertEachOnceInOrder(queue);
        }
    }
}
