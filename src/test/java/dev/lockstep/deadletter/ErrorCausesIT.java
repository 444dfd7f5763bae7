package dev.lockstep.deadletter;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.client.Consumer;
import dev.lockstep.client.ConsumerObserver;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.ReceivedMessage;
import dev.lockstep.client.Subscription;
import dev.lockstep.jms.LockstepConnectionFactory;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import jakarta.jms.JMSContext;
import java.net.ConnectException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code errorContains} finds a dead letter by the causes of its exception, which are no part of its error or its reason. */
@ArquillianTest
@RunAsClient
class ErrorCausesIT {
    private static final String ERROR = "java.lang.IllegalStateException: no mail";

    private final Http http = Http.ofTestServer();
    private final LockstepClient client = new LockstepClient(URI.create("http://localhost:" + Integer.getInteger("test.http.port")));

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private static RuntimeException failure() {
        return new IllegalStateException("no mail", new ConnectException("refused"));
    }

    private int count(TestQueue queue, String text) {
        return http.get("/api/v1/dlq?queue=" + queue.name() + "&errorContains=" + text).json().path("total").asInt();
    }

    private void assertFoundByCause(TestQueue queue) {
        assertEquals(ERROR, await().until(queue::deadLetters, all -> all.size() == 1).get(0).path("errorMessage").asText());
        assertEquals(ERROR, http.get("/api/v1/dlq/reasons?queue=" + queue.name()).json().at("/reasons/0/reason").asText());
        assertEquals(List.of(1, 0), List.of(count(queue, "ConnectException:%20refused"), count(queue, "Caused")));
        assertEquals(1, http.delete("/api/v1/dlq?errorContains=refused&queue=" + queue.name()).json().path("deleted").asInt());
    }

    @Test
    void ofTheClient() {
        TestQueue queue = new TestQueue("retryLimit", 0);
        queue.push(1);
        List<String> observed = new CopyOnWriteArrayList<>();
        Subscription subscription = Subscription.to(queue.name(), "g").observer(new ConsumerObserver() {
            @Override
            public void onDeadLetter(ReceivedMessage message, String reason, Throwable cause) {
                observed.add(reason);
            }
        });
        try (Consumer consumer = client.consume(subscription, (message, delivery) -> {
            throw failure();
        })) {
            assertFoundByCause(queue);
            await().untilAsserted(() -> assertEquals(List.of(ERROR), observed));
        }
    }

    @Test
    void ofAMessageListener() {
        TestQueue queue = new TestQueue("retryLimit", 0, "ordered", false);
        try (JMSContext context = new LockstepConnectionFactory(client).createContext()) {
            context.createProducer().send(context.createQueue(queue.name()), "job");
            context.createConsumer(context.createQueue(queue.name())).setMessageListener(message -> {
                throw failure();
            });
            assertFoundByCause(queue);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ofTheLastAttemptIfTheFinalAckHasNoError(boolean ordered) {
        TestQueue queue = new TestQueue("ordered", ordered);
        queue.push(1);
        queue.ack(queue.one(), "failed", "delayMs", 0, "error", ERROR + "\n[causes]\nConnectException: refused");
        queue.ack(queue.one("wait", true), "dlq");
        assertFoundByCause(queue);
    }

    @Test
    void eachAckOfACallHasItsOwnCauses() {
        TestQueue queue = new TestQueue("ordered", false);
        queue.pushAll(List.of("first", "second"));
        List<Map<String, Object>> acks = queue.pop("batch", 2).stream().map(job -> Map.<String, Object>of("status", "dlq",
            "transactionId", job.get("transactionId"), "partitionId", job.get("partitionId"),
            "error", "failed\n[causes]\n" + job.get("data").asText())).toList();
        http.post("/api/v1/ack/batch", Map.of("consumerGroup", "g", "acknowledgments", acks));
        assertEquals(List.of(1, 1, 0), List.of(count(queue, "first"), count(queue, "second"), count(queue, "causes")));
    }

    @Test
    void anOrdinaryStackTraceStaysInTheError() {
        TestQueue queue = new TestQueue();
        queue.push(1);
        String trace = ERROR + "\n\tat Mail.send(Mail.java:1)\nCaused by: java.net.ConnectException";
        queue.ack(queue.one(), "dlq", "error", trace);
        assertEquals(trace, queue.deadLetters().get(0).path("errorMessage").asText());
    }
}
