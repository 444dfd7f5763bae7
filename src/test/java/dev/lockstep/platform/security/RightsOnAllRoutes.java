package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.documents.ExampleCalls;
import dev.lockstep.documents.ExampleCalls.Call;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.ServerProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Sends the example of every operation of the OpenAPI document with roles that have patterns. */
interface RightsOnAllRoutes {
    String OPEN = "GET /(health|metrics.*|api/v1/me)|POST /api/v1/intake/hint";
    /** What the manual says of each role. The operations that match none of these name no queue. */
    String ANY = "GET /api/v1/resources/queues/\\{queue}";
    /** The example of {@code transaction/batch} has only a push. */
    String PUSHES = "POST /api/v1/(push|timers|transaction/batch)";
    /** The example of {@code pull/open} gives a new queue options and a lifetime, which a consumer may not. */
    String CONSUMES = "GET /api/v1/pop/queue/.*|POST /api/v1/(ack.*|lease/.*|pull/(?!open).*)";
    String READS = "GET /api/v1/(resources/(queues/.+|partitions.*|backlogs)|status(/queues/.+|/analytics)?|attention|workers|archive"
        + "|analytics/(dlq-signatures|partition-liveness|queue-lag|queue-ops|retention|worker-metrics|workload)"
        + "|bundles/.*|dlq.*|messages.*|timers.*|kv/.*"
        + "|schedules/.+|traces/\\{partitionId}.*)|POST /api/v1/(fetch.*|partitions/changed|resources/kv/list|consumer-groups/positions)";
    String OPERATES = "POST /api/v1/(transaction|configure|kv|traces|pauses|dlq/.*replay|consumer-groups/.*/seek|resources/partitions/.*)"
        + "|POST /api/v1/pull/open|(POST|PUT|DELETE) /api/v1/(kv|timers|schedules|messages|pauses|resources/queues/[^/]+/delayed)/.+"
        + "|DELETE /api/v1/resources/queues/[^/]+/jobs/.+";
    String ADMINISTERS = "DELETE /api/v1/(dlq|archive|resources/queues/\\{queue}(/messages)?|consumer-groups/.*/queues/.*)"
        + "|POST /api/v1/(dlq/delete|resources/queues/[^/]+/cancel-jobs)";

    ServerProcess server();

    @Test
    default void aTokenForOtherQueuesReadsNothingAndChangesNothing() {
        ExampleCalls examples = examples();
        TestCaller stranger = TestCaller.with(server().http(), Map.of("roles", Stream.of("admin", "read-write", "read-only", "write-only",
            "consume")
            .flatMap(role -> Stream.of(role + ":other.*", role + ":orders", role + ":ORDERS*", role + ":*" + examples.suffix())).toList()));
        StoredRows stored = StoredRows.named(server().database(), examples.suffix());
        List<String> before = stored.read();
        List<String> faults = new ArrayList<>();

        for (Call call : examples.calls().stream().filter(one -> !one.operation().matches(OPEN)).toList()) {
            for (String path : List.of(call.path(), withQueue(call, examples.names().get(0)))) {
                Response response = stranger.send(call.verb(), path, call.body());
                String sent = path + call.body();
                if (!isForbidden(response) || examples.names().stream().anyMatch(name -> response.text().contains(name)
                    && !sent.contains(name))) {
                    faults.add(call.verb() + " " + path + ": " + response.status() + " " + response.text());
                }
            }
        }

        assertEquals("", String.join("\n", faults));
        assertEquals(Routes.all().size(), examples.calls().size());
        assertTrue(before.size() > 20, before::toString);
        assertEquals(before, stored.read());
    }

    @Test
    default void eachRoleWithAPatternDoesItsRowAndNoMore() {
        String operator = String.join("|", ANY, PUSHES, CONSUMES, READS, OPERATES);
        List<String> faults = new ArrayList<>();
        Map.of("write-only", ANY + "|" + PUSHES, "consume", ANY + "|" + CONSUMES, "read-only", READS, "read-write", operator,
            "admin", operator + "|" + ADMINISTERS).forEach((role, row) -> {
                ExampleCalls examples = examples();
                TestCaller caller = TestCaller.with(server().http(), Map.of("roles", examples.names().stream()
                    .map(name -> role + ":" + name).toList()));
                // the refusals come first, while all ids exist
                for (boolean isAllowed : List.of(false, true)) {
                    for (Call call : examples.calls().stream().filter(one -> one.operation().matches(OPEN + "|" + row) == isAllowed)
                        .toList()) {
                        Response response = caller.send(call.verb(), withQueue(call, examples.names().get(0)), call.body());
                        if (isAllowed ? response.status() == 403 || response.status() >= 500 : !isForbidden(response)) {
                            faults.add(role + " " + call.operation() + ": " + response.status() + " " + response.text());
                        }
                    }
                }
            });

        assertEquals("", String.join("\n", faults));
    }

    @Test
    default void aReaderOfOneQueueLearnsNothingOfTheOthers() {
        ExampleCalls examples = examples();
        String own = examples.names().get(0);
        TestCaller reader = TestCaller.with(server().http(), Map.of("role", "read-only:" + own));

        for (Call call : examples.calls().stream().filter(one -> one.operation().matches(READS)).toList()) {
            String path = call.takesQueue() ? call.path().replaceAll("\\?.*", "") + "?queue=" + own : call.path();
            String text = reader.send(call.verb(), path, call.body()).text();
            Stream.of("invoices", "receipts", "reminders").map(name -> name + examples.suffix()).filter(name -> !(path + call.body())
                .contains(name))
                .forEach(name -> assertFalse(text.contains(name), () -> path + ": " + text));
        }
        assertEquals(0, reader.get("/api/v1/status?queue=" + own).json().at("/deadLetterQueue/totalMessages").asInt(-1));
        for (String query : List.of("", "?queue=", "?queue=" + own + "&queue=", "?queue=" + own + "&queue=invoices" + examples.suffix())) {
            assertTrue(isForbidden(reader.get("/api/v1/dlq" + query)), query);
            assertTrue(isForbidden(reader.get("/api/v1/bundles/b" + query)), query);
        }
    }

    private ExampleCalls examples() {
        Http admin = server().http().withToken(TestCaller.token(Map.of("role", "admin")));
        try {
            return ExampleCalls.on(admin);
        } finally {
            admin.post("/api/v1/system/steps", Map.of("enabled", false));
        }
    }

    private static String withQueue(Call call, String queue) {
        return !call.takesQueue() || call.path().contains("queue=") ? call.path()
            : call.path() + (call.path().contains("?") ? "&" : "?") + "queue=" + queue;
    }

    private static boolean isForbidden(Response response) {
        return response.status() == 403 && response.json().path("code").asText(response.json().path("reason").asText()).equals("forbidden");
    }
}
