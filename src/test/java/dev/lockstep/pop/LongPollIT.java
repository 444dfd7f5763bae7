package dev.lockstep.pop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Management;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** The cost of waiting pops, and when they are answered. */
@ArquillianTest
@RunAsClient
class LongPollIT {
    /** The connection on which the node listens for notifications. */
    private static final int LISTENING = 1;
    private static final int MANY = 500;
    private static final String WAIT = "wait=true&timeout=55000&subscriptionMode=all&autoAck=true&batch=1&consumerGroup=";

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void fiveHundredWaitingPopsNeedNoThreadsOrDatabaseConnections() throws IOException {
        String queue = Broker.unique("many");
        try (Management management = Management.ofTestServer()) {
            int threads = management.threads();
            List<CompletableFuture<Response>> pops = startWaiting(management, queue, MANY);

            assertTrue(management.threads() < threads + 100, "threads");
            assertEquals(0, database.number("""
                    select count(*) from pg_stat_activity
                    where application_name = 'lockstep' and state like 'idle in transaction%' and xact_start < now() - interval '2 s'"""));
            assertFalse(pops.stream().anyMatch(CompletableFuture::isDone));

            long start = System.nanoTime();
            broker.push(IntStream.range(0, MANY).mapToObj(i -> Broker.item(queue, "p" + i, null, i)).toList());
            List<Integer> answered = pops.stream().map(pop -> only(pop.join()).get("data").intValue()).sorted().toList();
            System.out.printf("wake-up of %d waiting pops by one push: %d ms%n", MANY, millisSince(start));
            assertEquals(IntStream.range(0, MANY).boxed().toList(), answered);
        }
    }

    @Test
    void answersWaitingPopsWhenTheServerIsSuspended() throws Exception {
        try (Management management = Management.ofTestServer()) {
            List<CompletableFuture<Response>> pops = startWaiting(management, Broker.unique("suspended"), 2);
            management.suspend();
            try {
                for (CompletableFuture<Response> pop : pops) {
                    assertEquals(204, pop.get(15, TimeUnit.SECONDS).status());
                }
            } finally {
                management.resume();
            }
        }
    }

    /** The number of waiting pops, once no thread and no database connection works for them any more. */
    private List<CompletableFuture<Response>> startWaiting(Management management, String queue, int pops) {
        broker.pop(queue, "consumerGroup=g&subscriptionMode=all");
        Broker waiting = new Broker(broker.http().overNewConnections());
        List<CompletableFuture<Response>> pending = IntStream.range(0, pops).mapToObj(i -> waiting.popAsync(queue, WAIT + "g")).toList();
        Awaitility.await("waiting pops").atMost(Duration.ofSeconds(60)).until(() ->
            broker.waitingPops(queue) == pops && management.busyTaskThreads() == 0 && management.databaseConnectionsInUse() <= LISTENING);
        return pending;
    }

    @Test
    void losesNoMessageThatArrivesWhenAPopTimesOut() throws Exception {
        String queue = Broker.unique("late");
        Random random = new Random(7);
        int delivered = 0;
        ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
        try {
            for (int i = 0; i < 80; i++) {
                int number = i;
                CompletableFuture<Response> pop = broker.popAsync(queue, "wait=true&timeout=40&subscriptionMode=all&consumerGroup=g");
                clock.schedule(() -> broker.push(queue, "p", null, number), 18_000 + random.nextInt(30_000), TimeUnit.MICROSECONDS).get();
                List<JsonNode> messages = Broker.messages(pop.get(30, TimeUnit.SECONDS));
                delivered += messages.size();
                JsonNode message = messages.isEmpty() ? only(broker.pop(queue, "wait=true&timeout=20000&consumerGroup=g")) : messages.get(0);

                assertEquals(number, message.get("data").intValue());
                assertEquals(1, message.get("deliveryAttempt").intValue(), "attempt of message " + number);
                broker.ack(message, "completed");
            }
        } finally {
            clock.shutdownNow();
        }
        System.out.printf("pops that ended as a push came: %d of 80 got the message%n", delivered);
    }

    private static JsonNode only(Response pop) {
        List<JsonNode> messages = Broker.messages(pop);
        assertEquals(1, messages.size(), pop.text());
        return messages.get(0);
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }
}
