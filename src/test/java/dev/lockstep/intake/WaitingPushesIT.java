package dev.lockstep.intake;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pushes that wait in the intake or the buffer. Their dedup windows, delays and order are those of their calls. */
@ArquillianTest
@RunAsClient
class WaitingPushesIT extends SqlCase {
    private static final String OF_QUEUE = "partition_id in (select p.id from lockstep.partition p join lockstep.queue q"
        + " on q.id = p.queue_id where q.name = ?)";

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    /** Pushes in the open transaction, as if that had been so many minutes ago. */
    private void push(TestQueue queue, String text, String id, String options, int minutesAgo) {
        assertEquals(SqlSession.OK, sql.tryPush(queue.name(), Json.write(text), null, id, options));
        sql.run("update lockstep.intake set pushed_at = pushed_at - ? * interval '1 minute' where writer = pg_current_xact_id()"
            + " and payload = ?", minutesAgo, Json.write(text));
    }

    private void duringMaintenance(Runnable pushes) {
        assertEquals(200, broker.http().post("/api/v1/system/maintenance", Map.of("enabled", true)).status());
        try {
            pushes.run();
        } finally {
            broker.http().post("/api/v1/system/maintenance", Map.of("enabled", false));
        }
        await().until(() -> database.number("select count(*) from lockstep.buffered_message") == 0);
    }

    private static List<String> take(TestQueue queue, int messages) {
        List<String> all = new ArrayList<>();
        await().until(() -> {
            all.addAll(TestQueue.payloads(queue.pop("batch", 1000, "autoAck", true)));
            return all.size() >= messages;
        });
        return all;
    }

    @Test
    void withoutAWindowOnlyTheRepeatsOfOneCallAreDropped() {
        TestQueue queue = new TestQueue("dedupWindowSeconds", 0);
        duringMaintenance(() -> {
            Stream.of("a1", "b1", "a2", "b2").forEach(text -> queue.push(text, "transactionId", text.substring(0, 1)));
            queue.pushAll(List.of("c1", "c2"), "transactionId", "c");
            Stream.of("d1", "d2").forEach(text -> push(queue, text, "d", null, 0));
            sql.commit();
            moved(queue);
        });

        assertEquals(List.of("a1", "b1", "a2", "b2", "c1", "d1", "d2"), queue.drain("g"));
    }

