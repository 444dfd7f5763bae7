package dev.lockstep.intake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pushes in SQL between their commit and their partition. */
@ArquillianTest
@RunAsClient
class IntakeIT extends SqlCase {
    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void depthAndLagCountWhatIsNotAppendedYet() {
        TestQueue unread = new TestQueue();
        TestQueue read = new TestQueue();
        read.push("stored");
        read.one();
        try (SqlSession stop = SqlSession.open().stopMovers()) {
            for (TestQueue queue : List.of(unread, read)) {
                sql.push(queue.name(), "a").tryPush(queue.name(), "1", "new", null, null);
                sql.tryPush(queue.name(), "1", null, null, "{\"delayMs\": 3600000}");
            }
            sql.commit();

            assertEquals(List.of(2L, 3L), List.of(unread.depth("g"), read.depth("g")));
            for (TestQueue queue : List.of(unread, read)) {
                String resource = "/api/v1/resources/queues/" + queue.name();
                assertEquals(2, broker.http().get(resource + "/states").json().at("/groups/0/waiting").asInt());
                assertEquals(2, broker.http().get(resource).json().at("/totals/pending").asInt());
                Awaitility.await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
                    JsonNode shown = broker.http().get("/api/v1/resources/backlogs?queue=" + queue.name()).json().at("/queues/0");
                    assertEquals(2, shown.path("waiting").asInt(), shown::toString);
                    assertTrue(shown.path("oldestAt").isTextual(), shown::toString);
                });
            }
            stop.rollback();
        }
        assertEquals(List.of(2L, 3L), List.of(moved(unread).depth("g"), moved(read).depth("g")));
    }

    @Test
    void aPurgeAndADeletionTakeThemToo() {
        TestQueue purged = new TestQueue();
        TestQueue deleted = new TestQueue();
        try (SqlSession stop = SqlSession.open().stopMovers()) {
            sql.push(purged.name(), "purged").push(deleted.name(), "committed").commit().push(deleted.name(), "open");
            assertEquals(1, broker.http().delete("/api/v1/resources/queues/" + purged.name() + "/messages").json().get("purged").asInt());
            assertEquals(200, broker.http().delete("/api/v1/resources/queues/" + deleted.name()).status());
            sql.push(purged.name(), "kept").commit();
            stop.rollback();
        }

        assertEquals(List.of("kept"), moved(purged).drain("g"));
        Awaitility.await().until(() -> database.number("select count(*) from lockstep.intake") == 0);
        assertEquals(404, broker.http().get("/api/v1/resources/queues/" + deleted.name()).status());
    }

    @Test
    void aLockedPartitionKeepsItsOrderAndHoldsNoOtherBack() {
        TestQueue locked = new TestQueue();
        TestQueue free = new TestQueue();
        locked.push("0");
        try (SqlSession holder = SqlSession.open(); SqlSession late = SqlSession.open()) {
            holder.run("select from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ? for update of p",
                locked.name());
            late.push(locked.name(), "late");
            for (String text : List.of("1", "2", "3")) {
                sql.push(locked.name(), text).push(free.name(), text).commit();
                assertEquals(List.of(text), moved(free).drain("g"));
            }
            late.commit();
            sql.push(locked.name(), "4").push(free.name(), "4").commit();
            moved(free);
        }

        assertEquals(List.of("0", "late", "1", "2", "3", "4"), moved(locked).drain("g"));
    }

    @Test
    void delayAndExpiryCountFromTheCall() {
        TestQueue queue = new TestQueue();
        sql.tryPush(queue.name(), "\"expired\"", null, null, "{\"ttlMs\": 60000}");
        sql.tryPush(queue.name(), "\"due\"", null, null, "{\"delayMs\": 60000}");
        sql.run("update lockstep.intake set pushed_at = pushed_at - interval '1 hour' where writer = pg_current_xact_id()").commit();

        assertEquals(List.of("due"), moved(queue).drain("g"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whatCannotBeAppendedIsADeadLetter(boolean databaseRefuses) {
        TestQueue queue = new TestQueue();
        String bad = Broker.unique("bad");
        database.execute("alter table lockstep.message add constraint refused check (payload <> '\"%s\"' or not %s) not valid"
            .formatted(bad, databaseRefuses));
        try {
            sql.push(queue.name(), "1").push(queue.name(), bad).push(queue.name(), "2");
            if (!databaseRefuses) {
                // as if the node's limits were lower than those that the function knew
                sql.run("update lockstep.intake set options = '{\"delayMs\": -1}' where payload = ?", Json.write(bad));
            }
            sql.commit();
            assertEquals(List.of("1", "2"), moved(queue).drain("g"));
        } finally {
            database.execute("alter table lockstep.message drop constraint refused");
        }

        JsonNode letter = queue.deadLetters().get(0);
        assertEquals("__sql__", letter.get("consumerGroup").asText());
        assertTrue(letter.toString().contains(databaseRefuses ? "could not be appended" : "delayMs must be"), letter::toString);
        assertEquals(200, broker.http().post("/api/v1/dlq/" + letter.get("id").asText() + "/replay", Map.of("onlyFailedGroup", true))
            .status());
        assertEquals(List.of(bad), queue.drain("g"));
    }

    @Test
    void aRowFromTheDumpOfAnotherClusterKeepsItsPlace() {
        TestQueue queue = new TestQueue();
        sql.push(queue.name(), "1").push(queue.name(), "restored").push(queue.name(), "2")
            .run("update lockstep.intake set writer = '4000000000000' where payload = '\"restored\"'").commit();

        assertEquals(List.of("1", "restored", "2"), moved(queue).drain("g"));
    }

    @Test
    void manyPushesOfOneTransactionKeepTheirOrder() {
        TestQueue queue = new TestQueue();
        sql.run("select lockstep.push(?, n) from generate_series(1, 3500) n", queue.name()).commit();

        assertEquals(IntStream.rangeClosed(1, 3500).mapToObj(Integer::toString).toList(), moved(queue).drain("g"));
    }

    @Test
    void pushMaintenanceBuffersThem() {
        TestQueue queue = new TestQueue();
        assertEquals(200, broker.http().post("/api/v1/system/maintenance", Map.of("enabled", true)).status());
        try {
            sql.push(queue.name(), "a").commit();
            assertEquals(List.of(), moved(queue).drain("g"));
        } finally {
            broker.http().post("/api/v1/system/maintenance", Map.of("enabled", false));
        }

        Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> queue.drain("g").equals(List.of("a")));
    }
}
