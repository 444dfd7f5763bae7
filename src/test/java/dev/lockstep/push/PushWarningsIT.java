package dev.lockstep.push;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Race;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Each way to push tells its caller of fields that do nothing. */
@ArquillianTest
class PushWarningsIT {
    @Inject
    private Lockstep lockstep;
    @Inject
    private UserTransaction transaction;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void aPushWarnsOfAPriorityWithoutEffect() {
        assertWarnsOfPriority(item -> post("/api/v1/push", Map.of("items", List.of(item, item))));
    }

    @Test
    void soDoesAStep() {
        assertWarnsOfPriority(item -> post("/api/v1/transaction",
            Map.of("operations", List.of(Map.of("type", "push", "items", List.of(item))))));
    }

    @Test
    void soDoesTheCycleOfAStream() {
        Broker broker = Broker.ofTestServer();
        String source = Broker.unique("source");
        JsonNode query = broker.http().post("/streams/v1/queries", Map.of("name", source, "source_queue", source, "config_hash", "1"))
            .json();
        assertWarnsOfPriority(item -> {
            broker.push(source, "p", null, 1);
            JsonNode message = Broker.messages(broker.pop(source, "consumerGroup=g&subscriptionMode=all")).get(0);
            return post("/streams/v1/cycle", Map.of("query_id", query.get("query_id"), "partition_id", message.get("partitionId"),
                "consumer_group", "g", "push_items", List.of(item), "ack", Map.of("transactionId", message.get("transactionId"),
                    "leaseId", message.get("leaseId"), "status", "completed", "count", 1)));
        });
    }

    @Test
    void soDoesJavaWithoutATransaction() {
        assertWarnsOfPriority(this::applyInJava);
    }

    @Test
    void soDoesJavaInATransaction() {
        assertWarnsOfPriority(item -> {
            try {
                transaction.begin();
                List<String> warnings = applyInJava(item);
                transaction.commit();
                return warnings;
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });
    }

    @Test
    void theLogTellsAJavaCaller() throws IOException {
        String logs = System.getProperty("jboss.server.log.dir");
        assumeTrue(logs != null, "this reads WildFly's log");

        lockstep.apply(new Step().push(Push.to(Broker.unique("ordered"), 1).priority(9)));

        // another test may have caused the line of this minute
        assertTrue(Files.readString(Path.of(logs, "server.log")).contains("An application was warned: "));
    }

    @Test
    void callsThatShareACommitGetOnlyTheirOwnWarnings() {
        String queue = Broker.unique("shared");
        Broker.ofTestServer().push(queue, "p", null, 0);

        List<Long> warned = Race.of(8, caller -> IntStream.range(0, 10).mapToObj(i -> item(queue, "p", caller % 2 == 0 ? 4 : 9))
            .filter(item -> !(caller < 4 ? post("/api/v1/push", Map.of("items", List.of(item))) : applyInJava(item)).isEmpty()).count());

        assertEquals(List.of(0L, 10L, 0L, 10L, 0L, 10L, 0L, 10L), warned);
    }

    @Test
    void theWarningOfAnEarlyExpiryNamesItsItem() {
        String queue = Broker.unique("expiry");
        List<Map<String, Object>> items = IntStream.of(1001, 1000)
            .mapToObj(ttl -> Map.<String, Object>of("queue", queue, "payload", 1, "delayMs", 1000, "ttlMs", ttl)).toList();
        String sentence = "ttlMs of %s counts from the push, so the message expires before its delayMs has ended";

        assertEquals(List.of(sentence.formatted("item at index 1")), post("/api/v1/push", Map.of("items", items)));
        assertEquals(List.of(sentence.formatted("operation at index 0")), Warnings.of(() -> lockstep.apply(
            new Step().push(Push.to(queue, 1).delay(Duration.ofSeconds(1)).ttl(Duration.ofSeconds(1))))));
    }

    /** The first call creates the partition. Later ones are committed in a batch, or appended by a function of the database. */
    private static void assertWarnsOfPriority(Function<Map<String, Object>, List<String>> push) {
        String ordered = Broker.unique("ordered");
        String jobs = Broker.unique("jobs");
        post("/api/v1/configure", Map.of("queue", jobs, "options", Map.of("ordered", false)));
        for (int call = 0; call < 3; call++) {
            assertEquals(List.of("priority has no effect on the queue " + ordered + ", which is ordered; ordered=false makes a work queue"),
                push.apply(item(ordered, "Default", 9)));
            assertEquals(List.of("priority has no effect in named partitions of the queue " + jobs + ", which keep their order"),
                push.apply(item(jobs, "p", 0)));
            assertEquals(List.of(), push.apply(item(jobs, "Default", 9)));
            assertEquals(List.of(), push.apply(item(ordered, "p", Push.DEFAULT_PRIORITY)));
        }
    }

    private static Map<String, Object> item(String queue, String partition, int priority) {
        return Map.of("queue", queue, "partition", partition, "payload", 1, "priority", priority);
    }

    private List<String> applyInJava(Map<String, Object> item) {
        return Warnings.of(() -> lockstep.apply(new Step().push(
            Push.to((String) item.get("queue"), 1).partition((String) item.get("partition")).priority((int) item.get("priority")))));
    }

    private static List<String> post(String path, Object body) {
        Response response = Broker.ofTestServer().http().post(path, body);
        assertEquals(2, response.status() / 100, response.text());
        return response.json().findPath("warnings").valueStream().map(JsonNode::asText).toList();
    }
}
