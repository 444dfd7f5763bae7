package dev.lockstep.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.documents.ApiDocument.Operation;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestQueue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No number that the server accepts makes a later call fail. */
@ArquillianTest
@RunAsClient
class LargestNumbersIT {
    private static final List<String> OF_QUEUE = List.of("resources/queues/%s", "resources/queues/%s/depth",
        "resources/queues/%s/delayed", "resources/partitions?queue=%s", "messages?queue=%s", "status/queues/%s", "timers/%s");
    private static final List<String> OF_SERVER = List.of("consumer-groups", "consumer-groups/lagging", "resources/queues",
        "resources/overview", "status", "attention", "schedules", "timers");

    private final Broker broker = Broker.ofTestServer();
    private final Http http = broker.http();
    private final List<String> failures = new ArrayList<>();

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    /** A {@link Scenario} turns it on. */
    @AfterEach
    void stopRecordingSteps() {
        http.post("/api/v1/system/steps", Map.of("enabled", false));
    }

    @ParameterizedTest
    @CsvSource({"true,queue", "true,/key", "false,queue", "false,/key"})
    void theLargestPositionHoldsBackOnlyItsPartition(boolean ordered, String limitKey) {
        TestQueue queue = new TestQueue("ordered", ordered, "maxLeased", limitKey.equals("queue") ? 0 : 10, "limitKey", limitKey);
        queue.push("passed");
        queue.one();
        StepRequest step = new StepRequest().position(queue.name(), "g", "Default", Long.MAX_VALUE)
            .position(queue.name(), "g", "empty", Long.MAX_VALUE);
        assertTrue(broker.commit(step).json().get("success").asBoolean());
        queue.push("passed too");
        queue.push("wanted", "partition", "other");
        assertEquals(List.of(), queue.pop());
        assertEquals(1, queue.depth("g"));
        assertEquals(List.of("wanted"),
            TestQueue.payloads(Broker.messages(broker.pop(queue.name(), "consumerGroup=g&partitions=3&wait=true"))));
        assertEquals(Long.MAX_VALUE, broker.position("g", queue.name(), "Default"));
        read("the position", OF_QUEUE, queue.name());
        read("the position", OF_SERVER, "");
        queue.seekToStart("g");
        assertEquals(List.of("passed", "passed too"), queue.drain("g"));
        assertEquals(List.of(), failures);
    }

    @Test
    void everyRouteThatReadsServesTheLargestPosition() {
        Scenario scenario = new Scenario(http);
        StepRequest step = new StepRequest();
        List.of("Default", "customer-123").forEach(partition ->
            step.position(scenario.fill("orders"), scenario.fill("billing"), partition, Long.MAX_VALUE));
        assertTrue(broker.commit(step).json().get("success").asBoolean());
        assertAllIsReadable(scenario);
    }

    @Test
    void everyRouteThatReadsServesTheLargestOptions() {
        Scenario scenario = new Scenario(http);
        Map<String, Object> options = new LinkedHashMap<>(Map.of("retentionEnabled", true));
        List.of("leaseTime", "retryLimit", "dedupWindowSeconds", "delayedProcessing", "windowBuffer", "retentionSeconds",
            "completedRetentionSeconds", "maxWaitTimeSeconds", "maxDeliveries", "maxBacklog")
            .forEach(option -> options.put(option, Long.MAX_VALUE));
        for (String queue : List.of("orders", "invoices")) {
            assertEquals(200, http.post("/api/v1/configure", Map.of("queue", scenario.fill(queue), "options", options)).status());
        }
        assertAllIsReadable(scenario);
    }

    private void assertAllIsReadable(Scenario scenario) {
        ApiDocument document = ApiDocument.of(http);
        check("a refresh", http.post("/api/v1/stats/refresh", Map.of()));
        document.operations().values().stream().filter(operation -> operation.verb().equals("GET"))
            .map(operation -> ExampleCalls.path(document, operation, scenario).replaceFirst("timeout=\\d+", "timeout=1"))
            .forEach(path -> check(path, http.get(path)));
        assertEquals(List.of(), failures);
    }

    /** Sends the example of each operation with each of its numbers at the largest value. */
    @Test
    @Tag("release")
    void everyNumberOfTheApiMayBeAsLargeAsItsSchemaAllows() {
        ApiDocument document = ApiDocument.of(http);
        Scenario unchanged = new Scenario(http);
        for (Operation operation : document.operations().values()) {
            inQuery(document, operation, unchanged);
            Map<List<String>, Long> numbers = new LinkedHashMap<>();
            findNumbers(document.schemas(), document.requestBody(operation).path("schema"), List.of(), numbers);
            numbers.forEach((path, largest) -> inBody(document, operation, path, largest));
        }
        read("all", OF_SERVER, "");
        assertEquals("", String.join("\n", failures));
    }

