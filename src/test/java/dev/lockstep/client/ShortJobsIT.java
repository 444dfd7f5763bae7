package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.step.Cancellation;
import dev.lockstep.step.JobStatus.State;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A consumer with the defaults and one thread. The test controls its clock, so a job takes only the time that it says. The first pop takes
 * job 0 alone, and on an ordered queue the next has a run.
 */
@ArquillianTest
@RunAsClient
class ShortJobsIT {
    private static final String BATCH = "/api/v1/ack/batch";
    private static final String SHORTEN = "/api/v1/pull/shorten";

    private final TestQueue queue = new TestQueue();
    private final LockstepClient client = new LockstepClient(Gateway.SERVER);
    private final AtomicLong clock = new AtomicLong();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> batchesPass = new CompletableFuture<>();
    private final CompletableFuture<Step> gate = new CompletableFuture<>();
    private Subscription subscription = Subscription.to(queue.name(), "g").leaseSeconds(300);
    private Gateway gateway;
    private Consumer consumer;

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeEach
    void start() throws IOException {
        gateway = new Gateway(step -> null, answer -> answer, path -> {
            if (path.equals(BATCH)) {
                batchesPass.join();
            }
            return path;
        });
        clock.set(System.nanoTime() - TimeUnit.HOURS.toNanos(1));
    }

    @AfterEach
    void stop() {
        batchesPass.complete(null);
        gate.complete(null);
        consumer.close();
        gateway.close();
    }

    private void consume(int jobs, StepHandler handler) {
        Step all = new Step();
        IntStream.range(0, jobs).forEach(job -> all.push(Push.to(queue.name(), job).transactionId("" + job)));
        client.apply(all);
        ConsumerContext context = new ConsumerContext(gateway.client(Duration.ZERO).calls, subscription, false, clock::get);
        consumer = new Consumer(context, Consumers.STANDARD, StepHandling.of(context, (message, delivery) -> {
            calls.add(message.payload() + "@" + delivery.attempt());
            return handler.onMessage(message, delivery);
        }));
    }

    private Step take(long micros) {
        clock.addAndGet(TimeUnit.MICROSECONDS.toNanos(micros));
        return null;
    }

    private Step takeLong() {
        take(100_000);
        return gate.join();
    }

    private void assertEachOnce(IntStream jobs) {
        batchesPass.complete(null);
        await().until(() -> queue.depth("g") == 0);
        consumer.close();
        assertEquals(jobs.mapToObj(job -> job + "@1").toList(), calls);
    }

    private void assertWaitsAfter(int jobs) {
        await().during(Duration.ofMillis(300)).until(calls::size, size -> size == jobs);
    }

    @ParameterizedTest
    @CsvSource({"false, 4999, true", "false, 5000, false", "true, 4999, true", "true, 5000, false"})
    void aJobOfFiveMillisWaitsForItsAck(boolean ordered, long micros, boolean goesOn) {
        queue.configure("ordered", ordered);
        batchesPass.complete(null);

        consume(8, (message, delivery) -> take(micros));

        assertEachOnce(IntStream.range(0, 8));
        assertEquals(goesOn, gateway.calls(BATCH) > 0);
        assertEquals(goesOn, gateway.steps() < 8);
    }

    /** After 46 jobs of 1 ms, one more of almost 5 ms would exceed the limit. On a partition, job 0 has waited for its own ack. */
    @ParameterizedTest
    @CsvSource({"false, 46", "true, 47"})
    void aThreadLeavesAtMost50MillisOfWorkUnconfirmed(boolean ordered, int jobs) {
        queue.configure("ordered", ordered);

        consume(60, (message, delivery) -> take(1000));

        assertWaitsAfter(jobs);
        assertEachOnce(IntStream.range(0, 60));
    }

    @ParameterizedTest
    @CsvSource({"batchAcks, false", "batchAcks, true", "messagesPerAck, false", "messagesPerAck, true", "leaseAhead, true",
        "maxDeliveries, false", "maxLeased, true"})
    void eachJobWaitsIfItIsTurnedOff(String by, boolean ordered) {
        queue.configure("ordered", ordered);
        switch (by) {
            case "batchAcks" -> subscription = subscription.batchAcks(false);
            case "messagesPerAck" -> subscription = subscription.messagesPerAck(1);
            case "leaseAhead" -> subscription = subscription.leaseAhead(false);
            default -> queue.configure(by, 100);
        }

        consume(8, (message, delivery) -> null);

        assertEachOnce(IntStream.range(0, 8));
        assertEquals(8, gateway.steps());
    }