    @ParameterizedTest
    @CsvSource({"0, 2", "3600, 1"})
    void timersThatFireTogetherAreSeparatePushes(int window, int expected) {
        TestQueue queue = new TestQueue("dedupWindowSeconds", window);
        assertEquals(200, broker.http().post("/api/v1/timers", Map.of("operations", Stream.of("a", "b").map(key -> Map.of("op", "schedule",
            "queue", queue.name(), "timerKey", key, "delayMs", 0, "txn", "same", "payload", "MQ==")).toList())).status());
        await().until(() -> database.number("select count(*) from lockstep.timer where queue_name = ?", queue.name()) == 0);

        assertEquals(expected, queue.drain("g").size());
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true", "true, true"})
    void theWindowCountsFromTheCall(boolean oneByOne, boolean isBuffered) {
        TestQueue queue = new TestQueue("dedupWindowSeconds", 600);
        Runnable pushes = () -> {
            for (int minutesAgo : List.of(60, 51, 49, 40, 38)) {
                push(queue, "at " + minutesAgo, "same", null, minutesAgo);
                if (oneByOne) {
                    sql.commit();
                    moved(queue);
                }
            }
            sql.commit();
            moved(queue);
        };
        if (isBuffered) {
            duringMaintenance(pushes);
        } else {
            pushes.run();
        }

        assertEquals("queued", queue.push("now", "transactionId", "same").get("status").asText());
        assertEquals(List.of("at 60", "at 49", "at 38", "now"), queue.drain("g"));
    }

    @Test
    void aPushIsNoRepeatOfWhatOvertookItAWindowLater() {
        TestQueue queue = new TestQueue("dedupWindowSeconds", 600);
        Stream.of("a", "b").forEach(id -> queue.push(id, "transactionId", id));
        push(queue, "long before a", "a", null, 11);
        push(queue, "just before b", "b", null, 9);
        sql.commit();

        assertEquals(List.of("a", "b", "long before a"), moved(queue).drain("g"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRepeatThatWaitsOutlastsTheRemovalOfItsOriginal(boolean isBuffered) {
        TestQueue queue = new TestQueue("dedupWindowSeconds", 600, "retentionEnabled", true, "retentionSeconds", 1800);
        queue.push("original", "transactionId", "same");
        Runnable removal = () -> {
            queue.age(Duration.ofMinutes(60));
            queue.awaitStored();
        };
        if (isBuffered) {
            duringMaintenance(() -> {
                push(queue, "repeat", "same", null, 55);
                sql.commit();
                moved(queue);
                removal.run();
            });
        } else {
            try (SqlSession stop = SqlSession.open().stopMovers()) {
                push(queue, "repeat", "same", null, 55);
                sql.commit();
                removal.run();
                stop.rollback();
            }
        }

        assertEquals(1, database.number("select next_offset from lockstep.partition p, lateral (select p.id as partition_id) a where "
            + OF_QUEUE, moved(queue).name()));
    }

    @Test
    void aDelayAndALifeBeginAtTheCallAndNotWithItsStatement() {
        TestQueue queue = new TestQueue();
        sql.run("select lockstep.push(?, 1, options => '{\"delayMs\": 3600000, \"ttlMs\": 7200000}') from pg_sleep(0.3)", queue.name());
        sql.run("create temporary table began as select now() as at").commit();
        moved(queue);

        assertEquals(SqlSession.OK, sql.attempt("""
            select 1 / count(*) from lockstep.delayed_message, began
            where pushed_at >= at + '0.3 s' and due_at = pushed_at + '1 hour' and expires_at >= at + '2 hours 0.29 s' and\s""" + OF_QUEUE,
            queue.name()));
    }

    /** The first thousand are moved before they are due, and the others after. */
    @Test
    void pushesWithOneDelayKeepTheirOrder() {
        TestQueue queue = new TestQueue();
        sql.run("select count(lockstep.push(?, n, options => '{\"delayMs\": 3600000}')) from generate_series(1, 1000) n", queue.name());
        sql.commit();
        moved(queue);
        sql.run("select count(lockstep.push(?, n, options => '{\"delayMs\": 3600000}')) from generate_series(1001, 2100) n", queue.name())
            .run("select lockstep.push(?, 2101)", queue.name())
            .run("update lockstep.intake set pushed_at = pushed_at - interval '1 hour' where writer = pg_current_xact_id()"
                + " and options is not null")
            .run("update lockstep.delayed_message set due_at = due_at - interval '1 hour' where " + OF_QUEUE, queue.name()).commit();

        assertEquals(IntStream.rangeClosed(1, 2101).mapToObj(Integer::toString).toList(), take(queue, 2101));
    }

    @Test
    void aBulkToOneQueueHoldsNoOtherBack() {
        TestQueue bulk = new TestQueue();
        TestQueue other = new TestQueue();
        sql.run("select count(lockstep.push(?, n)) from generate_series(1, 3000) n", bulk.name()).push(other.name(), "single").commit();
        moved(bulk);

        String instant = "select created_at from lockstep.message where " + OF_QUEUE;
        assertEquals(0, database.number("select count(*) from (" + instant + ") b where created_at < (" + instant + ")", bulk.name(),
            moved(other).name()));
    }

    /** A dump has the writers of another cluster, and replaces the limits. */
    @Test
    void restoredRowsKeepTheirPlaceWhateverTheirWriters() {
        TestQueue queue = new TestQueue();
        sql.run("select count(lockstep.push(?, n)) from generate_series(1, 40) n", queue.name())
            .run("update lockstep.intake set writer = (case when id % 4 = 0 then 3 else pg_current_xact_id()::text::bigint + id % 4 * 3"
                + " end)::text::xid8 where writer = pg_current_xact_id()")
            .run("insert into lockstep.intake_limit select * from lockstep.intake_limit").commit();
        for (int n = 41; n <= 50; n++) {
            sql.run("select lockstep.push(?, ?)", queue.name(), n).commit();
        }

        assertEquals(IntStream.rangeClosed(1, 50).mapToObj(Integer::toString).toList(), take(queue, 50));
    }

    @Test
    void aRowWaitsForTheQueueThatARestoreHasNotBroughtYet() {
        TestQueue other = new TestQueue();
        long id = database.number("select last_value + 50 from lockstep.queue_id_seq");
        sql.run("insert into lockstep.intake (queue_id, partition_name, payload) values (?, 'Default', '\"restored\"')", id)
            .push(other.name(), "other").commit();
        moved(other);

        sql.run("select setval('lockstep.queue_id_seq', ?)", id - 1).commit();
        assertEquals(List.of("restored"), take(new TestQueue(), 1));
    }

    @Test
    void aTraceOfAnyLengthThatIsThereAlreadyIsLeftBehind() {
        TestQueue queue = new TestQueue();
        sql.run("""
            insert into lockstep.intake (queue_id, partition_name, payload, options)
            select q.id, 'Default', n, jsonb_build_object('priority', 1, 'traceparent', repeat('x', 1000000))
            from lockstep.queue q, generate_series(1, 300) n where q.name = ? order by n""", queue.name()).commit();

        List<JsonNode> all = moved(queue).pop("batch", 300);
        assertEquals(300, all.size());
        assertTrue(all.stream().noneMatch(message -> message.hasNonNull("traceparent")));
    }
}
