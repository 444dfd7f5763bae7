package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.RemoteLockstep.Consuming;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** What a consumer learns of its group before the first pop. */
@ArquillianTest
@RunAsClient
class GroupChecksIT extends ConsumerFixture {
    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private long oldMessages(String group, boolean fromStart) {
        return Broker.ofTestServer().http().post("/api/v1/pull/check",
            Map.of("queue", queue.name(), "consumerGroup", group, "fromStart", fromStart)).json().get("oldMessages").asLong();
    }

    @Test
    void countsOldMessagesOnlyForANewGroupThatWouldGetThemAgain() {
        queue.pushAll(List.of(1, 2, 3));
        assertEquals(0, oldMessages("g", true));

        queue.drain("first");

        assertEquals(List.of(3L, 0L, 0L), List.of(oldMessages("g", true), oldMessages("g", false), oldMessages("first", true)));
    }

    /** Starts each group as a Spring application does, and then once more. */
    public static final class Service {
        public static void main(String[] arguments) throws InterruptedException {
            LockstepClient client = new LockstepClient(URI.create(arguments[0]));
            for (Subscription one : List.of(Subscription.to(arguments[1], "all"),
                    Subscription.to(arguments[1], "some").where("data = 2"))) {
                client.registerGroup(one);
                CountDownLatch called = new CountDownLatch(1);
                Consumer consumer = client.consume(one, (message, delivery) -> {
                    called.countDown();
                    return new Step();
                });
                called.await();
                consumer.close();
                client.registerGroup(one);
            }
        }
    }

    /** In a JVM of its own, because JBoss Modules swallows the log of the tests. */
    @Test
    void aNewGroupLogsOnceHowManyOldMessagesItGets() throws IOException {
        queue.pushAll(List.of(1, 2));
        queue.drain("first");

        Process service = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-cp", ConsumerTest.classPathOfService(),
            Service.class.getName(), Gateway.SERVER.toString(), queue.name()).redirectErrorStream(true).start();

        String log = new String(service.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(List.of("all", "some"), Pattern.compile("new group (\\w+) .* up to 2 messages that others have read.*fromNow")
            .matcher(log).results().map(line -> line.group(1)).toList(), log);
    }

    @Test
    void aConsumerWhoseFilterWasRemovedTakesNothingUntilTheGroupHasNoneEither() {
        client.registerGroup(subscription.where("data = 1"));
        queue.push(1);

        Consuming consumer = consume((message, transaction) -> DONE);

        await().until(() -> consumer.failure().isPresent());
        assertTrue(consumer.failure().orElseThrow().getMessage().contains("Repeat that filter in the code, or send a blank where"));
        assertEquals(0, calls.get());
        Broker.ofTestServer().http().post("/api/v1/consumer-groups/g/subscription", Map.of("queue", queue.name(), "where", ""));
        queue.push(2);
        awaitRows("1", "2");
    }

    @Test
    void aNodeWithoutTheRouteIsAskedOnce() throws IOException {
        queue.pushAll(List.of(1, 2));
        try (Gateway gateway = new Gateway()) {
            gateway.without("/api/v1/pull/check");
            try (Consumer consumer = gateway.client(Duration.ofSeconds(5)).consume(subscription, (message, delivery) -> new Step())) {
                await().until(() -> queue.depth("g") == 0);
            }
            assertEquals(1, gateway.calls("/pull/check"));
        }
    }
}
