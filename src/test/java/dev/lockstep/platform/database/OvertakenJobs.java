package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.jobs.TestJobs;
import dev.lockstep.testing.BackgroundJobs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** One job of a low priority holds a cursor's {@code committed} before 100,000 finished jobs. No reader may walk over them. */
interface OvertakenJobs {
    int FINISHED = 100_000;

    Broker broker();

    TestDatabase database();

    /** Makes PostgreSQL add up what the server has read. */
    void flushCounts();

    @Test
    default void noReaderWalksTheLogFromAnOvertakenJob() {
        // reading a whole table seems cheapest when one partition has all its rows
        database().execute("truncate lockstep.message, lockstep.filter_verdict");
        TestJobs jobs = TestJobs.create(broker(), false);
        long partition = overtake(jobs);
        Http http = broker().http();
        BackgroundJobs background = new BackgroundJobs(http);
        String queue = "/api/v1/resources/queues/" + jobs.queue();
        Map<String, Runnable> readers = new LinkedHashMap<>();
        for (String group : List.of("__QUEUE_MODE__", "filtered")) {
            readers.put("pop of " + group,
                () -> assertEquals(List.of("next"), TestQueue.payloads(jobs.pop(group, "batch=1&autoAck=true"))));
            readers.put("depth of " + group,
                () -> assertEquals(2, ok(http.get(queue + "/depth?group=" + group)).get("pending").asInt()));
            readers.put("waiting jobs of " + group, () -> assertEquals(List.of("low", "last"),
                ok(http.get(queue + "/unsettled?state=waiting&group=" + group)).findValuesAsText("transactionId")));
        }
        readers.put("peek", () -> assertEquals(List.of("low", "last"),
            ok(http.post("/api/v1/pull/peek", Map.of("queue", jobs.queue()))).findValuesAsText("data")));
        readers.put("pending messages", () -> assertEquals(List.of("last", "low"),
            ok(http.get("/api/v1/messages?status=pending&queue=" + jobs.queue())).findValuesAsText("transactionId")));
        readers.put("cancellation by a filter",
            () -> assertEquals(List.of(2, 0, 0, 0), jobs.cancelAll("data exists", Map.of("dryRun", true))));
        readers.put("status", () -> assertEquals("waiting", jobs.state("low")));
        readers.put("partition", () -> assertEquals(200, http.get("/api/v1/resources/partitions/" + partition).status()));
        readers.put("maxBacklog", () -> assertEquals(429, broker().push(jobs.configure("maxBacklog", 2).queue(), null, null, 1).status()));
        readers.put("retention", () -> {
            database().execute("set enable_seqscan = off; update lockstep.message set created_at = '2000-01-01' "
                + "where message_offset < 2 and partition_id = " + partition);
            jobs.configure("completedRetentionSeconds", 3600).configure("retentionEnabled", true);
            WhatLiesAround.SOON.until(() -> {
                background.runOnce("retention");
                return database().number("select swept_end from lockstep.partition where id = ?", partition) == 2;
            });
        });
        readers.put("skip", () -> assertEquals(200, http.post("/api/v1/resources/partitions/" + partition + "/skip",
            Map.of("consumerGroup", "filtered", "transactionId", "low")).status()));

        Map<String, Long> read = new LinkedHashMap<>();
        long before = rowsRead();
        for (Map.Entry<String, Runnable> reader : readers.entrySet()) {
            reader.getValue().run();
            long after = rowsRead();
            read.put(reader.getKey(), after - before);
            before = after;
        }
        database().execute("truncate lockstep.message, lockstep.filter_verdict");
        assertEquals(200, http.delete(queue).status());
        assertTrue(read.values().stream().allMatch(rows -> rows > 0 && rows < 500), read::toString);
    }

    /** Leaves the jobs "low", "next" and "last" waiting. A filter gets a row of verdicts for every few jobs, as on a busy queue. */
    private long overtake(TestJobs jobs) {
        jobs.push(Map.of("priority", 1, "ttlMs", 86_400_000), "low").push("first");
        assertEquals(1, jobs.pop("__QUEUE_MODE__", "batch=1&autoAck=true").size());
        assertEquals(1, jobs.pop("filtered", "batch=1&autoAck=true&where=data%20exists").size());
        long partition = database().number(
            "select id from lockstep.partition where queue_id = (select id from lockstep.queue where name = ?)", jobs.queue());
        database().execute("""
            insert into lockstep.message (partition_id, message_offset, message_id, transaction_id, created_at, payload, priority)
            select %1$d, n, gen_random_uuid(), n, now(), '1', nullif(4 + n %% 2, 4) from generate_series(2, %2$d - 1) n;
            update lockstep.partition set next_offset = %2$d where id = %1$d;
            update lockstep.cursor set marks = array_replace(marks, 1::bigint, %2$d - 1) where partition_id = %1$d;
            insert into lockstep.filter_verdict (queue_id, consumer_group, partition_id, first_offset, end_offset, matches)
            select queue_id, 'filtered', id, n, n + 100, array(select generate_series(n, n + 99))
            from lockstep.partition, generate_series(0, %2$d - 1, 100) n where id = %1$d""".formatted(partition, FINISHED));
        database().execute("analyze lockstep.message, lockstep.filter_verdict");
        jobs.push("next", "last");
        return partition;
    }

    private static JsonNode ok(Http.Response response) {
        assertEquals(200, response.status(), response::toString);
        return response.json();
    }

    private long rowsRead() {
        flushCounts();
        return database().number("select sum(" + WhatLiesAround.ROWS + ") from pg_stat_user_tables t "
            + "where relname in ('message', 'filter_verdict')");
    }
}
