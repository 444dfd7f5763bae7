package dev.lockstep.worker;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.step.Push;
import dev.lockstep.testing.Http;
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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** A busy handler in regular mode on a work queue. It has one slot. */
@ArquillianTest
class RegularLeaseAheadIT {
    private static final int MESSAGES = 120;
    private static final String OPEN = " from lockstep.open_message o join lockstep.partition p on p.id = o.partition_id"
        + " join lockstep.queue q on q.id = p.queue_id where o.lease_id is not null and q.name = ?";

    private final TestDatabase database = TestDatabase.ofTestServer();
    private final List<String> calls = new CopyOnWriteArrayList<>();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private static TestQueue filled(Object... options) {
        TestQueue queue = new TestQueue("ordered", false);
        queue.configure(options);
        queue.pushAll(IntStream.range(0, MESSAGES).boxed().toList());
        return queue;
    }

    private HandlerRegistration start(TestQueue queue, int maxInFlight, MessageHandler<Message> handler) {
        return HandlerRegistration.start(RegularLeaseAheadIT.class,
            Map.of("queue", queue.name(), "mode", Mode.REGULAR, "maxInFlight", maxInFlight), (message, context) -> {
                calls.add(message.payload() + "/" + context.attempt());
                return handler.onMessage(message, context);
            });
    }

    private long leased(TestQueue queue) {
        return database.number("select count(*)" + OPEN, queue.name());
    }

    private long mostLeased(TestQueue queue, int maxInFlight) {
        List<Long> seen = new CopyOnWriteArrayList<>();
        HandlerRegistration handler = start(queue, maxInFlight, (message, context) -> {
            seen.add(leased(queue));
            return HandlerResult.completed();
        });
        try (handler) {
            await().until(() -> queue.depth("__QUEUE_MODE__") == 0);
        }
        assertEquals(IntStream.range(0, MESSAGES).mapToObj(i -> i + "/1").sorted().toList(), calls.stream().sorted().toList());
        return seen.stream().max(Long::compare).orElseThrow();
    }

    @Test
    void leasesAheadByDefault() {
        assertTrue(mostLeased(filled(), 0) > 1);
    }

    @Test
    void holdsNoMoreThanAMaxInFlightThatIsSet() {
        assertEquals(1, mostLeased(filled(), 1));
    }

    @Test
    void leasesNothingAheadWhereDeliveriesAreCounted() {
        assertEquals(1, mostLeased(filled("maxDeliveries", 3), 0));
    }

    @Test
    void leasesBatchesUpToAHigherMaxInFlight() {
        assertEquals(2, mostLeased(filled(), 2));
    }

    @Test
    void leasesNoBatchesWhereDeliveriesAreCounted() {
        assertEquals(1, mostLeased(filled("maxDeliveries", 3), 10));
    }

    @Test
    void aPauseStopsTheBatchBehindASlowJob() {
        TestQueue queue = filled();
        AtomicInteger callsAtPause = new AtomicInteger();
        AtomicReference<String> pause = new AtomicReference<>();
        HandlerRegistration handler = start(queue, 10, (message, context) -> {
            if (leased(queue) > 1 && callsAtPause.compareAndSet(0, calls.size())) {
                pause.set(Http.ofTestServer().post("/api/v1/pauses", Map.of("queue", queue.name())).json().get("id").asText());
                database.execute("select pg_sleep(0.3)");
            }
            return HandlerResult.completed();
        });
        try (handler) {
            await().until(() -> pause.get() != null && leased(queue) == 0);
            assertEquals(callsAtPause.get(), calls.size());
        } finally {
            Http.ofTestServer().delete("/api/v1/pauses/" + pause.get());
        }
    }

    @Test
    void aStopSettlesWhatWasHandledAndGivesTheRestBack() {
        TestQueue queue = filled();
        TestQueue next = new TestQueue();
        AtomicBoolean isAhead = new AtomicBoolean();
        HandlerRegistration handler = start(queue, 0, (message, context) -> {
            if (leased(queue) > 2) {
                isAhead.set(true);
                await().dontCatchUncaughtExceptions().pollInSameThread().until(context::isStopRequested);
            }
            context.push(Push.to(next.name(), message.offset()));
            return HandlerResult.completed();
        });
        try (handler) {
            await().untilTrue(isAhead);
        }

        assertEquals(calls.size(), next.total());
        assertEquals(List.of(1), queue.pop("consumerGroup", "__QUEUE_MODE__", "batch", MESSAGES).stream()
            .map(one -> one.get("deliveryAttempt").asInt()).distinct().toList());
        assertEquals(MESSAGES - calls.size(), leased(queue));
    }

    @Test
    void aSlotHandlesOneMoreMessageWhileItsSettlementWaits() {
        await().dontCatchUncaughtExceptions().pollInSameThread().atMost(Duration.ofMinutes(2)).until(this::goesOnBesideABlockedSettlement);
    }

    /** False if no message was waiting for the slot: a slow handler leases nothing ahead, and gives back what has waited for long. */
    private boolean goesOnBesideABlockedSettlement() {
        calls.clear();
        boolean wentOn;
        TestQueue queue = filled();
        TestQueue next = new TestQueue();
        next.push("first");
        AtomicBoolean hasPushed = new AtomicBoolean();
        try (SqlSession rival = SqlSession.open().run(
                "select from lockstep.partition where queue_id = (select id from lockstep.queue where name = ?) for update", next.name())) {
            List<Integer> callsAtPush = new CopyOnWriteArrayList<>();
            HandlerRegistration handler = start(queue, 0, (message, context) -> {
                // beside this message and one that is being settled
                if (leased(queue) > 2 && !hasPushed.getAndSet(true)) {
                    callsAtPush.add(calls.size());
                    context.push(Push.to(next.name(), "blocked"));
                }
                return HandlerResult.completed();
            });
            try (handler) {
                await().until(() -> callsAtPush.isEmpty() ? queue.depth("__QUEUE_MODE__") == 0
                    : calls.size() > callsAtPush.get(0) || leased(queue) == 1);
                wentOn = !callsAtPush.isEmpty() && calls.size() > callsAtPush.get(0);
                if (wentOn) {
                    await().until(() -> leased(queue) == 2);
                    assertEquals(callsAtPush.get(0) + 1, calls.size());
                }
                rival.rollback();
                await().until(() -> queue.depth("__QUEUE_MODE__") == 0);
            }
        }
        assertEquals(List.of(MESSAGES, hasPushed.get() ? 2 : 1), List.of(calls.size(), (int) next.total()));
        return wentOn;
    }
}
