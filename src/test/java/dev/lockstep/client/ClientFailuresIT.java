package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.Gateway.Answer;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Expiry;
import dev.lockstep.step.Json;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the client does if a step is not simply committed. */
@ArquillianTest
@RunAsClient
@SuppressWarnings("try") // a consumer works without being called
class ClientFailuresIT {
    private static final Answer OVERLOADED = new Answer(false, 429, "{\"error\":\"too many calls\",\"code\":\"overloaded\"}");

    private final LockstepClient client = new LockstepClient(Gateway.SERVER);
    private final Broker broker = Broker.ofTestServer();
    private final String queue = Broker.unique("client");
    private final Subscription subscription = Subscription.to(queue, "g");
    private final Step count = new Step().key(KeyOperation.increment(queue, "n", 1, Expiry.NEVER));

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    /** So each attempt that counts shows as a dead letter. */
    @BeforeEach
    void allowNoRetry() {
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("retryLimit", 0, "maxDeliveries", 1)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void aLostCompareAndSetRunsTheHandlerAgain(int start) {
        if (start > 0) {
            client.apply(new Step().put(queue, "n", start, Expiry.NEVER));
        }
        CountDownLatch bothHaveRead = new CountDownLatch(2);
        handle(client, subscription.concurrency(2), 2, (message, delivery) -> {
            JsonNode key = broker.key(queue, "n");
            bothHaveRead.countDown();
            bothHaveRead.await(30, TimeUnit.SECONDS);
            return new Step().key(KeyOperation.put(queue, "n", key.path("value").asInt() + 10, Expiry.NEVER)
                .expect(key.path("version").asLong()).required());
        });
        assertEquals(start + 20, counted());
        assertEquals(List.of(), dead());
    }

    @Test
    void aStepThatCanNeverBeCommittedEndsAsADeadLetter() {
        client.apply(count);
        List<Step> steps = List.of(
            new Step().push(queue + "-out", 1).producer("somebody"),
            new Step().push(queue + "-out", 1).tenant(UUID.randomUUID()),
            new Step().key(new KeyOperation.GetPrefix(queue, "n", "", 1, false)),
            new Step().key(KeyOperation.check(queue, "n", 0).required()),
            new Step().ack(Ack.of("unknown", Long.MAX_VALUE, "g", null)));
        handle(client, subscription, steps.size(), (message, delivery) -> steps.get(message.as(Integer.class)));
        assertEquals(steps.size(), dead().size());
        assertTrue(dead().toString().contains("the token decides"), dead()::toString);
    }

    @Test
    void aHandlerMayReturnTheSameStepAgain() {
        handle(client, subscription, 3, (message, delivery) -> count);
        assertEquals(3, counted());
        assertEquals(List.of(), count.operations());
    }

    @Test
    void aHandlerMayLeaveItsThreadInterrupted() {
        handle(client, subscription, 2, (message, delivery) -> {
            Thread.currentThread().interrupt();
            return count;
        });
        assertEquals(2, counted());
    }

    @Test
    void payloadsAndValuesArriveAsTheyWereWritten() {
        List<String> texts = List.of("9".repeat(1001), "1e2", "-0.0", "null", "\"a\\\"\u20ac\"", "[".repeat(990) + "]".repeat(990),
            "{\"" + "k".repeat(50_001) + "\":{\"data\":1.10}}");
        texts.forEach(text -> client.apply(new Step().push(queue, new Json(text))));
        List<String> got = new CopyOnWriteArrayList<>();
        try (Consumer consumer = client.consume(subscription, (message, delivery) -> {
            got.add(message.payload());
            return null;
        })) {
            await(() -> got.size() == texts.size());
        }
        assertEquals(texts, got);
        Json number = new Json(texts.get(0));
        assertEquals(number, client.apply(new Step().put(queue, "n", number, Expiry.NEVER)).written(0).value());
    }

    @Test
    void aPauseCostsNoAttempt() throws IOException {
        enableKeys(false);
        List<Integer> attempts = new CopyOnWriteArrayList<>();
        try (Gateway gateway = new Gateway(step -> {
            enableKeys(step >= 2);
            return null;
        })) {
            handle(gateway.client(Duration.ZERO), subscription, 1, (message, delivery) -> {
                attempts.add(delivery.attempt());
                return count;
            });
        } finally {
            enableKeys(true);
        }
        assertEquals(List.of(), dead());
        assertEquals(List.of(1), attempts);
        assertEquals(1, counted());
    }

    @Test
    void closingInAPauseGivesTheMessageBack() throws IOException {
        broker.push(queue, "p", "m", 1);
        enableKeys(false);
        try (Gateway gateway = new Gateway(step -> null);
             Consumer consumer = gateway.client(Duration.ZERO).consume(subscription, (message, delivery) -> count)) {
            await(() -> gateway.steps() > 0);
        } finally {
            enableKeys(true);
        }
        assertEquals(1, Broker.messages(broker.pop(queue, "consumerGroup=g")).size());
    }

    /** It lasts until the lease has been renewed. */
    @Test
    void anOverloadCostsNoAttempt() throws IOException {
        try (Gateway gateway = new Gateway(step -> step < 5 || !isRenewed() ? OVERLOADED : null)) {
            handle(gateway.client(Duration.ZERO), subscription.leaseSeconds(9), 1, (message, delivery) -> count);
        }
        assertEquals(List.of(), dead());
        assertEquals(1, counted());
    }

    private boolean isRenewed() {
        return TestDatabase.ofTestServer().number("""
            select count(*) from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id
            join lockstep.queue q on q.id = p.queue_id
            where q.name = ? and c.lease_until > c.lease_acquired_at + interval '10 s'""", queue) == 1;
    }

    @Test
    void aStepThatAGatewayRefusesEndsAsADeadLetter() throws IOException {
        try (Gateway gateway = new Gateway(step -> step == 0 ? new Answer(false, 413, "<html>too large</html>") : null)) {
            handle(gateway.client(Duration.ZERO), subscription, 1, (message, delivery) -> count);
        }
        assertEquals(1, dead().size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"502|<html>Bad Gateway</html>", "504|''", "503|{\"error\":\"down\",\"code\":\"upstream\"}",
        "404|Not Found", "200|{\"success\":true}", "401|{\"error\":\"log in\"}"})
    void anAnswerOfAGatewayLeavesTheOutcomeUnknown(int status, String body) throws IOException {
        try (Gateway gateway = new Gateway(step -> new Answer(true, status, body))) {
            StepFailedException failure = assertThrows(StepFailedException.class, () -> gateway.client(Duration.ZERO).apply(count));
            assertTrue(failure.isOutcomeUnknown());
            assertFalse(failure.isRetryable());
            assertEquals(new Json("1"), client.apply(count, failure.idempotencyKey()).written(0).value());
        }
        assertEquals(1, counted());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"404|Not Found", "404|{\"error\":\"no such route\",\"code\":\"no_such_route\"}",
        "401|{\"error\":\"Token has expired\"}", "429|{\"error\":\"too many calls\",\"code\":\"overloaded\"}",
        "403|{\"success\":false,\"transactionId\":\"t\",\"results\":[],\"reason\":\"forbidden\",\"error\":\"no right\"}"})
    void anUnknownOutcomeStaysUnknown(int status, String body) throws IOException {
        try (Gateway gateway = new Gateway(step -> step == 0 ? new Answer(true, 504, "") : new Answer(false, status, body))) {
            LockstepClient behind = gateway.client(Duration.ofMillis(50));
            assertTrue(assertThrows(StepFailedException.class, () -> behind.apply(count)).isOutcomeUnknown());
            assertTrue(gateway.steps() > 1);
        }
    }

