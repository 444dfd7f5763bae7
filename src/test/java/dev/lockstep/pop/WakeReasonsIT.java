package dev.lockstep.pop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.ready.HeldRefills;
import dev.lockstep.ready.ReadinessIndexes;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Everything that makes a message claimable wakes the pops that wait for it. Refills, which would find it too, are held meanwhile. */
@ArquillianTest
class WakeReasonsIT {
    private static final String GROUP = "waiting";
    private static final long WOKEN_SECONDS = 20;

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private String queue;
    private HeldRefills refills;
    @Inject
    private ReadinessIndexes indexes;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeEach
    void nameAQueue() {
        queue = Broker.unique("wake");
    }

    @AfterEach
    void refillAgain() {
        if (refills != null) {
            refills.close();
        }
    }

    @Test
    void aPush() throws Exception {
        CompletableFuture<Response> pop = waitingPop();
        broker.push(queue, "p", "m", "pushed");
        assertWokenWith("pushed", 1, pop);
    }

    @Test
    void eachPushWakesOneOfSeveralPops() {
        int count = 10;
        List<CompletableFuture<Response>> pops = Stream.generate(() -> broker.popAsync(queue,
            "wait=true&timeout=60000&subscriptionMode=all&autoAck=true&batch=1&consumerGroup=" + GROUP)).limit(count).toList();
        for (int i = 1; i <= count; i++) {
            int pushed = i;
            Awaitility.await().pollInSameThread().until(() -> areWaiting(count - pushed + 1));
            // only for one push: a tick may wake a second pop, which finds nothing and needs a refill before it waits again
            try (HeldRefills held = new HeldRefills(indexes, queue)) {
                broker.push(queue, "p", null, pushed);
                Awaitility.await().atMost(Duration.ofSeconds(WOKEN_SECONDS))
                    .until(() -> pops.stream().filter(CompletableFuture::isDone).count() == pushed);
            }
        }
        assertEquals(count, pops.stream().flatMap(pop -> Broker.messages(pop.join()).stream())
            .map(one -> one.get("data")).distinct().count());
    }

    @Test
    void aStep() throws Exception {
        CompletableFuture<Response> pop = waitingPop();
        broker.commit(new StepRequest().push(queue, "p", "m", "of a step"));
        assertWokenWith("of a step", 1, pop);
    }

    @Test
    void aTimerThatFires() throws Exception {
        CompletableFuture<Response> pop = waitingPop();
        broker.commit(new StepRequest().timer(queue, "t", 300));
        assertEquals(true, only(pop).at("/data/fired").booleanValue());
    }

    @Test
    void anAckThatReleasesTheLease() throws Exception {
        JsonNode taken = take("");
        CompletableFuture<Response> pop = waitingPop();
        broker.ack(taken, "retry");
        assertWokenWith("first", 2, pop);
    }

    @Test
    void theEndOfALease() throws Exception {
        take("&leaseSeconds=1");
        assertWokenWith("first", 2, waitingPop());
    }

    @Test
    void aSeek() throws Exception {
        broker.ack(take(""), "completed");
        CompletableFuture<Response> pop = waitingPop();
        broker.http().post("/api/v1/consumer-groups/" + GROUP + "/queues/" + queue + "/seek", Map.of("timestamp", "2020-01-01T00:00:00Z"));
        assertWokenWith("first", 1, pop);
    }

    @Test
    void aPositionThatIsSet() throws Exception {
        broker.ack(take(""), "completed");
        CompletableFuture<Response> pop = waitingPop();
        broker.commit(new StepRequest().position(queue, GROUP, "p", 0));
        assertWokenWith("first", 1, pop);
    }

    @Test
    void theEndOfAPause() throws Exception {
        CompletableFuture<Response> pop = waitingPop();
        long start = System.nanoTime();
        pause(Map.of("queue", queue, "until", database.text("""
                select to_char(clock_timestamp() at time zone 'UTC' + interval '4 seconds', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"')""")));
        broker.push(queue, "p", "m", "paused");
        assertWokenWith("paused", 1, pop);
        assertHasTaken(4, start);
    }

