package dev.lockstep.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.BackgroundJobs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sums cover more queues than any list has, and a list that is cut says so. */
@ArquillianTest
@RunAsClient
@Tag("release")
class QueueTotalsIT {
    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String label = Broker.unique("totals");
    /** After a long reading the statistics would rest, and keep other tests waiting. */
    private final BackgroundJobs.Pause figures = BackgroundJobs.ofTestServer().pause("statistics", "attention", "queue-samples");

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @AfterEach
    void resumeJobs() {
        figures.close();
    }

    private JsonNode get(String route) {
        Http.Response response = broker.http().get("/api/v1/" + route);
        assertEquals(200, response.status(), route);
        return response.json();
    }

    private JsonNode ownRow(String route, String field) {
        return get(route).findParents(field).stream().filter(row -> row.get(field).asText().equals(label)).findFirst().orElseThrow();
    }

    private static List<Long> numbers(JsonNode of, String pointers) {
        return Stream.of(pointers.split(" ")).map(pointer -> of.at("/" + pointer).asLong(-1)).toList();
    }

    @Test
    void sumsUpQueuesBeyondTheEndOfEachList() {
        for (int i = 0; i < 3; i++) {
            broker.http().post("/api/v1/configure", Map.of("queue", label + i, "namespace", label, "task", label));
            broker.push(label + i, "p", "first", 1);
            broker.push(label + i, "p", "second", 2);
        }
        broker.pop(label + 0, "consumerGroup=g&subscriptionMode=all&batch=1&leaseSeconds=3600");
        broker.ack(Broker.messages(broker.pop(label + 1, "consumerGroup=g&subscriptionMode=all&batch=1")).getFirst(), "dlq");
        List<String> ofLabel = List.of("status?task=" + label, "analytics/workload?groupBy=queue&task=" + label,
            "analytics/retention?groupBy=queue&task=" + label, "analytics/queue-ops?task=" + label,
            "analytics/partition-liveness?task=" + label);
        ofLabel.forEach(route -> assertEquals("false", get(route).path("truncated").asText(), route));

        // their names come first, so no list reaches the queues that have messages
        database.execute("""
            insert into lockstep.queue (tenant, name, namespace, task)
            select tenant, '!' || namespace || n, namespace, task from lockstep.queue, generate_series(1, 10500) n
            where name = ?""", label + 0);
        try {
            Stream.concat(ofLabel.stream(), Stream.of("resources/queues", "resources/queues?stats=lanes", "status/queues"))
                .forEach(route -> assertEquals("true", get(route).path("truncated").asText(), route));
            for (String by : List.of("namespace", "task")) {
                assertEquals(List.of(10_503L, 3L, 6L, 4L),
                    numbers(ownRow("resources/" + by + "s", by), "queues partitions messages/total messages/pending"));
                assertEquals(List.of(10_503L, 6L, 4L, 1L, 1L, 2L), numbers(ownRow("analytics/workload?groupBy=" + by, "key"),
                    "queues window/pushed now/pending now/processing now/deadLetter now/groups"));
            }
            assertTrue(ownRow("analytics/workload", "key").at("/now/retainedBytes").asLong() > 0);
            assertEquals(List.of(6L, 4L, 1L, 1L, 1L, 1L), numbers(get("status?namespace=" + label),
                "messages/total messages/pending messages/processing messages/completed messages/deadLetter leases/active"));
            assertEquals(List.of(label + 2), get("status?queue=" + label + 2).get("queues").findValuesAsText("name"));
            Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(this::assertOverview);
        } finally {
            database.execute("delete from lockstep.queue where namespace = ? and name like '!%'", label);
            IntStream.range(0, 3).forEach(i -> broker.http().delete("/api/v1/resources/queues/" + label + i));
        }
    }

