package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.ServerProcess;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A tenant has a limited number of queues, groups and schedules, and does not use up those of others. */
interface QueueLimits {
    int MOST = 1000;
    UUID FULL = UUID.fromString("cccccccc-0000-4000-8000-000000000003");

    ServerProcess server();

    @Test
    default void limitsTheQueuesOfATenant() {
        addQueues(MOST - 1);
        assertEquals(201, push(full(), "last").status());

        assertRefused("LOCKSTEP_MAX_QUEUES=1000", push(full(), "another"));
        assertRefused("LOCKSTEP_MAX_QUEUES=1000", full().post("/api/v1/configure", Map.of("queue", "another", "options", Map.of())));
        assertRefused("LOCKSTEP_MAX_QUEUES=1000", full().get("/api/v1/pop/queue/another?consumerGroup=g"));
        assertEquals(201, push(full(), "last").status());
        assertEquals(201, push(TestCaller.with(server().http(), Map.of("role", "admin")), "another").status());

        assertEquals(200, full().delete("/api/v1/resources/queues/last").status());
        assertEquals(201, push(full(), "another").status());
        removeQueues();
    }

    @Test
    default void limitsTheGroupsOfATenant() {
        addQueues(2);
        server().database().execute("""
            insert into lockstep.consumer_group (queue_id, name, mode, start_at)
            select q.id, 'g' || i, 'all', now() from lockstep.queue q, generate_series(2, ?) i where q.tenant = ? and q.name = 'q1'""",
            MOST, FULL);

        assertEquals(204, full().get("/api/v1/pop/queue/q1?consumerGroup=last").status());
        assertRefused("LOCKSTEP_MAX_GROUPS=1000", full().get("/api/v1/pop/queue/q2?consumerGroup=another"));
        assertEquals(204, full().get("/api/v1/pop/queue/q1?consumerGroup=last").status());
        removeQueues();
    }

    @Test
    default void limitsTheSchedulesOfATenant() {
        server().database().execute("""
            insert into lockstep.schedule (tenant, name, every_seconds, time_zone, queue_name, partition_name, payload, overlap, consumer_group, missed,
                paused, attempts, created_at, updated_at)
            select ?, 's' || i, 60, 'UTC', 'q', 'p', '1', true, '', 0, true, 0, now(), now() from generate_series(2, ?) i""", FULL, MOST);
        Map<String, Object> schedule = Map.of("everySeconds", 3600, "queue", "q", "payload", 1);

        assertEquals(200, full().send("PUT", "/api/v1/schedules/last", schedule).status());
        assertRefused("LOCKSTEP_MAX_SCHEDULES=1000", full().send("PUT", "/api/v1/schedules/another", schedule));
        assertEquals(200, full().send("PUT", "/api/v1/schedules/last", schedule).status());
        removeQueues();
        assertEquals(0, full().get("/api/v1/schedules").json().get("schedules").size());
    }

    private TestCaller full() {
        return TestCaller.with(server().http(), Map.of("role", "admin")).of(FULL);
    }

    private static Response push(TestCaller caller, String queue) {
        return caller.post("/api/v1/push", Map.of("items", List.of(Map.of("queue", queue, "payload", 1))));
    }

    private static void assertRefused(String why, Response response) {
        assertEquals("403 limit_exceeded", response.status() + " " + response.json().path("code").asText(), response.text());
        assertTrue(response.text().contains(why), response.text());
    }

    private void addQueues(int queues) {
        server().database().execute("""
            insert into lockstep.queue (tenant, name, namespace, task) select ?, 'q' || i, '', '' from generate_series(1, ?) i""", FULL, queues);
    }

    private void removeQueues() {
        assertEquals(200, TestCaller.with(server().http(), Map.of("role", "admin")).delete("/api/v1/resources/tenant?tenant=" + FULL).status());
    }
}
