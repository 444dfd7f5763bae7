package dev.lockstep.intake;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestQueue;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What operators and other consumers meet while a transaction that has acked in SQL stays open. */
@ArquillianTest
@RunAsClient
class OpenAckIT extends SqlCase {
    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private static <T> CompletableFuture<T> start(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, task -> new Thread(task).start());
    }

    private Response operate(String action, TestQueue queue, String group) {
        String ofGroup = "/api/v1/consumer-groups/" + group + "/queues/" + queue.name();
        return switch (action) {
            case "purge" -> broker.http().delete("/api/v1/resources/queues/" + queue.name() + "/messages");
            case "delete" -> broker.http().delete("/api/v1/resources/queues/" + queue.name());
            case "seek" -> broker.http().post(ofGroup + "/seek", Map.of("toEnd", true));
            case "leave" -> broker.http().delete(ofGroup);
            default -> broker.http().delete("/api/v1/consumer-groups/" + group);
        };
    }

    private List<JsonNode> pop(TestQueue queue, String partition, String group) {
        return Broker.messages(broker.http().get(
            "/api/v1/pop/queue/" + queue.name() + "/partition/" + partition + "?subscriptionMode=all&batch=1&consumerGroup=" + group));
    }

    @ParameterizedTest
    @CsvSource({"purge, Default", "delete, Default", "seek, Default", "leave, Default", "dissolve, Default", "purge, named",
        "seek, named", "dissolve, named"})
    void onlyTheOperatorWaits(String action, String partition) {
        TestQueue queue = new TestQueue("ordered", false);
        String group = queue.name();
        queue.pushAll(List.of("a", "b", "c", "d"));
        JsonNode earlier = pop(queue, "Default", group).get(0);
        queue.push("e", "partition", partition);
        sql.ack(pop(queue, partition, group).get(0));

        CompletableFuture<Response> operator = start(() -> operate(action, queue, group));
        await().until(() -> database.number(
            "select count(*) from pg_stat_activity where wait_event = 'PgSleep' or wait_event_type = 'Lock'") > 0);

        queue.push("beside");
        try (SqlSession other = SqlSession.open()) {
            other.run("set lock_timeout = '5s'").ack(pop(queue, "Default", group).get(0)).commit();
        }
        sql.ack(earlier);
        assertFalse(operator.isDone());
        sql.commit();
        assertEquals(200, operator.join().status());
    }

    @Test
    void anOperatorDoesNotWaitForAnotherGroup() {
        TestQueue queue = new TestQueue("ordered", false);
        queue.push("a");
        queue.one("consumerGroup", "other");
        sql.ack(queue.one());

        assertEquals(200, operate("seek", queue, "other").status());
    }

    @Test
    void aPurgeGetsThroughConsumersThatAlwaysHaveAnAckOpen() {
        TestQueue queue = new TestQueue("ordered", false);
        queue.pushAll(IntStream.range(0, 2000).boxed().toList());
        AtomicBoolean isPurged = new AtomicBoolean();
        List<CompletableFuture<Boolean>> consumers = IntStream.range(0, 4).mapToObj(any -> start(() -> {
            try (SqlSession own = SqlSession.open()) {
                while (!isPurged.get()) {
                    for (JsonNode message : queue.pop("batch", 20)) {
                        String state = own.attempt("select lockstep.ack(?), pg_sleep(0.1)", message.get("receipt").asText());
                        assertTrue(state.equals(SqlSession.OK) || state.equals("LK002"), state);
                        own.commit();
                    }
                }
                return true;
            }
        })).toList();
        await().until(() -> queue.depth("g") < 1990);

        Response purge = operate("purge", queue, "g");
        isPurged.set(true);

        consumers.forEach(CompletableFuture::join);
        assertEquals(200, purge.status(), purge::text);
        assertEquals(0, queue.depth("g"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anExtensionReportsTheEndThatAHeldMessageKeeps(boolean ordered) {
        TestQueue queue = new TestQueue("ordered", ordered);
        queue.pushAll(List.of("a", "b"));
        JsonNode held = queue.pop("batch", 2, "leaseSeconds", 600).get(0);
        sql.ack(held);

        JsonNode answer = broker.http().post("/api/v1/lease/" + held.get("leaseId").asText() + "/extend", Map.of("seconds", 7200)).json();

        assertTrue(answer.get("success").asBoolean());
        assertTrue(Instant.parse(answer.get("newExpiresAt").asText()).isBefore(Instant.now().plusSeconds(601)), answer::toString);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHeldMessageIsAtWorkAfterItsLeaseHasEnded(boolean ordered) {
        TestQueue queue = new TestQueue("ordered", ordered, "maxLeased", 1);
        queue.pushAll(List.of("a", "b"));
        ackAndOutlastLease("savepoint s; select lockstep.ack(?); release s", queue.one());

        assertEquals(List.of(), queue.pop());
        assertEquals("1 0", runningAndRetrying(queue));
        sql.rollback();
        assertEquals("0 1", runningAndRetrying(queue));
        assertEquals(1, await().until(queue::pop, popped -> !popped.isEmpty()).size());
    }

    private String runningAndRetrying(TestQueue queue) {
        JsonNode group = broker.http().get("/api/v1/resources/queues/" + queue.name() + "/states").json().at("/groups/0");
        return group.get("running") + " " + group.get("retrying");
    }
}
