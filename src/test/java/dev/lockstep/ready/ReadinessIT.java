package dev.lockstep.ready;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Race;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pops find committed messages, partitions take turns, and groups stay registered. */
@ArquillianTest
@RunAsClient
class ReadinessIT {
    private static final String ALL = "consumerGroup=g&subscriptionMode=all";
    /** The product needs a second; the rest is for a busy machine. */
    private static final Duration SOON = Duration.ofSeconds(20);

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String queue = Broker.unique("ready");

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    /** Adds a message in its own partition by SQL, so the server gets no event. */
    private void insertSilently() {
        database.execute("""
            with made as (
                insert into lockstep.partition (queue_id, name, next_offset, last_created_at)
                select id, 'silent', 1, clock_timestamp() from lockstep.queue where name = ?
                returning id)
            insert into lockstep.message (partition_id, message_offset, message_id, transaction_id, created_at, payload)
            select id, 0, gen_random_uuid(), 'silent', clock_timestamp(), '"silent"' from made""", queue);
    }

    private static List<String> partitions(Response pop) {
        return Broker.messages(pop).stream().map(message -> message.get("partition").textValue()).toList();
    }

    /** Each takes three partitions out of the index, and needs one. */
    @Test
    void noPopIsEmptyBecauseOthersLookAtMorePartitionsThanTheyClaim() {
        String query = ALL + "&batch=1&partitions=3";
        broker.pop(queue, query);
        broker.push(IntStream.range(0, 12).mapToObj(i -> Broker.item(queue, "p" + i, "m", i)).toList());

        assertEquals(Collections.nCopies(12, 200), Race.of(12, caller -> broker.pop(queue, query).status()));
    }

    @Test
    void findsAMessageWithoutAnEventWhileOthersHaveABacklog() {
        for (int i = 0; i < 10; i++) {
            broker.push(IntStream.range(0, 100).mapToObj(message -> Broker.item(queue, "p" + message % 5, null, message)).toList());
        }
        broker.pop(queue, ALL + "&autoAck=true&batch=1");
        insertSilently();
        Awaitility.await().atMost(SOON).until(() -> partitions(broker.pop(queue, ALL + "&autoAck=true&batch=1")).contains("silent"));
    }

    @Test
    void wakesAWaitingPopWithoutAnEvent() throws Exception {
        broker.pop(queue, ALL);
        CompletableFuture<Response> pop = broker.popAsync(queue, ALL + "&wait=true&timeout=30000");
        insertSilently();
        assertEquals(List.of("silent"), partitions(pop.get(SOON.toSeconds(), TimeUnit.SECONDS)));
    }

    @Test
    void bringsAsManyPartitionsAsAreReadyThoughOthersTurnOutEmpty() {
        broker.pop(queue, ALL);
        broker.push(IntStream.range(0, 20).mapToObj(i -> Broker.item(queue, "p" + i, null, i)).toList());
        database.execute("""
            insert into lockstep.cursor (partition_id, consumer_group, committed)
            select p.id, 'g', 0 from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ? and p.name < 'p19'""", queue);

        assertEquals(9, partitions(broker.pop(queue, ALL + "&batch=50&partitions=9")).size());
    }

    @Test
    void servesThePartitionThatWasServedLongestAgo() {
        broker.push(queue, "a", null, 1);
        assertEquals(List.of("a"), take());
        broker.push(queue, "b", null, 1);
        assertEquals(List.of("b"), take());
        broker.push(queue, "b", null, 2);
        broker.push(queue, "a", null, 2);
        assertEquals(List.of("a"), take());
        assertEquals(List.of("b"), take());
    }

    private List<String> take() {
        return partitions(broker.pop(queue, ALL + "&autoAck=true&batch=1"));
    }

    /** With mode new, a group that is registered too late would miss messages that are pushed right after the deletion. */
    @ParameterizedTest
    @ValueSource(strings = {"/api/v1/consumer-groups/g/queues/", "/api/v1/resources/queues/"})
    void deliversToAWaitingPopWhatIsPushedRightAfterADeletion(String path) throws Exception {
        broker.push(queue, "p", null, "old");
        CompletableFuture<Response> pop = broker.popAsync(queue, "consumerGroup=g&subscriptionMode=new&wait=true&timeout=30000");
        awaitRegistration();

        assertEquals(200, broker.http().delete(path + queue).status());
        broker.push(queue, "p", null, "new");

        List<JsonNode> messages = Broker.messages(pop.get(SOON.toSeconds(), TimeUnit.SECONDS));
        assertEquals("new", messages.get(0).get("data").textValue());
    }

    @Test
    void registersTheGroupOfAWaitingPopAgain() {
        CompletableFuture<Response> pop = broker.popAsync(queue, ALL + "&wait=true&timeout=60000");
        awaitRegistration();
        broker.http().delete("/api/v1/resources/queues/" + queue);
        awaitRegistration();
        database.execute("delete from lockstep.consumer_group g using lockstep.queue q where q.id = g.queue_id and q.name = ?", queue);
        awaitRegistration();
        broker.push(queue, "p", null, 1);
        assertEquals(List.of("p"), partitions(pop.join()));
    }

    private void awaitRegistration() {
        Awaitility.await().atMost(SOON).pollInterval(Duration.ofMillis(20)).until(() -> database.number("""
            select count(*) from lockstep.queue q join lockstep.consumer_group g on g.queue_id = q.id where q.name = ? and g.name = 'g'""", queue) == 1);
    }

    @Test
    void discoversQueuesOfHigherPriorityFirst() {
        String namespace = Broker.unique("ns");
        for (int priority : new int[] {0, 7, 3}) {
            broker.http().post("/api/v1/configure", Map.of("queue", queue + priority, "namespace", namespace, "options",
                Map.of("priority", priority)));
            broker.push(List.of(Broker.item(queue + priority, "p", null, priority), Broker.item(queue + priority, "p", null, priority)));
        }
        List<Integer> order = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            Response pop = broker.http().get("/api/v1/pop?namespace=" + namespace + "&batch=1&autoAck=true&" + ALL);
            order.add(Broker.messages(pop).get(0).get("data").intValue());
        }
        assertEquals(List.of(7, 7, 3, 3, 0, 0), order);
        assertTrue(Broker.messages(broker.http().get("/api/v1/pop?namespace=" + namespace + "&" + ALL)).isEmpty());
    }
}