    @ParameterizedTest
    @ValueSource(strings = {"step", "dead letter", "failure", "long job"})
    void noOutcomeOvertakesTheEarlierAcksOfItsPartition(String outcome) {
        consume(8, (message, delivery) -> message.offset() != 3 ? null : switch (outcome) {
            case "step" -> new Step().push(queue.name() + "-out", 1);
            case "dead letter" -> new Step().ack(delivery.ack().deadLetter("invalid"));
            case "failure" -> throw new IOException("the service is down");
            default -> take(5000);
        });

        assertWaitsAfter(4);
        assertEquals(List.of(1, 7L), List.of(gateway.steps(), (long) queue.depth("g")));
        batchesPass.complete(null);
        await().until(() -> gateway.steps() > 1 && queue.depth("g") <= 5);
    }

    @Test
    void aRefusedAckEndsTheRun() {
        consume(60, (message, delivery) -> take(1000));
        assertWaitsAfter(47);

        assertEquals(200, queue.control("release").status());
        batchesPass.complete(null);

        await().until(() -> queue.depth("g") == 0);
        consumer.close();
        assertEquals(IntStream.concat(IntStream.range(0, 47), IntStream.range(1, 60)).mapToObj(Integer::toString).toList(),
            calls.stream().map(call -> call.split("@")[0]).toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStopWaitsForTheAcksAndRepeatsNothing(boolean ordered) {
        queue.configure("ordered", ordered);
        consume(60, (message, delivery) -> take(1000));
        assertWaitsAfter(ordered ? 47 : 46);

        consumer.requestStop();
        batchesPass.complete(null);
        consumer.close();

        assertEquals(60 - calls.size(), queue.depth("g"));
        ReceivedMessage next = client.pop(subscription, 1, Duration.ofSeconds(30)).get(0);
        assertEquals(calls.size() + "@1", next.message().payload() + "@" + next.attempt());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "data != 4"})
    void theJobsBehindALongOneCanBeCancelled(String filter) {
        subscription = subscription.where(filter);
        batchesPass.complete(null);
        consume(8, (message, delivery) -> message.offset() == 3 ? takeLong() : null);

        await().until(() -> gateway.calls(SHORTEN) == 1 && client.jobs().status(queue.name(), "5").state() == State.WAITING);

        assertEquals(State.RUNNING, client.jobs().status(queue.name(), "3").state());
        assertEquals(Cancellation.CANCELLED, client.jobs().cancel(queue.name(), "5"));
        assertEquals(List.of(), client.pop(subscription, 1, Duration.ZERO));
        gate.complete(null);
        assertEachOnce(IntStream.range(0, 8).filter(job -> job != 5 && (filter.isEmpty() || job != 4)));
    }

    @Test
    void aNodeThatCannotShortenALeaseCostsOnlyTheWait() {
        gateway.without(SHORTEN);
        batchesPass.complete(null);
        consume(8, (message, delivery) -> message.offset() == 3 ? takeLong() : null);

        await().during(Duration.ofMillis(500)).until(() -> gateway.calls(SHORTEN) == 1);

        assertEquals(State.RUNNING, client.jobs().status(queue.name(), "5").state());
        assertFalse(consumer.failure().isPresent());
        gate.complete(null);
        assertEachOnce(IntStream.range(0, 8));
    }

    @Test
    void threadsInLongJobsReleaseTheirPrefetchOnceAndLeaseNoMore() {
        queue.configure("ordered", false);
        batchesPass.complete(null);
        consume(400, (message, delivery) -> {
            if (message.offset() == 20) {
                clock.set(System.nanoTime() + TimeUnit.HOURS.toNanos(1));
                gate.join();
            }
            return null;
        });
        await().until(() -> calls.contains("20@1"));
        AtomicLong pops = new AtomicLong();

        await().during(Duration.ofSeconds(1)).until(() -> pops.getAndSet(gateway.calls("/pop/")) == pops.get());

        assertTrue(gateway.calls("/pull/release") > 0);
        assertEquals(State.WAITING, client.jobs().status(queue.name(), "21").state());
    }
}
