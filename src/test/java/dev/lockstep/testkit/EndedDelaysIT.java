package dev.lockstep.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.Consumer;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.Subscription;
import dev.lockstep.step.Json;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link TestedLockstep#endDelays}. The consumer suite has the back-offs and snoozes of each kind of consumer. */
class EndedDelaysIT extends OnTestedServer {
    private static final long HOUR = Duration.ofHours(1).toMillis();

    private final LockstepClient client = new LockstepClient(SERVER);
    private final List<String> calls = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void delayedPushesArriveInTheOrderOfTheirTimes(boolean ordered) {
        TestQueue queue = new TestQueue("ordered", ordered);
        TestQueue other = new TestQueue();
        other.push(0, "delayMs", HOUR);
        queue.push(3, "delayMs", 3 * HOUR);
        queue.push(1, "delayMs", HOUR);
        TestDatabase.ofTestServer().execute("select lockstep.push(?, '2'::text, options => '{\"delayMs\": 7200000}')", queue.name());

        assertEquals(3, tested.endDelays(queue.name()));
        assertEquals(List.of("1", "2", "3"), queue.drain("g"));
        assertEquals(0, tested.endDelays(queue.name()));
        assertEquals(1, tested.delayed(other.name()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void endsTheBackOffsOfAllGroupsAndLeavesLeasesAlone(boolean ordered) {
        TestQueue queue = new TestQueue("ordered", ordered, "retryBackoff", Map.of("initialMs", HOUR, "maxMs", HOUR));
        queue.push(1);
        assertTrue(queue.ack(queue.one(), "failed"));
        Subscription groupless = Subscription.to(queue.name(), "");
        client.apply(new Step().ack(client.pop(groupless, 1, Duration.ofSeconds(30)).get(0).ack().failed("down")));
        Subscription busy = Subscription.to(queue.name(), "busy");
        assertEquals(1, client.pop(busy, 1, Duration.ofSeconds(30)).size());
        assertEquals(List.of(), queue.pop());

        assertEquals(1, tested.endDelays(queue.name()));
        assertEquals(2, queue.one().get("deliveryAttempt").asInt());
        assertEquals(1, client.pop(groupless, 1, Duration.ofSeconds(30)).size());
        assertEquals(List.of(), client.pop(busy, 1, Duration.ZERO));
    }

    @Test
    void endsMoreWaitsThanAPageHas() {
        TestQueue queue = new TestQueue("ordered", false);
        List<Integer> numbers = IntStream.rangeClosed(0, TestedLockstep.LIST_PAGE).boxed().toList();
        queue.pushAll(numbers, "delayMs", HOUR);
        assertEquals(numbers.size(), tested.endDelays(queue.name()));
        for (JsonNode message : queue.pop("batch", numbers.size())) {
            assertTrue(queue.ack(message, "retry", "delayMs", HOUR));
        }
        assertEquals(numbers.size(), tested.endDelays(queue.name()));
        assertEquals(numbers.size(), queue.drain("g").size());
    }

    @ParameterizedTest
    @CsvSource({"true, delayedProcessing", "false, delayedProcessing", "true, windowBuffer", "false, windowBuffer"})
    void theDelayOfAQueueEndsForItsPresentMessagesOnly(boolean ordered, String option) {
        TestQueue queue = new TestQueue("ordered", ordered, option, 3600, "retryLimit", 7);
        Json options = client.options(queue.name()).orElseThrow();
        Consumer consumer = consume(queue, "g");
        try (consumer) {
            queue.push("first");
            queue.push("delayed", "delayMs", HOUR);
            assertEquals(2, tested.endDelays(queue.name()));
            assertEquals(List.of("first", "delayed"), calls);
            assertEquals(options, client.options(queue.name()).orElseThrow());

            queue.push("fails once");
            queue.push("behind it");
            assertEquals(2, tested.endDelays(queue.name()));
            assertEquals(List.of(true, !ordered), List.of(calls.contains("fails once"), calls.contains("behind it")));
            assertFalse(tested.isSettled(queue.name(), "g"));

            assertEquals(ordered ? 2 : 1, tested.endDelays(queue.name()));
            tested.awaitSettled(queue.name(), "g");
            assertEquals(5, calls.size());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"g", ""})
    void waitsForAConsumerThatHasJustStarted(String group) {
        TestQueue queue = new TestQueue("delayedProcessing", 3600);
        queue.push("a", "partition", "a");
        queue.push("b", "partition", "b");
        Consumer consumer = consume(queue, group);
        try (consumer) {
            assertEquals(2, tested.endDelays(queue.name()));
            assertEquals(List.of("a", "b"), calls.stream().sorted().toList());
        }
    }

    @Test
    void endsADelayThatTheConsumerDeclaresAgainAfterAReset() {
        TestQueue queue = new TestQueue();
        client.configure(queue.name(), Map.of("delayedProcessing", 3600));
        tested.reset(queue.name());
        queue.push("a");
        Consumer consumer = consume(queue, "g");
        try (consumer) {
            assertEquals(1, tested.waitingAtMost(Duration.ofSeconds(30)).endDelays(queue.name()));
            assertEquals(List.of("a"), calls);
        }
    }

    @Test
    void aQueueKeepsItsDelayIfNobodyConsumes() {
        TestQueue queue = new TestQueue("delayedProcessing", 3600);
        Json options = client.options(queue.name()).orElseThrow();
        queue.push(1);
        assertEquals(List.of(), queue.pop());

        String failure = assertThrows(ConditionTimeoutException.class,
            () -> tested.waitingAtMost(Duration.ofSeconds(5)).endDelays(queue.name())).getMessage();
        assertTrue(failure.contains("a running consumer of"), failure);
        assertEquals(options, client.options(queue.name()).orElseThrow());
    }

    @Test
    void aQueueThatDoesNotExistHasNoDelaysAndIsNotCreated() {
        String queue = Broker.unique("missing");
        assertEquals(0, tested.endDelays(queue));
        assertTrue(client.options(queue).isEmpty());
    }

    private Consumer consume(TestQueue queue, String group) {
        Duration hour = Duration.ofHours(1);
        return client.consume(Subscription.to(queue.name(), group).backoff(hour, hour), (message, delivery) -> {
            String payload = message.as(String.class);
            boolean isFirst = !calls.contains(payload);
            calls.add(payload);
            if (isFirst && payload.equals("fails once")) {
                throw new IllegalStateException("the bank is down");
            }
            return new Step();
        });
    }
}