    @Test
    void theRemovalOfAPause() throws Exception {
        CompletableFuture<Response> pop = waitingPop();
        String id = pause(Map.of("queue", queue, "consumerGroup", GROUP));
        broker.push(queue, "p", "m", "paused");
        assertNotYet(pop);
        broker.http().delete("/api/v1/pauses/" + id);
        assertWokenWith("paused", 1, pop);
    }

    private String pause(Map<String, String> pause) {
        return broker.http().post("/api/v1/pauses", pause).json().get("id").asText();
    }

    @Test
    void theEndOfDelayedProcessing() throws Exception {
        configure("delayedProcessing");
        CompletableFuture<Response> pop = waitingPop();
        long start = System.nanoTime();
        broker.push(queue, "p", "m", "ripe");
        assertWokenWith("ripe", 1, pop);
        assertHasTaken(1, start);
    }

    @Test
    void theQuietAfterTheWindowBuffer() throws Exception {
        configure("windowBuffer");
        CompletableFuture<Response> pop = waitingPop();
        long start = System.nanoTime();
        broker.push(queue, "p", "m", "quiet");
        assertWokenWith("quiet", 1, pop);
        assertHasTaken(1, start);
    }

    @Test
    void aPopThatWaitsForOnePartitionAlone() throws Exception {
        broker.push(queue, "other", "m", "other");
        CompletableFuture<Response> pop = pinnedPop("all");
        assertNotYet(pop);
        broker.push(queue, "p", "m", "pinned");
        assertWokenWith("pinned", 1, pop);
    }

    /** Such a pop registers no group, so only the pop itself knows from when on messages are new. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theFirstNewMessageOfOnePartition(boolean hasOldOnes) throws Exception {
        if (hasOldOnes) {
            broker.push(queue, "p", "m1", "old");
        }
        CompletableFuture<Response> pop = pinnedPop("new");
        assertNotYet(pop);
        broker.push(queue, "p", "m2", "new");
        assertWokenWith("new", 1, pop);
    }

    private CompletableFuture<Response> pinnedPop(String subscriptionMode) {
        return waiting(broker.popAsync(queue + "/partition/p", "wait=true&timeout=60000&subscriptionMode=" + subscriptionMode
                + "&consumerGroup=" + GROUP));
    }

    private void configure(String option) {
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of(option, 1)));
    }

    /** Creates a message that the group has leased. */
    private JsonNode take(String query) {
        broker.push(queue, "p", "m", "first");
        return Broker.messages(broker.pop(queue, "subscriptionMode=all&consumerGroup=" + GROUP + query)).get(0);
    }

    private CompletableFuture<Response> waitingPop() {
        return waiting(broker.popAsync(queue, "wait=true&timeout=60000&subscriptionMode=all&consumerGroup=" + GROUP));
    }

    private CompletableFuture<Response> waiting(CompletableFuture<Response> pop) {
        Awaitility.await().atMost(Duration.ofSeconds(60)).pollInSameThread().until(() -> pop.isDone() || areWaiting(1));
        refills = new HeldRefills(indexes, queue);
        return pop;
    }

    private boolean areWaiting(int pops) {
        return indexes.waiting(Caller.DEFAULT_TENANT).stream().anyMatch(some -> some.queue().equals(queue) && some.pops() == pops);
    }

    private static void assertNotYet(CompletableFuture<Response> pop) {
        assertFalse(pop.isDone());
        assertThrows(TimeoutException.class, () -> pop.get(300, TimeUnit.MILLISECONDS));
    }

    private static void assertHasTaken(int seconds, long start) {
        assertTrue(System.nanoTime() - start >= TimeUnit.SECONDS.toNanos(seconds), "the message came early");
    }

    private static void assertWokenWith(String payload, int attempt, CompletableFuture<Response> pop) throws Exception {
        JsonNode message = only(pop);
        assertEquals(payload, message.get("data").textValue());
        assertEquals(attempt, message.get("deliveryAttempt").intValue());
    }

    private static JsonNode only(CompletableFuture<Response> pop) throws Exception {
        List<JsonNode> messages = Broker.messages(pop.get(WOKEN_SECONDS, TimeUnit.SECONDS));
        assertEquals(1, messages.size());
        return messages.get(0);
    }
}
