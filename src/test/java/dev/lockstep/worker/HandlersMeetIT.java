package dev.lockstep.worker;

import static dev.lockstep.testing.TestQueue.payloads;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.internal.JmsQueues;
import dev.lockstep.step.Push;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Quiet;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerRegistration;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.Subscribe;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Handlers on a work queue, where ids repeat or an operator steps in. */
@ArquillianTest
class HandlersMeetIT {
    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private static HandlerRegistration start(TestQueue queue, Map<String, Object> more, MessageHandler<Message> handler) {
        Map<String, Object> options = new HashMap<>(Map.of("queue", queue.name(), "group", "g", "subscription", Subscribe.ALL));
        options.putAll(more);
        return HandlerRegistration.start(HandlersMeetIT.class, options, handler);
    }

    @Test
    void theFailureOfAJobLeavesAnotherWithItsTransactionIdAlone() {
        TestQueue queue = new TestQueue("ordered", false, "dedupWindowSeconds", 0);
        TestQueue done = new TestQueue();
        CountDownLatch mayFinish = new CountDownLatch(1);
        // after the first job the handler leases several at once
        List.of("first", "good", "bad").forEach(job -> queue.push(job, "transactionId", "same"));
        try (HandlerRegistration running = start(queue, Map.of("concurrency", 4), (message, context) -> {
            String job = message.as(String.class);
            if (job.equals("bad")) {
                return HandlerResult.deadLetter("bad");
            }
            context.push(Push.to(done.name(), job));
            return mayFinish.await(1, TimeUnit.MINUTES) ? HandlerResult.completed() : HandlerResult.deadLetter("waited in vain");
        })) {
            Awaitility.await().atMost(1, TimeUnit.MINUTES).until(() -> !queue.deadLetters().isEmpty());
            mayFinish.countDown();
            Awaitility.await().atMost(1, TimeUnit.MINUTES).until(() -> queue.depth("g") == 0);
        }
        assertEquals(List.of("bad"), payloads(queue.deadLetters()));
        Quiet.await(done.name());
        assertEquals(List.of("first", "good"), done.drain("g").stream().sorted().toList());
    }

    @Test
    void aFilterHoldsAfterASeekWhileTheHandlerRuns() throws InterruptedException {
        TestQueue queue = new TestQueue("ordered", false);
        TestQueue done = new TestQueue();
        CountDownLatch runs = new CountDownLatch(1);
        CountDownLatch mayFinish = new CountDownLatch(1);
        queue.pushAll(List.of("other", "mine"));
        try (HandlerRegistration running = start(queue, Map.of("concurrency", 1, "where", "data = 'mine'"), (message, context) -> {
            runs.countDown();
            context.push(Push.to(done.name(), message.as(String.class)));
            return mayFinish.await(1, TimeUnit.MINUTES) ? HandlerResult.completed() : HandlerResult.deadLetter("waited in vain");
        })) {
            assertTrue(runs.await(1, TimeUnit.MINUTES));
            queue.seekToStart("g");
            mayFinish.countDown();
            Awaitility.await().atMost(1, TimeUnit.MINUTES).until(() -> done.total() > 0 && queue.depth("g") == 0);
        }
        Quiet.await(done.name());
        assertEquals(List.of("mine"), done.drain("g"));
    }

    private static final class Bean implements MessageHandler<Message>, JmsQueues.Bean {
        @Override
        public HandlerResult onMessage(Message message, HandlerContext context) {
            return HandlerResult.completed();
        }
    }

    @Test
    void aBeanCreatesItsDeletedQueueAsAJmsQueue() {
        assertCreatesItAgain(new Bean());
        assertCreatesItAgain(new HandlerRegistration.Selecting(any -> true, new Bean()));
    }

    private static void assertCreatesItAgain(MessageHandler<Message> bean) {
        TestQueue queue = new TestQueue("ordered", false);
        try (HandlerRegistration running = start(queue, Map.of("group", ""), bean)) {
            assertEquals(200,
                Broker.ofTestServer().http().send("DELETE", "/api/v1/resources/queues/" + queue.name(), null, Map.of()).status());

            Awaitility.await().atMost(1, TimeUnit.MINUTES).untilAsserted(() -> assertEquals(List.of("9 f"),
                TestDatabase.ofTestServer().texts("select concat(retry_limit, ' ', ordered) from lockstep.queue where name = ?",
                    queue.name())));
        }
    }

    @Test
    void aHandlerWhoseFilterWasRemovedWaitsUntilTheGroupHasNoneEither() {
        TestQueue queue = new TestQueue();
        queue.pop("consumerGroup", "g", "subscriptionMode", "all", "where", "data = 'mine'");
        queue.push("mine");
        AtomicBoolean isRemoved = new AtomicBoolean();
        List<String> calls = new CopyOnWriteArrayList<>();
        try (HandlerRegistration running = start(queue, Map.of(), (message, context) -> {
            calls.add(message.as(String.class) + " " + isRemoved.get());
            return HandlerResult.completed();
        })) {
            Awaitility.await().during(1, TimeUnit.SECONDS).until(calls::isEmpty);
            isRemoved.set(true);
            Broker.ofTestServer().http().post("/api/v1/consumer-groups/g/subscription", Map.of("queue", queue.name(), "where", ""));
            queue.push("other");
            Awaitility.await().atMost(1, TimeUnit.MINUTES).untilAsserted(() -> assertEquals(List.of("mine true", "other true"), calls));
        }
    }
}
