package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.Gateway.Answer;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Cancellation;
import dev.lockstep.step.Position;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.Message;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests runs of an ordered partition. The test controls the consumer's clock, so jobs take no time by default. A consumer's first pop takes
 * only job 0, and the jobs 1 to 5 are its first run.
 */
@ArquillianTest
@RunAsClient
class MessagesPerAckIT {
    private static final String ALL_ONCE = "0@1 1@1 2@1 3@1 4@1 5@1 6@1 7@1";

    private final TestQueue queue = new TestQueue("retryLimit", 1);
    private final AtomicLong clock = new AtomicLong(System.nanoTime());
    private final Queue<String> calls = new ConcurrentLinkedQueue<>();
    private final Queue<JsonNode> steps = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Step> gate = new CompletableFuture<>();
    private LockstepClient client = new LockstepClient(Gateway.SERVER);
    private Subscription subscription = Subscription.to(queue.name(), "g").leaseSeconds(300).backoff(Duration.ZERO, Duration.ZERO)
        .leaseAhead(false).messagesPerAck(5);
    private IntFunction<Answer> answerStep = step -> null;
    private UnaryOperator<String> changeResponse = UnaryOperator.identity();
    private int count = 8;
    private String partition;
    private Duration timeout;
    private Gateway gateway;
    private Consumer consumer;

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @AfterEach
    void stop() {
        gate.complete(null);
        consumer.close();
        gateway.close();
    }

    private void consume(StepHandler handler) throws IOException {
        Step jobs = new Step();
        IntStream.range(0, count).forEach(job -> jobs.push(Push.to(queue.name(), job).partition(partition).transactionId("" + job)));
        client.apply(jobs);
        gateway = new Gateway(answerStep, answer -> {
            Optional.of(ResponseJson.read(answer.body())).filter(body -> !body.path("results").isEmpty()).ifPresent(steps::add);
            return new Answer(true, answer.status(), changeResponse.apply(answer.body()));
        });
        consumer = new Consumers(null, timeout).ofSteps(gateway.client(Duration.ZERO).calls, subscription, (message, delivery) -> {
            calls.add(message.payload() + "@" + delivery.attempt());
            return handler.onMessage(message, delivery);
        }, clock::get);
    }

    /** Only the first attempt of job 3, in the middle of the run, does anything. */
    private void consumeWithThird(StepHandler third) throws IOException {
        consume((message, delivery) -> message.offset() == 3 && delivery.attempt() == 1 ? third.onMessage(message, delivery) : null);
    }

    private Step take(long millis) {
        clock.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
        return null;
    }

    private Step hang(Message message, StepHandler.Delivery delivery) {
        take(100);
        return gate.join();
    }

    private void assertCalls(String expected) {
        await().until(() -> queue.depth("g") == 0);
        gate.complete(null);
        consumer.close();
        assertEquals(expected, String.join(" ", calls));
    }