    /** PostgreSQL expects one such queue. If it compared each with all others, the statements would reach their deadline. */
    @Test
    void sumsUpALabelThatTheStatisticsDoNotKnow() {
        broker.http().post("/api/v1/configure", Map.of("queue", label));
        String queues = "select id from lockstep.queue where namespace = '" + label + "'";
        try {
            database.execute("""
                with q as (
                    insert into lockstep.queue (tenant, name, namespace, task)
                    select tenant, name || n, name, name || n from lockstep.queue, generate_series(1, 30000) n where name = ? returning id)
                insert into lockstep.partition (queue_id, name, last_created_at) select id, 'p', now() from q""", label);
            database.execute("analyze lockstep.queue, lockstep.partition");
            database.execute("update lockstep.queue set task = namespace where namespace = ?", label);

            assertEquals(List.of(30_000L), numbers(ownRow("analytics/workload?groupBy=task&task=" + label, "key"), "queues"));
            Stream.of("status", "status/analytics", "analytics/retention", "analytics/queue-ops")
                .forEach(route -> get(route + "?task=" + label));
        } finally {
            database.execute("delete from lockstep.partition where queue_id in (" + queues + ")");
            database.execute("delete from lockstep.queue where namespace = ?", label);
            broker.http().delete("/api/v1/resources/queues/" + label);
        }
    }

    @Test
    void saysThatAListOfGroupsOrPartitionsIsCut() {
        List<String> queues = IntStream.range(0, 10).mapToObj(i -> label + i).toList();
        queues.forEach(name -> broker.push(name, "p", "m", 1));
        broker.pop(label + 0, "consumerGroup=" + label + "&subscriptionMode=all");
        String first = "resources/queues/" + label + 0;
        List<String> ofGroups = List.of("consumer-groups", "consumer-groups/lagging?minLagSeconds=-1", "analytics/queue-lag",
            first + "/states");
        List<String> ofPartitions = List.of("consumer-groups/" + label, first + "/depth");
        String partitions = "select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where starts_with(q.name, ?)";
        try {
            // other tests may have left many lagging partitions
            Stream.concat(ofGroups.stream(), ofPartitions.stream()).map(route -> route.replace("=-1", "=999999999"))
                .forEach(route -> assertFalse(isCut(route), route));
            database.execute("insert into lockstep.cursor (partition_id, consumer_group, committed) "
                + "select id, 'many' || n, -1 from (" + partitions + ") p, generate_series(1, 1001) n", label);
            database.execute("analyze lockstep.queue, lockstep.partition, lockstep.cursor");
            ofGroups.forEach(route -> assertTrue(isCut(route), route));

            database.execute("delete from lockstep.cursor where consumer_group like 'many%' and partition_id in (" + partitions + ")",
                label);
            database.execute("""
                insert into lockstep.partition (queue_id, name, last_created_at)
                select id, 'many' || n, now() from lockstep.queue, generate_series(1, 10000) n where name = ?""", label + 0);
            database.execute("analyze lockstep.partition, lockstep.cursor");
            ofPartitions.forEach(route -> assertTrue(isCut(route), route));
        } finally {
            queues.forEach(name -> broker.http().delete("/api/v1/resources/queues/" + name));
        }
    }

    private boolean isCut(String route) {
        Http.Response response = broker.http().get("/api/v1/" + route);
        assertEquals(200, response.status(), route);
        return response.json().path("truncated").asBoolean() || "true".equals(response.header("x-lockstep-truncated"));
    }

    /** Timers of other tests may create queues meanwhile. */
    private void assertOverview() {
        String sql = "select count(*) from lockstep.queue where tenant = (select tenant from lockstep.queue where name = ?)";
        JsonNode overview = get("resources/overview");
        assertEquals(database.number(sql, label + 0), overview.get("queues").asLong());
        assertTrue(overview.at("/messages/total").asLong() >= 6, overview::toString);
        assertEquals(get("resources/namespaces").get("namespaces").size(), overview.get("namespaces").asInt());
        assertEquals(get("resources/tasks").get("tasks").size(), overview.get("tasks").asInt());
    }
}
