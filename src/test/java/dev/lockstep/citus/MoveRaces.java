package dev.lockstep.citus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.StepRequest;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** Pairs of calls that compete for the same rows, one for each of two nodes. */
final class MoveRaces {
    private static final String GROUP = "consumerGroup=racers&subscriptionMode=all&batch=1&leaseSeconds=600";
    private static final String STEP = "/api/v1/transaction";

    private final Broker broker;

    /** The calls, and the check of their two responses and of what they left. */
    record Pair(String name, Function<Broker, Response> first, Function<Broker, Response> second, Consumer<List<Response>> check) {
        Pair(String name, Function<Broker, Response> both, Consumer<List<Response>> check) {
            this(name, both, both, check);
        }
    }

    MoveRaces(Broker broker) {
        this.broker = broker;
    }

    /** Stores what the calls compete for. */
    List<Pair> prepare() {
        return List.of(steps("the same step", Map.of()), steps("the same step on a work queue", Map.of("ordered", false)),
            pops("two pops", Map.of()), pops("two pops of a work queue", Map.of("ordered", false)), limitedPops(), pushes(),
            repeatedCall(), increments(), timer(), schedule(), options());
    }

    /** A queue whose partitions and cursors exist, with one unread message in each partition. */
    private String queue(Map<String, Object> options, String... partitions) {
        String queue = Broker.unique("race");
        assertEquals(200, configure(broker, queue, options).status());
        for (String partition : partitions) {
            broker.push(List.of(Broker.item(queue, partition, "read", 0), Broker.item(queue, partition, "unread", 1)));
            assertEquals(200, broker.ack(Broker.messages(pop(broker, queue, partition)).get(0), "completed").status());
        }
        return queue;
    }

    private Pair steps(String name, Map<String, Object> options) {
        JsonNode message = Broker.messages(pop(broker, queue(options, "Default"), "Default")).get(0);
        String output = queue(Map.of(), "Default");
        return new Pair(name, node -> node.commit(new StepRequest().ack(message).push(output, "Default", null, 2)), responses -> {
            assertEquals(List.of("", "rejected_ack"), sorted(responses, "/reason"));
            assertEquals(3, broker.drain(output).size());
        });
    }

    private Pair pops(String name, Map<String, Object> options) {
        String queue = queue(options, "Default");
        return new Pair(name, node -> pop(node, queue, "Default"), MoveRaces::assertOneMessage);
    }

    private Pair limitedPops() {
        String queue = queue(Map.of("maxLeased", 1), "a", "b");
        return new Pair("two pops at a limit", node -> pop(node, queue, "a"), node -> pop(node, queue, "b"), MoveRaces::assertOneMessage);
    }

    private Pair pushes() {
        String queue = queue(Map.of(), "Default");
        return new Pair("two pushes", node -> node.push(queue, "Default", null, 2), any -> assertEquals(4, broker.drain(queue).size()));
    }

    private Pair repeatedCall() {
        String queue = queue(Map.of(), "Default");
        StepRequest step = new StepRequest().push(queue, "Default", null, 2);
        return new Pair("one Idempotency-Key", node -> node.http().send("POST", STEP, step, Map.of("Idempotency-Key", queue)), both -> {
            assertEquals(both.get(0).json(), both.get(1).json());
            assertEquals(3, broker.drain(queue).size());
        });
    }

    private Pair increments() {
        String key = Broker.unique("count");
        StepRequest step = new StepRequest().increment("races", key);
        broker.commit(step);
        return new Pair("two increments", node -> node.commit(step), any -> assertEquals(3, broker.key("races", key).get("value").asInt()));
    }

    private Pair timer() {
        String key = Broker.unique("timer");
        broker.commit(new StepRequest().timer("races", key, 3_600_000));
        return new Pair("two cancellations of a timer", node -> node.http().delete("/api/v1/timers/races/" + key),
            responses -> assertEquals(List.of("absent", "cancelled"), sorted(responses, "/status")));
    }

    private Pair schedule() {
        String path = "/api/v1/schedules/" + Broker.unique("schedule");
        broker.http().put(path, Map.of("cron", "@yearly", "queue", "races", "payload", 1));
        return new Pair("two changes of a schedule", node -> node.http().post(path + "/pause", Map.of()),
            node -> node.http().put(path, Map.of("cron", "@yearly", "queue", "races", "payload", 2)), any -> {
                JsonNode stored = broker.http().get(path).json();
                assertEquals("true 2", stored.get("paused") + " " + stored.get("payload"));
            });
    }

    private Pair options() {
        String queue = queue(Map.of());
        return new Pair("two changes of a queue", node -> configure(node, queue, Map.of("leaseTime", 7)),
            node -> configure(node, queue, Map.of("retryLimit", 8)), any -> {
                JsonNode stored = configure(broker, queue, Map.of()).json();
                assertEquals("7 8", stored.findPath("leaseTime") + " " + stored.findPath("retryLimit"));
            });
    }

    private static Response pop(Broker node, String queue, String partition) {
        return node.pop(queue + "/partition/" + partition, GROUP);
    }

    private static Response configure(Broker node, String queue, Map<String, Object> options) {
        return node.http().post("/api/v1/configure", Map.of("queue", queue, "options", options));
    }

    private static void assertOneMessage(List<Response> pops) {
        assertEquals(1, pops.stream().mapToInt(pop -> Broker.messages(pop).size()).sum());
    }

    private static List<String> sorted(List<Response> responses, String field) {
        return responses.stream().map(response -> response.json().at(field).asText()).sorted().toList();
    }
}