    private void inQuery(ApiDocument document, Operation operation, Scenario unchanged) {
        for (JsonNode parameter : document.parameters(operation)) {
            JsonNode schema = document.schemas().resolve(parameter.path("schema"));
            if (parameter.get("in").asText().equals("query") && isNumber(schema)) {
                boolean changes = !operation.verb().equals("GET") || operation.path().startsWith("/api/v1/pop");
                Scenario scenario = changes ? new Scenario(http) : unchanged;
                String name = parameter.get("name").asText();
                String path = ExampleCalls.path(document, operation, scenario).replaceFirst("(?<=[?&])" + name + "=[^&]*&?", "");
                String what = operation + " " + name;
                check(what, http.send(operation.verb(), path + (path.contains("?") ? "&" : "?") + name + "=" + largest(schema), null,
                    Map.of()));
                if (changes) {
                    useQueues(what, scenario);
                }
            }
        }
    }

    private void inBody(ApiDocument document, Operation operation, List<String> path, long largest) {
        JsonNode body = document.requestBody(operation).get("example").deepCopy();
        if (set(body, path, largest)) {
            Scenario scenario = new Scenario(http);
            String what = operation + " " + String.join("/", path);
            check(what, http.send(operation.verb(), ExampleCalls.path(document, operation, scenario), scenario.fill(Json.write(body)),
                Map.of()));
            useQueues(what, scenario);
        }
    }

    private void useQueues(String what, Scenario scenario) {
        String orders = scenario.fill("orders");
        check(what + ", then a push", broker.push(orders, "customer-123", "later", 1));
        for (String group : List.of("billing", "audit")) {
            Http.Response pop = check(what + ", then a pop", broker.pop(orders, "partitions=2&consumerGroup=" + scenario.fill(group)));
            if (pop.status() == 200) {
                check(what + ", then a failure", broker.ack(Broker.messages(pop).get(0), "failed"));
            }
        }
        read(what, OF_QUEUE, orders);
    }

    private void read(String what, List<String> paths, String queue) {
        paths.stream().map(path -> path.replace("%s", queue)).forEach(path -> {
            Http.Response response = http.get("/api/v1/" + path);
            if (response.status() != 200) {
                failures.add(what + ", then " + path + ": " + response.status());
            }
        });
    }

    private Http.Response check(String what, Http.Response response) {
        if (response.status() >= 500) {
            failures.add(what + ": " + response.status());
        }
        return response;
    }

    /** In a path, {@code *} stands for each element of an array. */
    private static void findNumbers(JsonSchema schemas, JsonNode reference, List<String> path, Map<List<String>, Long> found) {
        JsonNode schema = schemas.resolve(reference);
        if (isNumber(schema)) {
            found.put(path, largest(schema));
        }
        schema.path("properties").properties().forEach(field -> findNumbers(schemas, field.getValue(), below(path, field.getKey()), found));
        if (schema.has("items")) {
            findNumbers(schemas, schema.get("items"), below(path, "*"), found);
        }
        Stream.of("oneOf", "anyOf", "allOf").forEach(kind -> schema.path(kind).forEach(one -> findNumbers(schemas, one, path, found)));
    }

    private static List<String> below(List<String> path, String name) {
        return Stream.concat(path.stream(), Stream.of(name)).toList();
    }

    private static boolean isNumber(JsonNode schema) {
        return schema.path("type").toString().matches(".*\"(integer|number)\".*");
    }

    private static long largest(JsonNode schema) {
        return schema.path("maximum").asLong(schema.path("format").asText().equals("int32") ? Integer.MAX_VALUE : Long.MAX_VALUE);
    }

    /** Returns false if the example has no place for the number. */
    private static boolean set(JsonNode node, List<String> path, long number) {
        List<String> rest = path.subList(1, path.size());
        if (node instanceof ObjectNode object && !path.get(0).equals("*")) {
            if (rest.isEmpty()) {
                object.put(path.get(0), number);
            } else if (rest.equals(List.of("*"))) {
                object.putArray(path.get(0)).add(number);
            } else {
                return set(object.has(path.get(0)) || rest.get(0).equals("*") ? object.path(path.get(0)) : object.putObject(path.get(0)),
                    rest, number);
            }
            return true;
        }
        boolean isSet = false;
        for (JsonNode element : node.isArray() && path.get(0).equals("*") ? node : List.<JsonNode>of()) {
            isSet |= set(element, rest, number);
        }
        return isSet;
    }
}