    @Test
    void aRefusalOfLockstepItselfIsCertain() {
        LockstepClient astray = new LockstepClient(Gateway.SERVER.resolve("/api/v1/nowhere"));
        assertEquals("no_such_route", assertThrows(StepRefusedException.class, () -> astray.apply(count)).code());
        assertEquals("bad_request", assertThrows(StepRefusedException.class, () -> client.apply(count, "k".repeat(256))).code());
        assertThrows(IllegalArgumentException.class, () -> client.patience(Duration.ofNanos(-1)));
    }

    /** Pushes the numbers from 0 to a partition each, and consumes until all are settled. */
    private void handle(LockstepClient through, Subscription how, int messages, StepHandler handler) {
        broker.push(IntStream.range(0, messages).mapToObj(i -> Broker.item(queue, "p" + i, "m" + i, i)).toList());
        try (Consumer consumer = through.consume(how, handler)) {
            await(() -> IntStream.range(0, messages).allMatch(i -> Long.valueOf(1).equals(broker.position("g", queue, "p" + i))));
        }
    }

    private void enableKeys(boolean enabled) {
        assertEquals(200, broker.http().post("/api/v1/system/kv-timers", Map.of("kv", enabled)).status());
    }

    private int counted() {
        return broker.key(queue, "n").path("value").asInt();
    }

    private List<String> dead() {
        return broker.http().get("/api/v1/dlq?queue=" + queue).json().findValuesAsText("errorMessage");
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(50)).until(condition);
    }
}
