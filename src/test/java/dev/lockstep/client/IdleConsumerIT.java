package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests of a consumer that has nothing to do. */
@ArquillianTest
@RunAsClient
class IdleConsumerIT extends ConsumerFixture {
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private Gateway gateway(UnaryOperator<String> paths) throws IOException {
        return new Gateway(step -> null, answer -> answer, path -> {
            // the group is checked once, before the first pop, and heartbeats are the client's
            if (!path.endsWith("/heartbeat") && (!path.equals("/api/v1/pull/check") || !requests.isEmpty())) {
                requests.add(path);
            }
            return paths.apply(path);
        });
    }

    private boolean isWaiting() {
        return !requests.isEmpty() && requests.get(requests.size() - 1).contains("/ready");
    }

    /** The gateway keeps its request to the server open after the consumer has gone. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void waitsInOneRequestThatLeasesNothing(boolean ordered) throws IOException {
        queue.configure("ordered", ordered);
        try (Gateway gateway = gateway(path -> path.replace("timeout=30000", "timeout=60000"))) {
            consumers.add(gateway.client(Duration.ZERO).consume(subscription, pool, (message, transaction) -> DONE));
            await().until(() -> requests.size() >= 2);
            await().during(Duration.ofSeconds(1)).until(() -> requests.size() == 2);

            queue.push(1);
            await().atMost(Duration.ofSeconds(30)).until(() -> queue.depth("g") == 0 && isWaiting());
            consumers.get(0).close();
            queue.push(2);
            assertEquals(1, queue.one().get("deliveryAttempt").asInt());
        }
    }

    @Test
    void keepsToShortPopsIfTheServerLacksTheRoute() throws IOException {
        try (Gateway gateway = gateway(path -> path.replace("/ready", "/unknown"))) {
            consumers.add(gateway.client(Duration.ZERO).consume(subscription, pool, (message, transaction) -> DONE));
            await().until(() -> requests.size() >= 4);
            assertEquals(List.of(false, true, false, false), requests.stream().limit(4).map(path -> path.contains("/ready")).toList());
            assertEquals(Optional.empty(), consumers.get(0).failure());
            queue.push(1);
            awaitRows();
            consumers.get(0).close();
            queue.push(2);
            assertEquals(1, queue.one().get("deliveryAttempt").asInt());
        }
    }

    /** A thread that is due to wake by itself is {@code TIMED_WAITING}. */
    @Test
    void itsWatchingThreadsSleepBeforeAndAfterAJob() {
        consumers.add(client.consume(subscription, (message, delivery) -> null));
        awaitSleep();
        queue.push(1);
        awaitRows();
        awaitSleep();
    }

    /** Three threads watch, and one creates the threads that send acks. */
    private void awaitSleep() {
        await().during(Duration.ofMillis(300)).until(() -> Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> thread.getName().startsWith("lockstep-leases-of-" + queue.name()))
            .map(Thread::getState).toList().equals(Collections.nCopies(4, Thread.State.WAITING)));
    }

    @Test
    void theRouteSaysWhetherToPop() {
        String path = "/api/v1/pop/queue/" + queue.name() + "/ready?consumerGroup=g&timeout=";
        assertEquals("{\"ready\":false}", Http.ofTestServer().get(path + 1).text());
        assertEquals(400, Http.ofTestServer().get(path + "soon").status());
        queue.push(1);
        assertEquals("{\"ready\":true}", Http.ofTestServer().get(path + 60_000).text());
        assertEquals(1, queue.one().get("deliveryAttempt").asInt());
    }
}
