package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.ServerProcess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Random steps by tokens with random roles. A model from the manual says which are refused, and those must change nothing. */
interface RandomRights {
    List<String> ROLES = List.of("write-only", "consume", "read-only", "read-write", "admin");

    ServerProcess server();

    @Test
    default void commitsAStepOnlyWithTheRightForEachPart() {
        long seed = Long.getLong("model.seed", 1);
        Random dice = new Random(seed);
        String run = "r" + UUID.randomUUID().toString().substring(0, 8);
        List<String> queues = List.of(run + ".a", run + ".ab", run + ".b");
        List<String> patterns = Stream.concat(queues.stream(), Stream.of(run + ".a*", run + ".*", run + ".", "*.a")).toList();
        TestCaller admin = TestCaller.with(server().http(), Map.of("role", "admin"));
        StoredRows stored = StoredRows.named(server().database(), run);
        int steps = Integer.getInteger("model.steps", 80);
        int refused = 0;

        for (int i = 0; i < steps; i++) {
            List<String> roles = new ArrayList<>(dice.nextInt(4) == 0 ? List.of(ROLES.get(dice.nextInt(3))) : List.of());
            dice.ints(1 + dice.nextInt(5), 0, ROLES.size()).forEach(role -> roles.add(ROLES.get(role) + ":"
                + patterns.get(dice.nextInt(patterns.size()))));
            RandomStep step = new RandomStep(admin, roles, "p" + i);
            step.add("push", queues.get(dice.nextInt(queues.size())));
            RandomStep.PARTS.stream().filter(part -> dice.nextInt(5) == 0)
                .forEach(part -> step.add(part, queues.get(dice.nextInt(queues.size()))));
            List<String> before = stored.read();

            Response response = TestCaller.with(server().http(), Map.of("roles", roles)).post("/api/v1/transaction", step.body);

            String told = "seed " + seed + ", step " + i + ": " + roles + " " + step.body + " " + response.text();
            if (step.lacking.isEmpty()) {
                assertTrue(response.json().get("success").asBoolean(), told);
                assertNotEquals(before, stored.read(), told);
                // its timer would fire during a later step
                admin.post("/api/v1/timers", queues.stream().map(queue -> Map.of("op", "cancel", "queue", queue, "timerKey", step.name))
                    .toList());
            } else {
                refused++;
                assertEquals("403 forbidden", response.status() + " " + response.json().get("reason").asText(), told);
                assertTrue(step.lacking.stream().anyMatch(response.json().get("error").asText()::endsWith), told);
                assertEquals(before, stored.read(), told);
            }
        }
        assertTrue(refused > steps / 10 && refused < steps - steps / 10, refused + " were refused");
    }

    /** The body of a step, and the rights that its token lacks for it. */
    final class RandomStep {
        static final List<String> PARTS = List.of("ack", "get", "put", "timer", "after", "position", "pop");

        final Map<String, Object> body = new HashMap<>();
        final List<String> lacking = new ArrayList<>();
        private final Map<String, List<Object>> arrays = new HashMap<>();
        private final TestCaller admin;
        private final List<String> roles;
        private final String name;

        RandomStep(TestCaller admin, List<String> roles, String name) {
            this.admin = admin;
            this.roles = roles;
            this.name = name;
        }

        void add(String part, String queue) {
            switch (part) {
                case "push" -> put("operations", Map.of("type", "push", "queue", queue, "payload", 1), "write-only", queue, "the queue "
                    + queue);
                case "ack" -> put("operations", ack(queue), "consume", queue, "the queue of this partition");
                case "get" -> put("kv", Map.of("op", "get", "ns", queue, "key", "k"), "read-only", queue, "the namespace " + queue);
                case "put" -> put("kv", Map.of("op", "put", "ns", queue, "key", name, "value", 1, "forever", true), "read-write", queue,
                    "the namespace " + queue);
                case "timer" -> put("timers", Map.of("op", "cancel", "queue", queue, "timerKey", "k"), "write-only", queue, "the queue "
                    + queue);
                case "after" -> {
                    put("timers", Map.of("op", "schedule", "queue", queue, "timerKey", name, "txn", "t", "delayMs", 3_600_000,
                        "payload", "MQ==", "after", Map.of("bundle", name, "queues", List.of(queue + "b"))),
                        "write-only", queue, "the queue " + queue);
                    need("read-only or consume", queue + "b", "the queue " + queue + "b");
                }
                case "position" -> {
                    admin.post("/api/v1/push", Map.of("items", List.of(Map.of("queue", queue, "payload", 1))));
                    put("positions", Map.of("queue", queue, "consumerGroup", name, "offset", 0), "read-write", queue, "the queue " + queue);
                }
                default -> {
                    body.put("pop", Map.of("queue", queue, "consumerGroup", "next-" + name));
                    need("consume", queue, "the queue " + queue);
                }
            }
        }

        private Map<String, Object> ack(String queue) {
            admin.post("/api/v1/push", Map.of("items", List.of(Map.of("queue", queue, "partition", name, "payload", 1))));
            JsonNode message = admin.get("/api/v1/pop/queue/" + queue + "/partition/" + name + "?leaseSeconds=3600").json()
                .at("/messages/0");
            return Map.of("type", "ack", "transactionId", message.get("transactionId"), "partitionId", message.get("partitionId"),
                "leaseId", message.get("leaseId"));
        }

        private void put(String array, Object part, String right, String queue, String where) {
            arrays.computeIfAbsent(array, any -> new ArrayList<>()).add(part);
            body.putAll(arrays);
            need(right, queue, where);
        }

        private void need(String right, String queue, String where) {
            String givers = "(admin|read-write|" + right.replace(" or ", "|") + "):";
            boolean has = roles.stream().map(role -> role.contains(":") || role.equals("consume") ? role : role + ":*")
                .filter(role -> role.matches(givers + ".*")).map(role -> role.replaceFirst(givers, ""))
                .anyMatch(pattern -> pattern.equals(queue) || pattern.endsWith("*") && queue.startsWith(pattern.replaceFirst("\\*$", "")));
            if (!has) {
                lacking.add(right + " on " + where);
            }
        }
    }
}
