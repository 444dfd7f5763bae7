package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.jms.LockstepConnectionFactory;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client that has configured a queue does so again when its pop meets a new queue of that name. */
@ArquillianTest
@RunAsClient
class RedeclaredQueuesIT {
    private static final String AS_DECLARED = "false 20";

    private final Broker broker = Broker.ofTestServer();
    private final LockstepClient client = new LockstepClient(Gateway.SERVER);
    private final String queue = Broker.unique("redeclared");
    private final Subscription subscription = Subscription.to(queue, "g");

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeEach
    void declare() {
        client.configure(queue, Map.of("ordered", false, "retryLimit", 5));
        client.configure(queue, Map.of("retryLimit", 20));
    }

    private void delete() {
        assertEquals(200, broker.http().delete("/api/v1/resources/queues/" + queue).status());
    }

    private String options() {
        JsonNode options = broker.http().get("/api/v1/resources/queues/" + queue).json().path("options");
        return options.path("ordered") + " " + options.path("retryLimit");
    }

    @Test
    void aConsumerDeclaresItsQueueAgainWhileItIsIdleAndBeforeItsFirstMessage() {
        List<String> seen = new CopyOnWriteArrayList<>();
        try (Consumer _ = client.handlerTimeout(Duration.ofMinutes(1)).consume(subscription, (_, _) -> {
            seen.add(options());
            return new Step();
        })) {
            await().until(() -> broker.waitingPops(queue) == 1);
            delete();
            await().until(this::options, AS_DECLARED::equals);

            delete();
            broker.push(queue, "p", null, 1);
            await().until(() -> !seen.isEmpty());
            assertEquals(AS_DECLARED, seen.getFirst());
        }
    }

    @Test
    void aWaitWithoutALeaseEndsWhenItsQueueIsANewOne() {
        client.pop(subscription, 1, Duration.ZERO);
        CompletableFuture<Response> ready = broker.http().sendAsync("GET", Pops.readyPath(subscription, Duration.ofSeconds(60)), null);
        await().until(() -> broker.waitingPops(queue) == 1);

        delete();

        assertEquals("{\"ready\":true}", ready.join().text());
    }

    @Test
    void aPopDeclaresOnlyANewQueue() {
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "retryLimit", 1));
        client.pop(subscription, 1, Duration.ZERO);
        assertEquals("false 1", options());

        delete();
        client.pop(subscription, 1, Duration.ZERO);
        assertEquals(AS_DECLARED, options());

        broker.http().post("/api/v1/configure", Map.of("queue", queue, "retryLimit", 2));
        client.pop(subscription, 1, Duration.ZERO);
        assertEquals("false 2", options());
    }

    /** A pop creates a queue with a shorter lease than configure does. */
    @Test
    void theLeaseIsThatOfTheFirstDeclarationUnlessTheNewQueueHasBeenConfigured() {
        delete();
        client.pop(subscription, 1, Duration.ZERO);
        assertEquals(300, client.options(queue).orElseThrow().tree().get("leaseTime").asInt());

        delete();
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "leaseTime", 10));
        await().until(() -> client.pop(subscription, 1, Duration.ZERO).isEmpty() && options().equals(AS_DECLARED));
        assertEquals(10, client.options(queue).orElseThrow().tree().get("leaseTime").asInt());
    }

    @Test
    void theOptionsOfAQueueThatTheClientHasSetUpAnewDoNotComeBack() {
        delete();
        client.configure(queue, Map.of("retryLimit", 7));
        delete();

        client.pop(subscription, 1, Duration.ZERO);

        assertEquals("true 7", options());
    }

    @Test
    void aConsumerOfJakartaMessagingDeclaresItToo() {
        try (JMSContext jms = new LockstepConnectionFactory(client).createContext()) {
            jms.createConsumer(jms.createQueue(queue)).setMessageListener(_ -> { });
            await().until(() -> broker.waitingPops(queue) > 0);

            delete();

            await().until(this::options, AS_DECLARED::equals);
        }
    }
}
