package dev.lockstep.intake;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.step.Push;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.HandlerRegistration;
import dev.lockstep.worker.spi.HandlerResult;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Handlers that send to a crowded work queue. */
@ArquillianTest
class HandlerDetourIT extends AbstractDetourIT {
    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void theDuplicatesOfAHandlerAreSkipped() throws Exception {
        TestQueue queue = crowded("ordered", false);
        TestQueue source = new TestQueue();
        source.pushAll(List.of("a", "b", "a", "c"));
        long before = detours();

        HandlerRegistration handler = HandlerRegistration.start(getClass(), Map.of("queue", source.name()), (message, context) -> {
            context.push(Push.to(queue.name(), message.as(String.class)).transactionId(message.as(String.class)));
            return HandlerResult.completed();
        });
        try (handler) {
            await().until(() -> source.depth("__QUEUE_MODE__") == 0 && inIntake(queue) == 0);
        }

        assertEquals(4, detours() - before);
        assertEquals(List.of("a", "b", "c"), waiting(queue));
    }

    /** The ack, the archive's copy and the detours are one query, unless a queue's options have to be read between them. */
    @Test
    void jobsOfAWorkQueueSendToSeveralQueuesInTheirFirstAttempt() throws Exception {
        List<TestQueue> queues = List.of(crowded("ordered", false), crowded("ordered", false));
        TestQueue source = new TestQueue("ordered", false);
        source.pushAll(List.of(1, 1, 1, 2, 3));
        long before = detours();

        HandlerRegistration handler = HandlerRegistration.start(getClass(), Map.of("queue", source.name()), (message, context) -> {
            for (int i = 0; i < message.as(Integer.class); i++) {
                queues.forEach(queue -> context.push(Push.to(queue.name(), context.attempt()).header("from", "job")));
            }
            return message.offset() % 2 == 0 ? HandlerResult.archived() : HandlerResult.completed();
        });
        try (handler) {
            await().until(() -> source.depth("__QUEUE_MODE__") == 0 && queues.stream().allMatch(queue -> inIntake(queue) == 0));
        }

        queues.forEach(queue -> assertEquals(Collections.nCopies(8, "1"), waiting(queue)));
        assertEquals(16, detours() - before);
        assertEquals(3, database.number("select count(*) from lockstep.message_archive where queue_name = ?", source.name()));
    }

    @Test
    void aHandlerGoesOnButHasNotSucceededUntilItsMessagesAreInTheQueue() throws Exception {
        TestQueue queue = crowded("ordered", false);
        TestQueue source = new TestQueue();
        source.pushAll(List.of("a", "b", "c"));
        try (SqlSession rival = lockPartition(queue)) {
            HandlerRegistration handler = HandlerRegistration.start(getClass(), Map.of("queue", source.name()), (message, context) -> {
                context.push(Push.to(queue.name(), message.as(String.class)));
                return HandlerResult.completed();
            });
            try (handler) {
                await().until(() -> inIntake(queue) == 2);
                assertEquals(0, succeeded(source));
                rival.rollback();
                await().until(() -> succeeded(source) == 3);
                assertEquals(List.of("a", "b", "c"), waiting(queue));
            }
        }
    }

    @Test
    void aHandlerDoesNotOvertakeItsMessagesWhenDetoursEnd() throws Exception {
        TestQueue queue = crowded("ordered", false);
        TestQueue source = new TestQueue();
        source.push("a");
        HandlerRegistration handler = HandlerRegistration.start(getClass(), Map.of("queue", source.name()), (message, context) -> {
            if (message.as(String.class).equals("c")) {
                queue.configure("maxBacklog", 1000);
            }
            context.push(Push.to(queue.name(), message.as(String.class)));
            return HandlerResult.completed();
        });
        try (handler; SqlSession stopped = SqlSession.open().stopMovers()) {
            await().until(() -> succeeded(source) == 1);
            source.pushAll(List.of("b", "c", "d"));
            await().until(() -> succeeded(source) == 4);
            stopped.rollback();
        }
        assertEquals(List.of("a", "b", "c", "d"), waiting(queue));
    }

    @Test
    void aHandlerThatIsAloneAgainLeavesTheDetourAndKeepsItsOrder() throws Exception {
        TestQueue queue = crowded("ordered", false);
        TestQueue source = new TestQueue();
        // slow appends keep the mover busy, as a fast handler does
        database.execute("""
            create function public.slow_move() returns trigger language plpgsql as 'begin perform pg_sleep(0.2); return null; end';
            create trigger slow_move after delete on lockstep.intake execute function public.slow_move()""");
        List<String> jobs = IntStream.range(0, 40).mapToObj(Integer::toString).toList();
        source.pushAll(jobs);
        long before = detours();
        HandlerRegistration handler = HandlerRegistration.start(getClass(), Map.of("queue", source.name()), (message, context) -> {
            if (message.as(String.class).equals("3")) {
                calm(queue);
            }
            context.push(Push.to(queue.name(), message.as(String.class)));
            return HandlerResult.completed();
        });
        try (handler) {
            await().until(() -> succeeded(source) == jobs.size());
        } finally {
            database.execute("drop function public.slow_move cascade");
        }
        long taken = detours() - before;
        assertTrue(taken >= 3 && taken <= 10, taken + " detours");
        assertEquals(jobs, waiting(queue));
    }

    private static long succeeded(TestQueue source) {
        return Broker.ofTestServer().http().get("/api/v1/workers").json().findParents("queue").stream()
            .filter(handler -> handler.get("queue").asText().equals(source.name())).findFirst().orElseThrow().get("handled").asLong();
    }
}
