package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.lockstep.claim.MessageMemory;
import dev.lockstep.hold.HandlerQueue;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.platform.json.HandlerMemory;
import dev.lockstep.platform.json.HandlerMemory.Refused;
import dev.lockstep.platform.json.HandlerMemory.Reserved;
import dev.lockstep.platform.json.RunMemory;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.HandlerRegistration;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.ListAdapter;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.Mode;
import jakarta.inject.Inject;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Handlers get a large message only with memory for it. The tests reserve the rest of the budget, so their messages can be modest. */
@ArquillianTest
class HandlerMemoryIT {
    private static final String LARGE = "x".repeat((int) MessageMemory.LARGE);
    private static final String MEDIUM = "x".repeat(250_000);
    /** The bytes of the messages that handlers may hold: a quarter of the heap, at four times their size. */
    private static final long BUDGET = Runtime.getRuntime().maxMemory() / 16;

    @Inject
    private HandlerQueue.Factory queues;
    private final List<HandlerRegistration> handlers = new ArrayList<>();
    private final List<Reserved> reserved = new ArrayList<>();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> gate = new CompletableFuture<>();

    /** The ways in which a handler claims. */
    private enum Way {
        LOCK(true, Map.of()),
        FILTER(true, Map.of("group", "g", "where", "data != 'other'")),
        LIST(true, Map.of("messagesPerTransaction", 10)),
        LIMITED(true, Map.of(), "maxLeased", 5),
        REGULAR(true, Map.of("mode", Mode.REGULAR)),
        BATCH(true, Map.of("mode", Mode.REGULAR, "maxInFlight", 10)),
        ORDERED_SELECTOR(true, Map.of()),
        JOB(false, Map.of()),
        REGULAR_JOB(false, Map.of("mode", Mode.REGULAR)),
        ENCRYPTED_JOB(false, Map.of(), "encryptionEnabled", true),
        SELECTOR(false, Map.of());

        private final Map<String, ?> ofHandler;
        private final Object[] ofQueue;

        Way(boolean isOrdered, Map<String, ?> ofHandler, Object... ofQueue) {
            this.ofHandler = ofHandler;
            this.ofQueue = Stream.concat(Stream.of("ordered", isOrdered), Stream.of(ofQueue)).toArray();
        }
    }

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @AfterEach
    void leavesNoMemoryReserved() {
        gate.complete(true);
        handlers.forEach(HandlerRegistration::close);
        releaseReserved();
        reserve(2 * BUDGET);
        releaseReserved();
        await().until(() -> RunMemory.OF_NODE.taken() == 0);
    }

    @Test
    void inEveryClaimALargeMessageWaitsForMemoryWithoutAnAttempt() {
        reserve(BUDGET);
        Map<Way, TestQueue> all = new HashMap<>();
        for (Way way : Way.values()) {
            TestQueue queue = new TestQueue(way.ofQueue);
            all.put(way, queue);
            queue.pushAll(List.of("first", "second", LARGE, LARGE, "last"));
            start(queue, way, (message, context) -> {
                calls.add(way + " " + message.offset() + "@" + context.attempt());
                return HandlerResult.completed();
            });
        }

        await().until(() -> calls.size() >= 2 * all.size());
        await().during(Duration.ofSeconds(1)).failFast(() -> assertCalls("0@1", "1@1")).until(() -> true);

        releaseReserved();
        await().untilAsserted(() -> assertCalls("0@1", "1@1", "2@1", "3@1", "4@1"));
    }

    private void assertCalls(String... expected) {
        for (Way way : Way.values()) {
            assertEquals(Stream.of(expected).map(call -> way + " " + call).toList(),
                calls.stream().filter(call -> call.startsWith(way + " ")).toList());
        }
    }