    /** The jobs whose acks the slot has waited for. The others went in batches. */
    private String acks() {
        return steps.stream().map(step -> StepJson.stream(step.get("results")).filter(result -> result.has("dlq"))
            .map(result -> result.get("transactionId").asText()).collect(Collectors.joining())).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"00", "01"})
    void theLastAckOfARunPopsTheNextAndWaitsForNoMore(String traceFlags) throws IOException {
        client = LockstepClient.builder(Gateway.SERVER)
            .traceparent(() -> "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-" + traceFlags).build();
        consume((message, delivery) -> null);

        assertCalls(ALL_ONCE);
        assertEquals("0 5 7", acks());
        assertEquals(List.of(5, 2, 0), steps.stream().map(step -> step.at("/pop/messages").size()).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"off", "slow", "work queue", "maxDeliveries", "maxLeased", "older server"})
    void jobsComeSingly(String reason) throws IOException {
        switch (reason) {
            case "off" -> subscription = subscription.messagesPerAck(1);
            case "slow" -> clock.addAndGet(-TimeUnit.MINUTES.toNanos(1));
            case "work queue" -> queue.configure("ordered", false);
            case "older server" -> changeResponse = body -> body.replace("sharedAcks", "x");
            default -> queue.configure(reason, 100);
        }
        consume((message, delivery) -> take(reason.equals("slow") ? 60 : 0));

        assertCalls(ALL_ONCE);
        assertEquals("0 1 2 3 4 5 6 7", acks());
        steps.forEach(step -> assertTrue(step.at("/pop/messages").size() <= 1, step::toString));
    }

    @ParameterizedTest
    @CsvSource({"99, 0 5 7", "100, 0 7"})
    void noCallBeginsAfterATenthOfASecondAndTheRestLosesNoAttempt(long millis, String expected) throws IOException {
        consumeWithThird((message, delivery) -> take(millis));

        assertCalls(ALL_ONCE);
        assertEquals(expected, acks());
    }

    @Test
    void aFailureCountsOnlyForItsOwnMessage() throws IOException {
        consumeWithThird((message, delivery) -> {
            throw new IOException("the service is down");
        });

        assertCalls("0@1 1@1 2@1 3@1 3@2 4@1 5@1 6@1 7@1");
        assertEquals("0 3 3 7", acks());
    }

    @Test
    void aRunGoesOnAfterAStep() throws IOException {
        TestQueue receipts = new TestQueue();
        consumeWithThird((message, delivery) -> new Step().push(receipts.name(), 3));

        assertCalls(ALL_ONCE);
        assertEquals("0 3 5 7", acks());
        assertEquals(List.of("3"), receipts.drain("g"));
    }

    @Test
    void aRefusedStepTakesNoOtherAckWithIt() throws IOException {
        queue.configure("retryLimit", 0);
        consumeWithThird((message, delivery) -> new Step().ack(Ack.of("unknown", message.partitionId(), "other", null)));

        assertCalls(ALL_ONCE);
        assertEquals("0 3 7", acks());
        assertEquals(List.of("3"), TestQueue.payloads(queue.deadLetters()));
    }

    @Test
    void aStepThatMovesTheGroupEndsTheRun() throws IOException {
        consumeWithThird((message, delivery) -> new Step().position(Position.at(queue.name(), "g", "Default", 6)));

        assertCalls("0@1 1@1 2@1 3@1 6@1 7@1");
    }

    @Test
    void aTimeoutRepeatsOnlyItsOwnJob() throws IOException {
        timeout = Duration.ofSeconds(2);
        consumeWithThird((message, delivery) -> gate.join());

        assertCalls("0@1 1@1 2@1 3@1 3@2 4@1 5@1 6@1 7@1");
        assertEquals("0 3 3 7", acks());
    }

    @ParameterizedTest
    @CsvSource({"returns, 4", "throws, 3", "is interrupted, 3", "ignores the interrupt, 3"})
    void aStopAcksWhatIsFinishedAndReleasesTheRest(String job, int next) throws IOException {
        consumeWithThird((message, delivery) -> job.startsWith("ignores") ? hang(message, delivery) : gate.get());
        await().until(() -> calls.contains("3@1"));

        consumer.requestStop();
        switch (job) {
            case "returns" -> gate.complete(null);
            case "throws" -> gate.completeExceptionally(new IOException("the pool is closed"));
            default -> Thread.currentThread().interrupt();
        }
        consumer.close();
        Thread.interrupted();

        JsonNode first = queue.one();
        assertEquals(next + "@1", first.get("data") + "@" + first.get("deliveryAttempt"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aJobThatHangsCanBeRemovedAndItsNeighboursRunOnce(boolean aborts) throws IOException {
        subscription = subscription.concurrency(2);
        consumeWithThird(this::hang);
        await("the ack of the finished jobs").until(() -> queue.depth("g") == 5 && calls.contains("3@1"));

        if (aborts) {
            assertEquals(Cancellation.CANCELLED, client.jobs().abort(queue.name(), "3"));
        } else {
            assertEquals(200, queue.control("skip", "transactionId", "3").status());
        }

        assertCalls(ALL_ONCE);
    }

    @ParameterizedTest
    @CsvSource({"true, 502", "true, 500", "false, 503"})
    void aFailedCallRepeatsNoJob(boolean reachesServer, int status) throws IOException {
        subscription = subscription.messagesPerAck(7);
        answerStep = step -> step == 1 ? new Answer(reachesServer, status, "") : null;
        consume((message, delivery) -> null);

        assertCalls(ALL_ONCE);
    }

    @ParameterizedTest
    @ValueSource(ints = {502, 500, 413})
    void aFailedBatchRepeatsNoJob(int status) throws IOException {
        subscription = subscription.messagesPerAck(7).concurrency(4);
        consumeWithThird((message, delivery) -> gate.get());
        await().until(() -> calls.contains("3@1") && queue.depth("g") == 5);
        AtomicInteger batches = new AtomicInteger();
        gateway.refuse(status, body -> body.contains("acknowledgments") && batches.incrementAndGet() <= 2);

        gate.complete(null);

        assertCalls(ALL_ONCE);
        assertTrue(batches.get() > 0);
    }

    /** The acks of the jobs 1 and 2 arrive before or after the other pop, which would skip the cursor while they hold it. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aQueueThatBecomesAWorkQueueRepeatsNoJob(boolean acksComeFirst) throws IOException {
        CompletableFuture<Void> started = new CompletableFuture<>();
        consume((message, delivery) -> {
            started.join();
            return message.offset() == 3 ? gate.get() : null;
        });
        gateway.refuse(body -> !acksComeFirst && body.contains("acknowledgments") && gate.join() != null);
        started.complete(null);
        await().until(() -> calls.contains("3@1") && queue.depth("g") == (acksComeFirst ? 5 : 7));

        queue.configure("ordered", false);
        assertTrue(queue.ack(queue.one(), "completed"));
        gate.complete(null);

        assertCalls("0@1 1@1 2@1 3@1 4@1 5@1 7@1");
    }

    /** Collects the responses of the pops, including those in steps. */
    private Queue<JsonNode> recordPops() {
        Queue<JsonNode> pops = new ConcurrentLinkedQueue<>();
        changeResponse = body -> {
            pops.addAll(ResponseJson.read(body).findParents("prefetch"));
            return body;
        };
        return pops;
    }

    private static List<Integer> sizes(Queue<JsonNode> pops, boolean ordered) {
        return pops.stream().filter(pop -> pop.at("/prefetch/ordered").asBoolean() == ordered).map(pop -> pop.get("messages").size())
            .toList();
    }

    @Test
    void runsShrinkWhileJobsFailAndGrowAgain() throws IOException {
        count = 100;
        subscription = subscription.messagesPerAck(20);
        Queue<JsonNode> pops = recordPops();

        consume((message, delivery) -> message.offset() < 6 ? new Step().ack(delivery.ack().deadLetter("invalid")) : null);

        await().until(() -> queue.depth("g") == 0);
        assertEquals(List.of(1, 20, 2, 2, 2, 2, 2, 4, 8, 16, 20, 20, 20, 4), sizes(pops, true));
    }

    /** The next pop is part of the step after a whole run, and a call of its own after a dead letter. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unorderedJobsComeSinglyBesideRuns(boolean endsEarly) throws IOException {
        queue.configure("ordered", false);
        partition = "customer";
        Queue<JsonNode> pops = recordPops();

        consumeWithThird((message, delivery) -> {
            queue.pushAll(List.of(10, 11, 12));
            return endsEarly ? new Step().ack(delivery.ack().deadLetter("invalid")) : null;
        });

        await().until(() -> calls.size() == count + 3);
        assertEquals(List.of(1, 1, 1), sizes(pops, false));
        assertEquals(List.of(1, 5), sizes(pops, true).subList(0, 2));
    }
}
