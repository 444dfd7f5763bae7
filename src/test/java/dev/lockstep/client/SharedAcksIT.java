package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.Gateway.Answer;
import dev.lockstep.client.internal.sharing.HeldAcks;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The acks of a consumer's slots share calls, without any other visible effect. Jobs are numbered from 0. */
@ArquillianTest
@RunAsClient
class SharedAcksIT {
    private static final int SLOTS = 8;
    private static final String BATCH = "/api/v1/ack/batch";
    private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-";

    private final TestQueue queue = new TestQueue("ordered", false, "retryLimit", 1);
    private final Queue<String> calls = new ConcurrentLinkedQueue<>();
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();
    private final Queue<Answer> responses = new ConcurrentLinkedQueue<>();
    private final CyclicBarrier together = new CyclicBarrier(SLOTS);
    private final HeldAcks held = new HeldAcks(SLOTS);
    private final CompletableFuture<Void> batchesPass = new CompletableFuture<>();
    private LockstepClient client = new LockstepClient(Gateway.SERVER);
    private Subscription subscription = Subscription.to(queue.name(), "g").concurrency(SLOTS).leaseSeconds(300)
        .backoff(Duration.ZERO, Duration.ZERO).batchAcks(false);
    private UnaryOperator<Answer> changeResponse = UnaryOperator.identity();
    private UnaryOperator<String> changePath = UnaryOperator.identity();
    private IntFunction<String> partition = job -> null;
    private int pushed;
    private Gateway gateway;
    private Consumer consumer;

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @AfterEach
    void stop() {
        batchesPass.complete(null);
        held.release();
        together.reset();
        consumer.close();
        gateway.close();
    }

    private void consume(StepHandler handler) throws IOException {
        gateway = new Gateway(step -> null, answer -> {
            responses.add(answer);
            return changeResponse.apply(answer);
        }, path -> {
            requests.add(path);
            return changePath.apply(path);
        });
        consumer = gateway.client(Duration.ZERO).consume(subscription, (message, delivery) -> {
            calls.add(message.payload() + "@" + delivery.attempt());
            return handler.onMessage(message, delivery);
        });
    }

    private Step finishTogether() throws Exception {
        together.await(1, TimeUnit.MINUTES);
        return null;
    }

    private void push(int jobs) {
        Step step = new Step();
        for (int i = 0; i < jobs; i++, pushed++) {
            step.push(Push.to(queue.name(), pushed).partition(partition.apply(pushed)));
        }
        client.apply(step);
    }

    /** The first acks of all slots go in one call. */
    private void pushAndShare(int jobs, boolean batchAcks) {
        held.install(consumer, batchAcks);
        push(jobs);
    }

    private static JsonNode results(Answer answer) {
        return ResponseJson.read(answer.body()).path("results");
    }

    private List<JsonNode> sharedSteps() {
        return responses.stream().map(SharedAcksIT::results).filter(results -> results.size() > 1).toList();
    }

