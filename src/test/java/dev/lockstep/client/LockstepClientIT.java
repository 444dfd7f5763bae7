package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import dev.lockstep.client.internal.consumer.RetryDelays;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Expiry;
import dev.lockstep.step.Json;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyResult;
import dev.lockstep.step.Position;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.step.StepRefusedException.Reason;
import dev.lockstep.step.StepResult;
import dev.lockstep.step.StepResult.TimerStatus;
import dev.lockstep.step.Timer;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testkit.TestedLockstep;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** The client for Java against the server. */
@ArquillianTest
@RunAsClient
class LockstepClientIT {
    private static final URI SERVER = URI.create("http://localhost:" + Integer.getInteger("test.http.port"));

    private final LockstepClient client = new LockstepClient(SERVER);
    private final Broker broker = Broker.ofTestServer();
    private final String queue = Broker.unique("client");

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void returnsTheResultOfEachPart() {
        broker.push(queue, "p", "m", 1);
        JsonNode message = Broker.messages(broker.pop(queue, "consumerGroup=g&subscriptionMode=all")).get(0);
        Ack ack = Ack.of("m", message.get("partitionId").asLong(), "g", message.get("leaseId").textValue());
        UUID trace = UUID.randomUUID();

        StepResult result = client.apply(new Step()
            .push(Push.to(queue, Map.of("n", 1)).partition("q").transactionId("first").traceId(trace))
            .ack(ack.deadLetter("broken"))
            .put(queue, "put", new Json("1.10"), Expiry.after(Duration.ofDays(1)))
            .key(KeyOperation.putIfAbsent(queue, "new", "x", Expiry.NEVER))
            .key(KeyOperation.increment(queue, "sum", 2, Expiry.NEVER).max(1))
            .key(new KeyOperation.GetMany(queue, List.of("absent")))
            .timer(Timer.schedule(queue, "t", Duration.ofHours(1), "later", 5))
            .timer(Timer.cancel(queue, "none"))
            .position(Position.at(queue, "other", "p", 1)));

        assertEquals(List.of(new StepResult.Acked("m", true)), result.acks());
        assertEquals(List.of("first"), result.pushes().stream().map(StepResult.Pushed::transactionId).toList());
        assertEquals(new Json("1.10"), result.written(0).value());
        assertTrue(result.written(1).applied());
        assertEquals(KeyResult.Reason.LIMIT, result.written(2).reason());
        assertEquals(List.of("absent"), result.read(3).missing());
        assertEquals(List.of(TimerStatus.SCHEDULED, TimerStatus.ABSENT), result.timers().stream().map(StepResult.TimerSet::status).toList());
        assertEquals(1L, broker.position("other", queue, "p"));
        JsonNode pushed = Broker.messages(broker.pop(queue, "consumerGroup=g")).get(0);
        assertEquals(trace.toString(), pushed.get("traceId").textValue());
        assertEquals(result.pushes().get(0).messageId().toString(), pushed.get("id").textValue());
        KeyResult.Entry entry = client.apply(new Step().key(KeyOperation.get(queue, "put"))).read(0).found().get(0);
        assertEquals(result.written(0).version(), entry.version());
        assertTrue(entry.expiresAt().isAfter(entry.updatedAt()));
    }

    @Test
    void saysWhyAStepIsRefused() {
        Step once = new Step().push(queue, 1).once(queue, "gate", Expiry.NEVER);
        client.apply(once);

        StepRefusedException again = assertThrows(StepRefusedException.class, () -> client.apply(once));
        assertEquals(Reason.PRECONDITION_FAILED, again.reason());
        assertEquals("gate", again.precondition().result().key());
        assertEquals(KeyResult.Reason.EXISTS, again.precondition().result().reason());
        assertEquals(Reason.INVALID, assertThrows(StepRefusedException.class, () -> client.apply(new Step())).reason());
        assertThrows(IllegalArgumentException.class, () -> client.apply(new Step().push(queue, 1).producer("somebody")));
        assertEquals(1, broker.drain(queue).size());
    }

