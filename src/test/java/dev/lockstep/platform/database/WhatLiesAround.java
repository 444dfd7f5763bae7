package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.BackgroundJobs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Work costs what it does, however many dead letters, retries, leases, archived messages and idle partitions there are beside it. */
interface WhatLiesAround {
    ConditionFactory SOON = Awaitility.await().atMost(Duration.ofSeconds(60));
    int MANY = 5000;
    String ROWS = "seq_tup_read + (select sum(idx_tup_read) from pg_stat_user_indexes i where i.relid = t.relid)";
    String SCANS = "seq_scan + idx_scan";
    String PAGES = "(select heap_blks_read + heap_blks_hit + idx_blks_read + idx_blks_hit from pg_statio_user_tables io "
        + "where io.relid = t.relid)";

    Broker broker();

    TestDatabase database();

    /** Makes PostgreSQL add up what the server has read. */
    void flushCounts();

    @ParameterizedTest
    @CsvSource({"replay, false", "replay, true", "delete, false", "delete, true"})
    default void bulkCallsCountTheDeadLettersOnce(String action, boolean isAnalyzed) {
        database().execute("truncate lockstep.dead_letter");
        bury(Broker.unique("older"));
        String queue = Broker.unique("dead");
        bury(queue);
        broker().pop(queue, "consumerGroup=g");
        if (isAnalyzed) {
            database().execute("analyze lockstep.dead_letter");
        }
        Map<String, Object> request = new HashMap<>(Map.of("queue", queue, "limit", 10));
        request.put("after", post("/api/v1/dlq/" + action, request).get("next"));

        assertCosts("dead_letter", ROWS, 100, MANY / 2, () -> {
            for (int left = MANY - 10; left > MANY - 110; left -= 10) {
                JsonNode batch = post("/api/v1/dlq/" + action, request);
                assertEquals(List.of(left, 10, left - 10),
                    List.of(batch.get("matched").asInt(), batch.get("done").asInt(), batch.get("remaining").asInt()));
                request.put("after", batch.get("next"));
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    default void aSearchReadsOnlyTheDeadLettersThatItComesTo(boolean namesQueue, boolean isAnalyzed) {
        database().execute("truncate lockstep.dead_letter");
        String queue = Broker.unique("dead");
        List.of(Broker.unique("older"), queue, Broker.unique("newer")).forEach(this::bury);
        if (isAnalyzed) {
            database().execute("analyze lockstep.dead_letter");
        }
        String list = "/api/v1/dlq?payloadContains=1&limit=10" + (namesQueue ? "&queue=" + queue : "");
        Map<String, Object> request = new HashMap<>(Map.of("payloadContains", "1", "limit", 10, "dryRun", true));
        if (namesQueue) {
            request.put("queue", queue);
        }

        assertCosts("dead_letter", ROWS, 40, MANY / 2, () -> {
            String next = broker().http().get(list).json().get("next").asText();
            assertEquals(10, broker().http().get(list + "&after=" + next).json().get("total").asInt());
            request.put("after", post("/api/v1/dlq/delete", request).get("next"));
            assertEquals(10, post("/api/v1/dlq/delete", request).get("matched").asInt());
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 7})
    default void aPeekAtWhatIsDeliverablePassesNoMessageInItsBackOff(int priority) {
        String queue = leasedJobs(priority);
        change(queue, "lease_id = case when message_offset = 4000 then lease_id end, failures = 1, "
            + "due_at = case when message_offset in (7, 4000) then now() else 'infinity' end");
        broker().push(queue, null, null, 1);

        assertCosts("open_message", ROWS, 2, 100, () -> assertCosts("message", ROWS, 3, 100,
            () -> assertEquals(List.of(7L, 4000L, (long) MANY), peek(queue, -1))));
        assertEquals(List.of(4000L, (long) MANY), peek(queue, 7));
    }

    /** The statistics know of no open message. */
    @Test
    default void callsOfAWorkQueueReadNoLeaseOfAnother() {
        leasedJobs(4);
        List<String> queues = List.of(jobs(4, 20), jobs(4, 2));
        List<JsonNode> own = Broker.messages(broker().pop(queues.get(0), "batch=20"));
        List<JsonNode> other = Broker.messages(broker().pop(queues.get(1), "batch=2"));
        StepRequest ofOneQueue = new StepRequest();
        own.subList(0, 16).forEach(ofOneQueue::ack);

        assertCosts("open_message", ROWS, 16, 1000, () -> {
            assertTrue(broker().commit(ofOneQueue).json().get("success").asBoolean());
            assertTrue(broker().commit(new StepRequest().ack(own.get(16)).ack(other.get(0))).json().get("success").asBoolean());
            assertTrue(post("/api/v1/lease/" + own.get(17).get("leaseId").asText() + "/extend", Map.of()).get("success").asBoolean());
            assertTrue(broker().ack(own.get(17), "failed").json().at("/0/success").asBoolean());
            assertTrue(broker().ack(own.get(18), "dlq").json().at("/0/success").asBoolean());
            assertEquals(200, broker().pop(queues.get(0), "wait=true").status());
            assertEquals(200, broker().http().delete("/api/v1/resources/queues/" + queues.get(1) + "/messages").status());
        });
    }

    /** Up to 1000 are found by when they are due, more by their offsets. */
    @ParameterizedTest
    @ValueSource(ints = {1000, 1001, MANY})
    default void aPeekListsAllThatAreDueAndReadsFewOfThemForAPage(int due) {
        String queue = leasedJobs(4);
        change(queue, "lease_id = null, due_at = case when message_offset < " + due
            + " then now() - message_offset * interval '1 second' else 'infinity' end");
        List<Long> listed = new ArrayList<>();

        assertCosts("open_message", ROWS, 500, MANY / 2, () -> listed.addAll(peek(queue, -1)));

        for (int size = 0; size < listed.size();) {
            size = listed.size();
            listed.addAll(peek(queue, listed.get(size - 1)));
        }
        assertEquals(LongStream.range(0, due).boxed().toList(), listed);
    }

    @Test
    default void extendingALeaseReadsNoOther() {
        String queue = leasedJobs(4);
        broker().push(IntStream.range(0, 2).mapToObj(i -> Broker.item(queue, null, null, i)).toList());
        String lease = broker().pop(queue, "batch=2").json().get("leaseId").asText();

        assertCosts("open_message", ROWS, 2, 50, () -> post("/api/v1/lease/" + lease + "/extend", Map.of("seconds", 7200)));

        assertEquals(2, database().number("select count(*) from lockstep.open_message where due_at > now() + interval '7000 seconds' "
            + "and lease_id is not null and partition_id = " + partitionOf(queue)));
    }

    /** Finding a row by its id, locking it and deleting it take about six pages. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    default void deletingAnArchiveReadsAFewPagesForEachMessage(boolean isAnalyzed) {
        int messages = 30_000;
        database().execute("truncate lockstep.message_archive");
        database().execute("""
            insert into lockstep.message_archive (tenant, queue_name, partition_name, partition_id, message_offset, consumer_group,
                message_id, transaction_id, encrypted, payload, message_created_at, archived_at)
            select '00000000-0000-0000-0000-000000000001', case when i <= 5000 then 'stays' else 'goes' end, 'p', 0, i, 'g',
                gen_random_uuid(), 't', false, repeat('1', 500), now(), now() - (100000 - i) / 300 * interval '1 second'
            from generate_series(1, 5000 + ?) i""", messages);
        if (isAnalyzed) {
            database().execute("analyze lockstep.message_archive");
        }

        assertCosts("message_archive", ROWS, messages, 3L * messages, () -> assertCosts("message_archive", PAGES, messages, 8L * messages,
            () -> assertEquals(messages, broker().http().delete("/api/v1/archive?queue=goes").json().get("deleted").asInt())));

        assertEquals(5000, database().number("select count(*) from lockstep.message_archive"));
    }

    @Test
    default void aFilteredGroupVisitsOnlyThePartitionsThatGetMessages() {
        new BackgroundJobs(broker().http()).resume("filter-matches");
        int partitions = 1000;
        String queue = Broker.unique("idle");
        broker().push(IntStream.range(0, partitions).mapToObj(i -> Broker.item(queue, "p" + i, null, i)).toList());
        database().execute("insert into lockstep.cursor (partition_id, consumer_group, committed) select id, 'other', -1 "
            + "from lockstep.partition where queue_id = (select id from lockstep.queue where name = ?)", queue);
        assertCosts("cursor", ROWS, 0, 50L * partitions, () -> {
            assertEquals(200, broker().pop(queue, "consumerGroup=idle&where=data%3D1").status());
            pushUntilJudged(queue, "first");
        });

        // once a minute it looks at all of them
        assertCosts("filter_verdict", SCANS, 5, 2L * partitions,
            () -> IntStream.range(0, 5).forEach(i -> pushUntilJudged(queue, "p" + i)));
    }

    /** So the job that judges messages has run again. */
    private void pushUntilJudged(String queue, String partition) {
        assertEquals(201, broker().push(queue, partition, null, 0).status());
        String partitionId = database().text("select id from lockstep.partition where name = ? and queue_id = "
            + "(select id from lockstep.queue where name = ?)", partition, queue);
        SOON.pollInterval(Duration.ofMillis(250)).until(() -> database().number(
            "select count(*) from lockstep.filter_verdict where partition_id = " + partitionId) > 0);
    }

    private void bury(String queue) {
        SOON.until(() -> broker().push(queue, null, null, 0).status() == 201);
        database().execute("""
            insert into lockstep.dead_letter (id, queue_id, partition_id, message_offset, consumer_group, message_id, transaction_id,
                payload, message_created_at, error, retry_count)
            select gen_random_uuid(), p.queue_id, p.id, 1000000 + i, 'g', gen_random_uuid(), 't' || i, '1', now(), 'failed', 0
            from lockstep.partition p, generate_series(1, ?) i where p.id = ?""", MANY, partitionOf(queue));
    }

    /** A work queue whose messages are all leased. */
    private String leasedJobs(int priority) {
        String queue = jobs(priority, MANY);
        for (int leased = 0; leased < MANY; leased += 500) {
            assertEquals(500, Broker.messages(broker().pop(queue, "batch=500")).size());
        }
        return queue;
    }

    private String jobs(int priority, int messages) {
        String queue = Broker.unique("jobs");
        post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("ordered", false, "leaseTime", 3600)));
        broker().push(IntStream.range(0, messages)
            .mapToObj(i -> Map.<String, Object>of("queue", queue, "payload", i, "priority", priority)).toList());
        return queue;
    }

    private void change(String queue, String ofOpenMessages) {
        database().execute("update lockstep.open_message set " + ofOpenMessages + " where partition_id = ?", partitionOf(queue));
        database().removeDeadRows("lockstep.open_message");
    }

    private long partitionOf(String queue) {
        return database().number("select id from lockstep.partition where queue_id = (select id from lockstep.queue where name = ?)",
            queue);
    }

    private List<Long> peek(String queue, long after) {
        return post("/api/v1/pull/peek", Map.of("queue", queue, "after", after, "deliverable", true)).findValues("offset").stream()
            .map(JsonNode::asLong).toList();
    }

    private JsonNode post(String path, Object body) {
        Response response = broker().http().post(path, body);
        assertEquals(200, response.status(), response::text);
        return response.json();
    }

    private void assertCosts(String table, String measure, long least, long most, Runnable work) {
        long before = count(table, measure);
        work.run();
        long cost = count(table, measure) - before;
        assertTrue(cost >= least && cost < most, () -> "%s: %d (%s)".formatted(table, cost, measure));
    }

    private long count(String table, String measure) {
        flushCounts();
        return database().number("select " + measure + " from pg_stat_user_tables t where relname = ?", table);
    }
}