    /** @param attempts how often each job was called */
    private void assertCalls(IntFunction<Integer> attempts) {
        await().until(() -> queue.depth("g") == 0);
        consumer.close();
        assertEquals(IntStream.range(0, pushed).boxed()
            .flatMap(job -> IntStream.rangeClosed(1, attempts.apply(job)).mapToObj(attempt -> job + "@" + attempt)).sorted().toList(),
            calls.stream().sorted().toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void successesAndFailuresShareAStepAndEachDeadLetterIsToldOnce(boolean ordered) throws IOException {
        queue.configure("ordered", ordered, "retryLimit", 0);
        partition = job -> ordered ? "p" + job % SLOTS : null;
        Queue<String> told = new ConcurrentLinkedQueue<>();
        subscription = subscription.observer(new ConsumerObserver() {
            @Override
            public void onDeadLetter(ReceivedMessage message, String reason, Throwable cause) {
                told.add(message.message().payload() + " " + cause.getMessage());
            }
        });
        consume((message, delivery) -> {
            finishTogether();
            if (message.as(Integer.class) % 2 == 1) {
                throw new IOException("of " + message.payload());
            }
            return null;
        });
        pushAndShare(SLOTS, false);
        await().until(() -> sharedSteps().stream().anyMatch(step -> step.findValues("dlq").stream().distinct().count() == 2));

        assertCalls(job -> 1);
        assertEquals(IntStream.range(0, pushed).filter(job -> job % 2 == 1).mapToObj(job -> job + " of " + job).sorted().toList(),
            told.stream().sorted().toList());
        assertEquals(pushed / 2, client.deadLetters(queue.name(), 1000, 0).size());
    }

    @Test
    void aSharedStepPopsForItsSlotsAndNoMore() throws IOException {
        consume((message, delivery) -> finishTogether());
        pushAndShare(4 * SLOTS, false);
        await().until(() -> responses.stream().anyMatch(answer -> poppedBy(answer) > 1));

        assertCalls(job -> 1);
        responses.forEach(answer -> assertTrue(poppedBy(answer) <= results(answer).size(), answer::body));
    }

    private static int poppedBy(Answer step) {
        return ResponseJson.read(step.body()).at("/pop/messages").size();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostLeaseCostsOnlyItsOwnJob(boolean batchAcks) throws IOException {
        subscription = subscription.batchAcks(batchAcks);
        consume((message, delivery) -> {
            if (delivery.attempt() > 1) {
                await().until(held::isReleased);
                return null;
            }
            if (message.as(Integer.class) % SLOTS == SLOTS - 1) {
                // all others have their jobs, so no slot takes this one again before the barrier
                await().until(() -> together.getNumberWaiting() == SLOTS - 1);
                client.apply(new Step().ack(delivery.ack().retry()));
            }
            return finishTogether();
        });
        pushAndShare(SLOTS, batchAcks);
        // after the shared step is rejected, the lost job sends its own step, which is rejected too
        await().until(() -> batchAcks
            ? responses.stream().anyMatch(answer -> answer.body().contains("expired lease") && answer.body().contains("\"success\":true"))
            : responses.stream().filter(answer -> answer.body().contains("rejected_ack")).count() > pushed / SLOTS);

        assertCalls(job -> job % SLOTS == SLOTS - 1 ? 2 : 1);
        assertEquals(List.of(), queue.deadLetters());
    }

    /** After 502 the step is repeated with its key. After 500 each member sends its own step. */
    @ParameterizedTest
    @ValueSource(ints = {502, 500})
    void aSharedStepWhoseResponseIsLostRepeatsNoJob(int status) throws IOException {
        AtomicBoolean isLost = new AtomicBoolean();
        changeResponse = answer -> results(answer).size() > 1 && !isLost.getAndSet(true) ? new Answer(true, status, "") : answer;
        consume((message, delivery) -> finishTogether());
        pushAndShare(SLOTS, false);
        await().until(isLost::get);

        assertCalls(job -> 1);
        assertEquals(List.of(), queue.deadLetters());
    }

    @ParameterizedTest
    @ValueSource(strings = {"maxDeliveries", "maxLeased", "recorded", "traced", "older server"})
    void eachJobHasItsOwnStepWhereSharingCouldBeSeen(String reason) throws IOException {
        subscription = subscription.batchAcks(!reason.equals("traced"));
        switch (reason) {
            case "recorded" -> recordSteps(true);
            case "traced" -> client = LockstepClient.builder(Gateway.SERVER).traceparent(() -> TRACE + "01").build();
            case "older server" -> changeResponse = answer -> new Answer(true, answer.status(), answer.body().replace("sharedAcks", "x"));
            default -> queue.configure(reason, 100);
        }
        try {
            consume((message, delivery) -> finishTogether());
            push(3 * SLOTS);
            assertCalls(job -> 1);
        } finally {
            recordSteps(false);
        }
        assertEquals(pushed, gateway.steps());
        assertFalse(requests.contains(BATCH));
    }

    private static void recordSteps(boolean isOn) {
        assertEquals(200, Http.ofTestServer().post("/api/v1/system/steps", Map.of("enabled", isOn)).status());
    }

    @Test
    void jobsOfATraceThatIsNotSampledShareSteps() throws IOException {
        client = LockstepClient.builder(Gateway.SERVER).traceparent(() -> TRACE + "00").build();
        consume((message, delivery) -> finishTogether());
        pushAndShare(SLOTS, false);
        await().until(() -> !sharedSteps().isEmpty());
        assertCalls(job -> 1);
    }

    /** The first pop takes one job, so the other two have one lease. The server renews it, but the consumer does not learn that. */
    @Test
    void aDroppedJobComesAgainWhileItsSiblingRenewsTheLease() throws IOException {
        subscription = subscription.leaseSeconds(2);
        changeResponse = answer -> answer.body().contains("\"held\"") ? new Answer(true, 502, "") : answer;
        CountDownLatch cameAgain = new CountDownLatch(1);
        push(3);
        consume((message, delivery) -> {
            if (!message.payload().equals("1")) {
                cameAgain.await(2, TimeUnit.MINUTES);
            } else if (delivery.attempt() == 1) {
                await().until(delivery::isLeaseLost);
            } else {
                cameAgain.countDown();
            }
            return null;
        });
        await().until(() -> calls.contains("1@2") && queue.depth("g") == 0);
        assertEquals(List.of(), queue.deadLetters());
    }

    private void consumeWithHeldBatches() throws IOException {
        subscription = subscription.batchAcks(true);
        changePath = path -> {
            if (path.equals(BATCH)) {
                batchesPass.join();
            }
            return path;
        };
        consume((message, delivery) -> null);
    }

    @Test
    void slotsGoOnUntilAThousandAcksAreOutstanding() throws IOException {
        push(1100);
        consumeWithHeldBatches();
        await().during(Duration.ofMillis(500)).until(() -> calls.size() == 1000 + SLOTS);
        assertEquals(1100, queue.depth("g"));

        batchesPass.complete(null);
        assertCalls(job -> 1);
        assertEquals(0, gateway.steps());
    }

    /** Each of these counts as eight jobs. */
    @Test
    void largeJobsLeaveFewerAcksOutstanding() throws IOException {
        IntStream.range(0, 140).forEach(job -> queue.push("x".repeat(7 * 65_536)));
        consumeWithHeldBatches();

        await().during(Duration.ofMillis(500)).until(() -> calls.size() == 1000 / 8 + SLOTS);

        batchesPass.complete(null);
        await().until(() -> queue.depth("g") == 0);
        assertEquals(140, calls.size());
    }

    @Test
    void aStopSendsTheOutstandingAcksAndRenewsTheirLeasesMeanwhile() throws Exception {
        subscription = subscription.leaseSeconds(9);
        push(30);
        consumeWithHeldBatches();
        await().until(() -> calls.size() == 30);
        CompletableFuture<Void> stop = CompletableFuture.runAsync(consumer::close, work -> new Thread(work).start());
        requests.clear();
        await().until(() -> requests.stream().anyMatch(path -> path.endsWith("/extend")));
        assertFalse(stop.isDone());

        batchesPass.complete(null);
        stop.get(1, TimeUnit.MINUTES);
        assertEquals(0, queue.depth("g"));
    }

    @Test
    void anInterruptedStopReleasesTheJobsWhoseAcksItCannotSend() throws IOException {
        push(30);
        consumeWithHeldBatches();
        await().until(() -> calls.size() == 30);
        Thread.currentThread().interrupt();
        consumer.close();
        assertTrue(Thread.interrupted());

        List<JsonNode> again = new ArrayList<>();
        await().until(() -> again.addAll(queue.pop("batch", 30)) && again.size() == 30);
    }

    @Test
    void failuresAndStepsUseTheRouteOfSteps() throws IOException {
        subscription = subscription.batchAcks(true);
        TestQueue receipts = new TestQueue();
        consume((message, delivery) -> {
            if (message.payload().equals("0")) {
                throw new IOException("the service is down");
            }
            return new Step().push(receipts.name(), 1);
        });
        push(2);

        assertCalls(job -> job == 0 ? 2 : 1);
        assertEquals(List.of("1"), receipts.drain("g"));
        assertFalse(requests.contains(BATCH));
    }

    @Test
    void aBatchWhoseResponseIsLostIsRepeated() throws IOException {
        subscription = subscription.batchAcks(true);
        AtomicInteger batches = new AtomicInteger();
        changeResponse = answer -> answer.body().startsWith("[") && batches.incrementAndGet() == 1 ? new Answer(true, 502, "") : answer;
        consume((message, delivery) -> null);
        push(1);

        await().until(() -> batches.get() == 2);
        assertCalls(job -> 1);
        assertEquals(0, gateway.steps());
    }

    @Test
    void theAcksOfARefusedBatchGoInSteps() throws IOException {
        subscription = subscription.batchAcks(true);
        changePath = path -> path.replace(BATCH, "/api/v1/unknown");
        consume((message, delivery) -> null);
        push(20);

        assertCalls(job -> 1);
        assertEquals(20, gateway.steps());
    }

    @ParameterizedTest
    @ValueSource(ints = {500_000, 500_001})
    void aSlotWaitsForTheAckOfALargeJob(int characters) throws IOException {
        subscription = subscription.batchAcks(true);
        consume((message, delivery) -> null);
        queue.push("x".repeat(characters - 2));

        await().until(() -> queue.depth("g") == 0);
        assertEquals(characters > 500_000 ? 1 : 0, gateway.steps());
    }
}