    @Test
    void appliesAStepOnceAlthoughItsResponseIsLost() throws IOException {
        AtomicInteger lost = new AtomicInteger(2);
        HttpServer forgetful = forwarding(lost);
        try {
            LockstepClient behind = new LockstepClient(URI.create("http://localhost:" + forgetful.getAddress().getPort()));
            Step step = new Step().push(queue, 1).key(KeyOperation.increment(queue, "n", 1, Expiry.NEVER));
            assertEquals(new Json("1"), behind.apply(step).written(0).value());
            assertTrue(lost.get() < 0, "no response was lost");
            assertEquals(new Json("2"), behind.apply(step).written(0).value());
            assertEquals(behind.apply(step, queue), client.apply(step, queue));
            assertEquals("idempotency_key_reused", assertThrows(StepRefusedException.class, () -> client.apply(new Step().push(queue, 2), queue)).code());
        } finally {
            forgetful.stop(0);
        }
        assertEquals(3, broker.drain(queue).size());
    }

    @Test
    void anInterruptEndsTheWaitForAServer() {
        LockstepClient nowhere = new LockstepClient(URI.create("http://localhost:" + FreePorts.next()));
        Thread.currentThread().interrupt();
        assertThrows(StepFailedException.class, () -> nowhere.apply(new Step().push(queue, 1)));
        assertTrue(Thread.interrupted());
    }

    @Test
    void consumerCommitsEachMessageOnceAndInOrder() throws IOException {
        push(60, 6);
        AtomicInteger lost = new AtomicInteger(3);
        HttpServer forgetful = forwarding(lost);
        try (Consumer consumer = new LockstepClient(URI.create("http://localhost:" + forgetful.getAddress().getPort()))
                .consume(Subscription.to(queue, "g").concurrency(4).leaseSeconds(1), (message, delivery) -> new Step()
                    .push(Push.to(queue + "-out", new Json(message.payload())).partition(message.partition()))
                    .key(KeyOperation.increment(queue, "handled", 1, Expiry.NEVER)))) {
            await("all", () -> handled() == 60);
        } finally {
            forgetful.stop(0);
        }
        assertTrue(lost.get() <= 0, "no response was lost");
        Map<String, List<Integer>> out = broker.drain(queue + "-out").stream().collect(Collectors.groupingBy(
            message -> message.get("partition").textValue(), Collectors.mapping(message -> message.get("data").intValue(), Collectors.toList())));
        for (int p = 0; p < 6; p++) {
            int first = p;
            assertEquals(IntStream.range(0, 10).mapToObj(i -> first + 6 * i).toList(), out.get("p" + p));
        }
    }