    @Test
    void theGroupsOfATopicHoldOnlyAsManyMessagesAsFit() {
        reserve(BUDGET - 2 * MessageMemory.LARGE);
        AtomicInteger running = new AtomicInteger();
        TestQueue topic = startSixGroups((message, context) -> {
            running.incrementAndGet();
            gate.join();
            calls.add("attempt " + context.attempt());
            return HandlerResult.completed();
        });
        topic.pushAll(List.of(LARGE, LARGE, LARGE, LARGE));

        await().until(() -> running.get() >= 2);
        await().during(Duration.ofSeconds(1)).failFast(() -> assertEquals(2, running.get())).until(() -> true);

        gate.complete(true);
        await().until(() -> calls.size() == 24);
        assertEquals(List.of("attempt 1"), calls.stream().distinct().toList());
    }

    @Test
    void largeMessagesThatFitRunTogether() {
        AtomicInteger running = new AtomicInteger();
        startSixGroups((message, context) -> {
            running.incrementAndGet();
            gate.join();
            return HandlerResult.completed();
        }).pushAll(List.of(LARGE, LARGE, LARGE, LARGE));

        await().until(() -> running.get() == 24);
    }

    @Test
    void aMessageThatHasFailedKeepsNeitherItsMemoryNorItsPayload() {
        List<Reference<String>> payloads = new CopyOnWriteArrayList<>();
        for (Way way : Way.values()) {
            TestQueue queue = new TestQueue(way.ofQueue);
            queue.push(LARGE);
            start(queue, way, (message, context) -> {
                payloads.add(new WeakReference<>(message.payload()));
                return context.attempt() == 1 ? HandlerResult.retry(Duration.ofMillis(1)) : HandlerResult.deadLetter("twice");
            });
        }

        await().until(() -> payloads.size() == 2 * Way.values().length);
        reserve(2 * BUDGET);
        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            System.gc();
            assertEquals(0, payloads.stream().filter(payload -> !payload.refersTo(null)).count());
        });
    }

    @Test
    void aLargeJobIsLeasedAloneAndNeverPrefetched() {
        TestQueue queue = new TestQueue("ordered", false);
        HandlerQueue consumer = queues.of(queue.name(), "g", true, 10, 600, null);
        queue.pushAll(List.of("first", "second", LARGE, "last"));
        long partition = await().pollInSameThread().until(consumer::nextPartition, Optional::isPresent).orElseThrow();

        assertEquals(List.of(0L, 1L), offsets(consumer.prefetch(partition, 10).messages()));
        assertEquals(List.of(), offsets(consumer.prefetch(partition, 10).messages()));
        List<HeldMessage> large = consumer.lease(partition, 10).messages();
        try {
            assertEquals(List.of(2L), offsets(large));
            assertInstanceOf(Refused.class, HandlerMemory.OF_NODE.reserve(this, 0, BUDGET));
        } finally {
            large.forEach(HeldMessage::releaseMemory);
        }
        assertEquals(List.of(3L), offsets(consumer.prefetch(partition, 10).messages()));
    }

    /** A handler whose jobs were short asks for long runs, and keeps them all if it hangs. */
    @Test
    void runsThatDoNotFitShrinkToOneMessage() {
        int runsThatFit = (int) (Runtime.getRuntime().maxMemory() / 32 / (20 * (MEDIUM.length() + 1000)));
        TestQueue queue = new TestQueue();
        HandlerQueue consumer = queues.of(queue.name(), "g", true, 750, 600, null);
        for (int i = 0; i < runsThatFit + 3; i++) {
            queue.pushAll(Collections.nCopies(20, MEDIUM), "partition", "p" + i);
        }
        queue.pushAll(Collections.nCopies(20, "small"), "partition", "small");
        Map<String, List<HeldMessage>> runs = new LinkedHashMap<>();
        try {
            for (int i = 0; i < runsThatFit + 2; i++) {
                runs.put("p" + i, leaseRun(queue, consumer, "p" + i));
            }
            assertEquals(Stream.concat(Collections.nCopies(runsThatFit, 20).stream(), Stream.of(1, 1)).toList(),
                runs.values().stream().map(List::size).toList());
            assertEquals(20, leaseRun(queue, consumer, "small").size());

            runs.get("p0").forEach(HeldMessage::releaseMemory);
            runs.put("last", leaseRun(queue, consumer, "p" + (runsThatFit + 2)));
            assertEquals(20, runs.get("last").size());
        } finally {
            runs.values().forEach(run -> run.forEach(HeldMessage::releaseMemory));
        }
    }

    @Test
    void aWorkQueueHandsOutOneJobIfSeveralDoNotFit() {
        TestQueue queue = new TestQueue("ordered", false);
        HandlerQueue consumer = queues.of(queue.name(), "g", true, 750, 600, null);
        queue.pushAll(Collections.nCopies(5, MEDIUM));
        long all = Runtime.getRuntime().maxMemory() / 32;
        await().until(() -> RunMemory.OF_NODE.take(all));
        try {
            assertEquals(List.of(0L), offsets(leaseRun(queue, consumer, "Default")));
        } finally {
            RunMemory.OF_NODE.give(all);
        }

        List<HeldMessage> run = leaseRun(queue, consumer, "Default");
        try {
            assertEquals(List.of(1L, 2L, 3L, 4L), offsets(run));
            run.subList(0, 3).forEach(HeldMessage::releaseMemory);
            run.getFirst().releaseMemory();
            assertEquals(4, RunMemory.OF_NODE.taken() / MEDIUM.length());
        } finally {
            run.forEach(HeldMessage::releaseMemory);
        }
    }

    /** Lists are split, and the rest of a run is released. Afterwards no memory is reserved. */
    @Test
    void runsWithFailuresReleaseTheirMemory() {
        for (Way way : Way.values()) {
            TestQueue queue = new TestQueue(way.ofQueue);
            queue.pushAll(Collections.nCopies(12, "x".repeat(100_000)));
            start(queue, way, (message, context) -> {
                if (message.offset() % 5 == 2 && context.attempt() == 1) {
                    return HandlerResult.retry(Duration.ofMillis(1));
                }
                calls.add(way + " " + message.offset());
                return HandlerResult.completed();
            });
        }

        await().until(() -> calls.stream().distinct().count() == 12L * Way.values().length);
        await().until(() -> RunMemory.OF_NODE.taken() == 0);
    }

    private static List<HeldMessage> leaseRun(TestQueue queue, HandlerQueue consumer, String partition) {
        consumer.open();
        return consumer.lease(TestDatabase.ofTestServer().number(
            "select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ? and p.name = ?",
            queue.name(), partition), 750).messages();
    }

    private static List<Long> offsets(List<HeldMessage> messages) {
        return messages.stream().map(held -> held.message().offset()).toList();
    }

    private TestQueue startSixGroups(MessageHandler<Message> handler) {
        TestQueue topic = new TestQueue("ordered", false);
        for (int i = 0; i < 6; i++) {
            handlers.add(HandlerRegistration.start(HandlerMemoryIT.class,
                Map.of("queue", topic.name(), "group", "g" + i, "concurrency", 4), handler));
        }
        return topic;
    }

    private void start(TestQueue queue, Way way, MessageHandler<Message> handler) {
        Map<String, Object> options = new HashMap<>(way.ofHandler);
        options.put("queue", queue.name());
        handlers.add(HandlerRegistration.start(HandlerMemoryIT.class, options, switch (way) {
            case SELECTOR, ORDERED_SELECTOR -> new HandlerRegistration.Selecting(head -> true, handler);
            case LIST -> new ListAdapter((messages, context) -> {
                for (Message message : messages) {
                    HandlerResult result = handler.onMessage(message, context);
                    if (result.kind() != HandlerResult.Kind.COMPLETED) {
                        return result;
                    }
                }
                return HandlerResult.completed();
            });
            default -> handler;
        }));
    }

    /** More than the budget is granted only once handlers hold nothing. */
    private void reserve(long bytes) {
        reserved.add((Reserved) await().pollInSameThread()
            .until(() -> HandlerMemory.OF_NODE.reserve(this, 0, bytes), Reserved.class::isInstance));
    }

    private void releaseReserved() {
        reserved.forEach(HandlerMemory.OF_NODE::release);
        reserved.clear();
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(45));
    }
}
