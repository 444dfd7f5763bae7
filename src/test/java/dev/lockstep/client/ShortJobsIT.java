package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.internal.sharing.HeldAcks;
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
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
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
 * A consumer with the defaults and one thread. The test controls its clock, so a job takes only the time that it says. On an ordered queue
 * the jobs 0 and 1 come alone, and the next pop has a run. With {@code messagesPerAck}, the run begins at job 1.
 */
@ArquillianTest
@RunAsClient
class ShortJobsIT {
    private static final String BATCH = "/api/v1/ack/batch";
    private static final String STEP = "/api/v1/transaction";
    private static final String SHORTEN = "/api/v1/pull/shorten";

    private final TestQueue queue = new TestQueue();
    private final LockstepClient client = new LockstepClient(Gateway.SERVER);
    private final AtomicLong clock = new AtomicLong();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> batchesPass = new CompletableFuture<>();
    private final CompletableFuture<Step> gate = new CompletableFuture<>();
    private Subscription subscription = Subscription.to(queue.name(), "g").leaseSeconds(300);
    /** After this many calls, steps are held like batches. */
    private volatile int holdsStepsFrom = Integer.MAX_VALUE;
    private IntFunction<String> partition = job -> "Default";
    private Gateway gateway;
    private Consumer consumer;

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeEach
    void start() throws IOException {
        gateway = new Gateway(step -> null, answer -> answer, path -> {
            if (path.equals(BATCH) || path.equals(STEP) && calls.size() >= holdsStepsFrom) {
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
        IntStream.range(0, jobs)
            .forEach(job -> all.push(Push.to(queue.name(), job).partition(partition.apply(job)).transactionId("" + job)));
        client.apply(all);
        consumer = Consumers.STANDARD.ofSteps(gateway.client(Duration.ZERO).calls, subscription, (message, delivery) -> {
            calls.add(message.payload() + "@" + delivery.attempt());
            return handler.onMessage(message, delivery);
        }, clock::get);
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
    @CsvSource({"false, 4999, true", "false, 5000, false", "true, 4999, false", "true, 5000, false"})
    void aJobWaitsForItsAckIfItIsOrderedOrTakesFiveMillis(boolean ordered, long micros, boolean goesOn) {
        queue.configure("ordered", ordered);
        batchesPass.complete(null);

        consume(8, (message, delivery) -> take(micros));

        assertEachOnce(IntStream.range(0, 8));
        assertEquals(goesOn, gateway.calls(BATCH) > 0);
        assertEquals(goesOn, gateway.steps() < 8);
    }

    /** After 46 jobs of 1 ms, one more of almost 5 ms would exceed the limit. */
    @Test
    void aThreadLeavesAtMost50MillisOfWorkUnconfirmed() {
        queue.configure("ordered", false);

        consume(60, (message, delivery) -> take(1000));

        assertWaitsAfter(46);
        assertEachOnce(IntStream.range(0, 60));
    }

    @ParameterizedTest
    @CsvSource({"true, Default, false", "false, customer, false", "false, customer, true"})
    void aPrefetchedJobOfAPartitionWaitsForTheAckBeforeIt(boolean ordered, String name, boolean batchAcks) {
        queue.configure("ordered", ordered);
        partition = job -> name;
        subscription = batchAcks ? subscription.batchAcks(true) : subscription;
        holdsStepsFrom = 4;

        consume(8, (message, delivery) -> null);

        assertWaitsAfter(4);
        assertEquals(5, queue.depth("g"));
        assertEquals(State.RUNNING, client.jobs().status(queue.name(), name, "7").state());
        assertEachOnce(IntStream.range(0, 8));
    }

    @Test
    void partitionsShareAStepInTheMiddleOfTheirRuns() {
        partition = job -> "p" + job % 2;
        subscription = subscription.concurrency(2);
        HeldAcks both = new HeldAcks(2);
        CyclicBarrier together = new CyclicBarrier(2, () -> both.install(consumer, false));

        consume(16, (message, delivery) -> {
            if (message.offset() == 4) {
                gate.join();
                together.await(1, TimeUnit.MINUTES);
            }
            return null;
        });
        gate.complete(null);

        await().until(() -> queue.depth("g") == 0);
        assertTrue(both.isReleased());
        assertEquals(IntStream.range(0, 16).mapToObj(job -> job + "@1").sorted().toList(), calls.stream().sorted().toList());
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
    @ValueSource(strings = {"step", "dead letter", "failure"})
    void noOutcomeOvertakesTheEarlierAcksOfItsPartition(String outcome) {
        subscription = subscription.messagesPerAck(100);
        consume(8, (message, delivery) -> message.offset() != 3 ? null : switch (outcome) {
            case "step" -> new Step().push(queue.name() + "-out", 1);
            case "dead letter" -> new Step().ack(delivery.ack().deadLetter("invalid"));
            default -> throw new IOException("the service is down");
        });

        assertWaitsAfter(4);
        assertEquals(List.of(1, 7L), List.of(gateway.steps(), (long) queue.depth("g")));
        batchesPass.complete(null);
        await().until(() -> gateway.steps() > 1 && queue.depth("g") <= 5);
    }

    /** Job 5 returns a step, so it waits for the earlier acks. */
    @ParameterizedTest
    @CsvSource({"false, 5", "true, 1"})
    void aRefusedAckEndsTheRun(boolean sharesAcks, int firstRepeated) {
        subscription = sharesAcks ? subscription.messagesPerAck(100) : subscription;
        holdsStepsFrom = 6;
        consume(12, (message, delivery) -> message.offset() == 5 ? new Step().push(queue.name() + "-out", 1) : null);
        assertWaitsAfter(6);

        assertEquals(200, queue.control("release").status());
        batchesPass.complete(null);

        await().until(() -> queue.depth("g") == 0);
        consumer.close();
        assertEquals(IntStream.concat(IntStream.range(0, 6), IntStream.range(firstRepeated, 12)).mapToObj(Integer::toString).toList(),
            calls.stream().map(call -> call.split("@")[0]).toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStopWaitsForTheAcksAndRepeatsNothing(boolean ordered) {
        queue.configure("ordered", ordered);
        holdsStepsFrom = 46;
        consume(60, (message, delivery) -> take(1000));
        assertWaitsAfter(46);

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