    @Test
    void aFailedMessageIsDeliveredAgainAndThenDead() {
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("retryLimit", 1)));
        push(2, 2);
        AtomicInteger attempts = new AtomicInteger();
        try (Consumer consumer = client.consume(Subscription.to(queue, ""), (message, delivery) -> {
            if (message.payload().equals("0")) {
                attempts.accumulateAndGet(delivery.attempt(), Math::max);
                throw new IllegalStateException("broken");
            }
            return null;
        })) {
            await("the dead letter", () -> dead().size() == 1);
        }
        assertEquals(List.of("java.lang.IllegalStateException: broken"), dead());
        assertEquals(2, attempts.get());
    }

    @Test
    void aStepThatWasAppliedBeforeCompletesItsMessage() {
        client.apply(new Step().once(queue, "gate", Expiry.NEVER));
        push(1, 1);
        try (Consumer consumer = client.consume(Subscription.to(queue, "g"), (message, delivery) -> new Step().once(queue, "gate", Expiry.NEVER))) {
            await("the ack", () -> Long.valueOf(1).equals(broker.position("g", queue, "p0")));
        }
        assertEquals(List.of(), dead());
    }

    @Test
    void renewsItsLeaseAndEndsItsWorkBeforeItCloses() throws Exception {
        push(2, 1);
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch gate = new CountDownLatch(1);
        Consumer consumer = client.consume(Subscription.to(queue, "g").leaseSeconds(6), (message, delivery) -> {
            begun.countDown();
            gate.await();
            return new Step().push(queue + "-out", delivery.attempt());
        });
        assertTrue(begun.await(30, TimeUnit.SECONDS));
        await("the second renewal", () -> TestDatabase.ofTestServer().number("""
            select count(*) from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id join lockstep.queue q on q.id = p.queue_id
            where q.name = ? and c.lease_until > c.lease_acquired_at + interval '9 seconds'""", queue) == 1);

        Thread closing = new Thread(consumer::close);
        closing.start();
        await("close() to wait for the handler", () -> closing.getState() == Thread.State.TIMED_WAITING);
        gate.countDown();
        closing.join(30_000);
        assertFalse(closing.isAlive());

        assertEquals(List.of(1), broker.drain(queue + "-out").stream().map(message -> message.get("data").intValue()).toList());
        JsonNode next = Broker.messages(broker.pop(queue, "consumerGroup=g")).get(0);
        assertEquals(1, next.get("data").intValue());
        assertEquals(1, next.get("deliveryAttempt").intValue());
    }

    @Test
    void refusesASubscriptionOutOfRange() {
        assertEquals(1000, Subscription.to("q", "").concurrency(1000).concurrency());
        assertThrows(IllegalArgumentException.class, () -> Subscription.to("q", "").concurrency(1001));
        assertThrows(IllegalArgumentException.class, () -> Subscription.to("q", "").concurrency(0));
        assertEquals(86_400, Subscription.to("q", "").leaseSeconds(86_400).leaseSeconds());
        assertThrows(IllegalArgumentException.class, () -> Subscription.to("q", "").leaseSeconds(86_401));
        assertThrows(IllegalArgumentException.class, () -> Subscription.to("", "g"));
    }

    private void push(int messages, int partitions) {
        broker.push(IntStream.range(0, messages).mapToObj(i -> Broker.item(queue, "p" + i % partitions, "m" + i, i)).toList());
    }

    private int handled() {
        return broker.key(queue, "handled").path("value").asInt();
    }

    /** The errors of the dead letters. */
    private List<String> dead() {
        return broker.http().get("/api/v1/dlq?queue=" + queue).json().findValuesAsText("errorMessage");
    }

    private static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what).atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(50)).until(condition);
    }

    /** Forwards calls to the server, and loses the responses of the first steps. */
    private static HttpServer forwarding(AtomicInteger toLose) throws IOException {
        HttpClient http = HttpClient.newHttpClient();
        HttpServer proxy = HttpServer.create(new InetSocketAddress("localhost", 0), 0);
        proxy.setExecutor(Executors.newCachedThreadPool());
        proxy.createContext("/", exchange -> {
            try (exchange) {
                HttpRequest.Builder request = HttpRequest.newBuilder(SERVER.resolve(exchange.getRequestURI().toString()))
                    .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
                exchange.getRequestHeaders().getOrDefault("Idempotency-Key", List.of()).forEach(key -> request.header("Idempotency-Key", key));
                HttpResponse<byte[]> response = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
                if (exchange.getRequestURI().getPath().endsWith("/transaction") && toLose.getAndDecrement() > 0) {
                    return;
                }
                exchange.sendResponseHeaders(response.statusCode(), response.body().length == 0 ? -1 : response.body().length);
                exchange.getResponseBody().write(response.body());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        proxy.start();
        return proxy;
    }

    @Test
    void goesOnToTheNextServerWhenOneDoesNotAnswer() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            RemoteLockstep two = LockstepClient.builder(URI.create("http://localhost:" + silent.getLocalPort()), SERVER)
                .httpClient(HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()).timeout(Duration.ofSeconds(1)).build();
            two.apply(new Step().push(queue, 1));
        }
        assertEquals(1, broker.drain(queue).size());
    }

    @Test
    void popsBatchesAndManagesDeadLetters() {
        Map<String, String> headers = Map.of("data", "x", "value", "y");
        client.apply(new Step().push(Push.to(queue, 1).headers(headers)).push(queue, 2)
            .push(Push.to(queue, 3).partition("p").headers(headers)));
        Subscription filtered = Subscription.to(queue, "g").where("headers.data = 'x'");
        List<ReceivedMessage> batch = client.pop(filtered, 10, Duration.ZERO);
        assertEquals(List.of(headers, headers), batch.stream().map(one -> one.message().headers()).toList());
        assertTrue(client.extendLease(batch.get(0), 100));
        client.apply(new Step().ack(batch.get(0).ack().deadLetter("no")).ack(batch.get(1).ack().deadLetter("no")));
        assertFalse(client.extendLease(batch.get(0), 100));
        List<FailedMessage> dead = client.deadLetters(queue, 10, 0);
        assertEquals(headers, dead.get(0).headers());
        client.replay(dead.get(0).id());
        client.deleteDeadLetter(dead.get(1).id());
        assertEquals(List.of(), client.deadLetters(queue, 10, 0));
        assertEquals(dead.get(0).payload().text(), client.pop(filtered, 10, Duration.ofSeconds(60)).get(0).message().payload());
        assertThrows(IllegalArgumentException.class, () -> client.pop(filtered, 1, Duration.ofSeconds(61)));
        assertEquals("where_mismatch",
            assertThrows(CallFailedException.class, () -> client.pop(filtered.where("data = 1"), 1, Duration.ZERO)).code());
    }

    @Test
    void readsKeysAndManagesOptionsAndSchedules() {
        client.apply(new Step().put(queue, "a/1", 1, Expiry.NEVER).put(queue, "a/2", 2, Expiry.NEVER));
        assertEquals(new Json("1"), client.key(queue, "a/1").orElseThrow().value());
        assertEquals(Optional.empty(), client.key(queue, "b"));
        assertTrue(client.keys(new KeyOperation.GetPrefix(queue, "a/", null, 1, false)).truncated());
        assertEquals("a/2", client.keys(new KeyOperation.GetPrefix(queue, "a/", "a/1", 1, false)).found().get(0).key());
        assertEquals(Optional.empty(), client.options(queue));
        assertEquals(7, client.configure(queue, Map.of("retryLimit", 7)).tree().get("retryLimit").asInt());
        assertEquals(7, client.options(queue).orElseThrow().tree().get("retryLimit").asInt());
        Push message = Push.to(queue, 1).header("a", "b");
        Recurrence yearly = Recurrence.cron("0 0 1 1 *", ZoneId.of("Europe/Berlin")).missed(0);
        assertEquals(message, client.schedule(queue, yearly, message).message());
        assertEquals(400, assertThrows(CallFailedException.class, () -> client.schedule(queue, yearly, message.priority(1))).status());
        ScheduleState paused = client.pauseSchedule(queue, true);
        assertTrue(paused.paused() && client.schedules().contains(paused));
        client.deleteSchedule(queue);
        client.deleteSchedule(queue);
        assertFalse(client.schedules().contains(paused));
    }

    @Test
    void aFailedMessageOfAWorkQueueWaitsWhileOthersGoOn() {
        Subscription usual = Subscription.to(queue, "g");
        assertEquals(List.of(1L, 2L, 60L),
            Stream.of(1, 2, 5000).map(attempt -> RetryDelays.after(usual, attempt).orElseThrow().toSeconds()).toList());
        client.configure(queue, Map.of("ordered", false));
        client.apply(new Step().push(queue, 0).push(queue, 1).push(queue, 2));
        List<String> seen = new CopyOnWriteArrayList<>();
        Consumer consumer = client.consume(usual.where("data != 1").backoff(Duration.ofHours(1), Duration.ofHours(1)), (message, any) -> {
            seen.add(message.payload());
            return new Step().push(queue + "-out", 2 / message.as(Integer.class));
        });
        try (consumer) {
            Awaitility.await().until(() -> broker.drain(queue + "-out").size() == 1);
        }
        assertEquals(List.of("0", "2"), seen);
        assertEquals(List.of(), client.pop(usual, 1, Duration.ZERO));
    }

    @Test
    void aConsumerWaitsForAFullQueueWithoutAFailure() {
        String out = queue + "-out";
        client.apply(new Step().push(queue, 1).push(out, 0));
        client.configure(queue, Map.of("retryLimit", 0));
        client.configure(out, Map.of("maxBacklog", 1));
        assertEquals(Reason.PAUSED, assertThrows(StepRefusedException.class, () -> client.apply(new Step().push(out, 1))).reason());
        AtomicInteger calls = new AtomicInteger();
        Consumer consumer = new LockstepClient(SERVER, () -> {
            calls.incrementAndGet();
            return null;
        }).consume(Subscription.to(queue, "g"), (message, delivery) -> new Step().push(out, 1));
        try (consumer) {
            Awaitility.await().until(() -> calls.get() >= 3);
            client.configure(out, Map.of("maxBacklog", 0));
            Awaitility.await().until(() -> broker.drain(out).size() == 2);
        }
        assertEquals(List.of(), client.deadLetters(queue, 1, 0));
    }

    @Test
    void theTestKitShowsWhatAMessageCarries() {
        TestedLockstep tested = TestedLockstep.at(SERVER);
        client.apply(new Step().push(Push.to(queue, 1).priority(9)).push(Push.to(queue, 2).delay(Duration.ofHours(1)))
            .timer(Timer.schedule(queue, "t", Duration.ofHours(1), "t", 3).headers(Map.of("a", "b"))));
        tested.fireTimers(queue);
        assertEquals(List.of("9 {}", "4 {a=b}"), tested.pushed(queue).stream().map(one -> one.priority() + " " + one.headers()).toList());
        assertEquals(1, tested.delayed(queue));
    }
}
