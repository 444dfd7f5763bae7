package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.message.DelayedMessageRepository;
import dev.lockstep.testing.BackgroundJobs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.Tier;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Calls and retention of a work queue read no more rows with 40,000 troubled jobs than with 16,000. */
interface BadDays {
    int FEW = 16_000;
    int MORE = 40_000;

    /** The jobs of a queue: their priority by their offset {@code n}, and the open messages that their group has. */
    enum Day {
        RETRIES_ARE_DUE("null", "null, now() - interval '1 minute', 1, 1, true"),
        RETRIES_WAIT("null", "null, now() + interval '1 day', 1, 1, true"),
        RETRIES_OF_A_LOW_PRIORITY_ARE_DUE("1", "null, now() - interval '1 minute', 1, 1, true"),
        JOBS_ARE_LEASED("null", "gen_random_uuid(), now() + interval '1 day', 1, 0, null"),
        LEASES_HAVE_EXPIRED("null", "gen_random_uuid(), now() - interval '1 minute', 1, 0, null"),
        LEASES_OF_ALL_PRIORITIES_HAVE_EXPIRED("nullif(n % 10, 4)", "gen_random_uuid(), now() - interval '1 minute', 1, 0, null"),
        URGENT_JOBS_KEEP_A_USUAL_ONE_WAITING("case when n > 1 then 7 end", "null, now() - interval '1 minute', 0, 0, null"),
        A_BACKLOG_WAITS("null", ""),
        A_BACKLOG_OF_THREE_PRIORITIES_WAITS("nullif(1 + n % 3 * 3, 4)", ""),
        JOBS_ARE_DELAYED("", ""),
        JOBS_ARE_DEAD("", "");

        private final String priority;
        /** The open messages' lease_id, due_at, attempts, failures and after_delay. */
        private final String open;

        Day(String priority, String open) {
            this.priority = priority;
            this.open = open;
        }
    }

    Broker broker();

    TestDatabase database();

    /** Makes PostgreSQL add up what the server has read. */
    void flushCounts();

    /** CI takes one day, because each needs two large backlogs. */
    static List<Day> days() {
        return Tier.repeats() ? List.of(Day.values()) : List.of(Day.RETRIES_ARE_DUE);
    }

    static List<Day> daysOfRetention() {
        return Tier.repeats() ? List.of(Day.RETRIES_WAIT, Day.JOBS_ARE_LEASED, Day.LEASES_HAVE_EXPIRED) : List.of(Day.RETRIES_WAIT);
    }

    @ParameterizedTest
    @MethodSource("dev.lockstep.platform.database.BadDays#days")
    default void theCallsOfAWorkQueueReadAsManyRowsOnAWorseDay(Day day) throws SQLException {
        assertSame(rowsOfCalls(day, FEW, Map.of(), ""), rowsOfCalls(day, MORE, Map.of(), ""));
    }

    @ParameterizedTest
    @CsvSource({"RETRIES_ARE_DUE, maxLeased", "LEASES_HAVE_EXPIRED, rateLimit",
        "RETRIES_ARE_DUE, filter", "A_BACKLOG_OF_THREE_PRIORITIES_WAITS, filter"})
    @Tag("release")
    default void soDoThoseWithALimitOrAFilter(Day day, String option) throws SQLException {
        Map<String, Object> limit = option.equals("filter") ? Map.of() : Map.of(option, 1000);
        String filter = option.equals("filter") ? "&where=data%3D1" : "";
        assertSame(rowsOfCalls(day, FEW, limit, filter), rowsOfCalls(day, MORE, limit, filter));
    }

    /** Retention holds the lock of the partition, for which pushes wait. */
    @ParameterizedTest
    @MethodSource("dev.lockstep.platform.database.BadDays#daysOfRetention")
    default void retentionReadsFewOfTheOpenMessages(Day day) {
        String queue = queueOn(day, MORE, Map.of(), "");
        // only the first message is old, so that one transaction has all the work
        database().execute("update lockstep.message set created_at = created_at - interval '2 hours' "
            + "where partition_id = ? and message_offset = 0", idOf(queue));
        long before = rowsOf("{open_message}");
        configure(queue, Map.of("retentionEnabled", true, "completedRetentionSeconds", 3600, "retentionSeconds", 86_400));
        runUntil("retention", () -> database().number("select log_start from lockstep.partition where id = ?", idOf(queue)) == 1);
        configure(queue, Map.of("retentionEnabled", false));

        long read = rowsOf("{open_message}") - before;

        remove(queue);
        assertTrue(read > 0 && read < MORE / 2, read + " rows");
    }

    /** A connection keeps the plan that it has made while no job was delayed. */
    @Test
    default void theSearchForDueJobsIsPlannedForManyWhileThereAreNone() throws ReflectiveOperationException, SQLException {
        database().execute("insert into lockstep.delayed_message (partition_id, due_at, message_id, transaction_id, encrypted, payload) "
            + "select 0, 'infinity', gen_random_uuid(), n, false, '1' from generate_series(1, 20000) n");
        database().execute("delete from lockstep.delayed_message");
        database().removeDeadRows("lockstep.delayed_message");
        String search = PortableStatementsIT.statementsOfRepositories().get(DelayedMessageRepository.class.getName() + ".FIRST");
        try (Connection connection = database().open(); Statement statement = connection.createStatement()) {
            statement.execute("set enable_seqscan = off; set enable_bitmapscan = off; set plan_cache_mode = force_generic_plan; "
                + "prepare search (bigint[], int) as " + search.replaceFirst("\\?", "\\$1").replace("?", "$2"));
            ResultSet plan = statement.executeQuery("explain (format json) execute search ('{}', 1)");
            assertTrue(plan.next() && plan.getString(1).contains("delayed_message_due"), plan.getString(1));
        }
    }

    /** The first pop has to search the backlog for a lease that a transaction holds. */
    @Test
    default void aLimitSearchesTheExpiredLeasesOnce() {
        assertNextPopReadsLittle(queueOn(Day.LEASES_HAVE_EXPIRED, MORE, Map.of("maxLeased", 10), ""), "{open_message}");
    }

    /** The first pop has to search the backlog for a job of the usual priority. */
    @Test
    default void aBacklogOfLowJobsIsSearchedOnce() {
        String queue = queueOn(Day.A_BACKLOG_WAITS, MORE, Map.of(), "");
        database().execute("update lockstep.message set priority = 1 where partition_id = ? and message_offset > 0", idOf(queue));
        assertNextPopReadsLittle(queue, "{message}");
    }

    private void assertNextPopReadsLittle(String queue, String table) {
        assertEquals(1, pop(queue + "/partition/Default", 1, "").size());
        long before = rowsOf(table);
        assertEquals(1, pop(queue + "/partition/Default", 1, "").size());
        long read = rowsOf(table) - before;
        remove(queue);
        assertTrue(read > 0 && read < MORE * 3 / 4, read + " rows");
    }

    private static void assertSame(long amongFew, long amongMore) {
        // the refills of pops read a few rows meanwhile
        assertTrue(amongFew >= 30 && amongMore <= amongFew + 2000, amongFew + " rows among few, and " + amongMore);
    }

    /**
     * Counts under an open snapshot, which makes calls read dead index entries again. Any session may hold one for a moment, so only
     * this worst case gives the same count each time.
     */
    private long rowsOfCalls(Day day, int jobs, Map<String, Object> options, String filter) throws SQLException {
        String queue = queueOn(day, jobs, options, filter);
        if (!filter.isEmpty() && day.open.isEmpty()) {
            awaitVerdicts(queue, jobs);
        }
        String tables = "{message,open_message,delayed_message,dead_letter,dead_mark}";
        long before = rowsOf(tables);
        try (Connection holder = database().open(); Statement statement = holder.createStatement()) {
            statement.execute("begin isolation level repeatable read; select 1");
            makeEachCall(queue, filter);
        }
        long read = rowsOf(tables) - before;
        remove(queue);
        return read;
    }

    private void makeEachCall(String queue, String filter) {
        for (int round = 0; round < 2; round++) {
            assertEquals(201, broker().push(Collections.nCopies(6, Broker.item(queue, null, null, 1))).status());
            List<JsonNode> taken = pop(queue, 5, filter);
            assertEquals(5, taken.size());
            String lease = taken.get(0).get("leaseId").asText();
            assertEquals(200, broker().http().post("/api/v1/lease/" + lease + "/extend", Map.of()).status());
            List<String> statuses = List.of("completed", "failed", "retry", "dlq");
            statuses.forEach(status -> assertTrue(broker().ack(taken.get(statuses.indexOf(status)), status).json().at("/0/success")
                .asBoolean()));
            assertTrue(broker().commit(new StepRequest().ack(taken.get(4)).push(queue, null, null, 1).pop(queue, "g")).json().get("success")
                .asBoolean());
        }
    }

    /** A periodic job evaluates the whole backlog of a filtered group once, for its lag. That must not count as the work of calls. */
    private void awaitVerdicts(String queue, int jobs) {
        assertEquals(201, broker().push(queue, null, null, 1).status());
        runUntil("filter-matches", () -> database().number(
            "select coalesce(max(end_offset), 0) from lockstep.filter_verdict where partition_id = ?", idOf(queue)) > jobs);
    }

    /** One run of a job may leave work for the next. */
    private void runUntil(String job, BooleanSupplier isDone) {
        WhatLiesAround.SOON.until(() -> {
            new BackgroundJobs(broker().http()).runOnce(job);
            return isDone.getAsBoolean();
        });
    }

    private List<JsonNode> pop(String queue, int batch, String filter) {
        return Broker.messages(broker().pop(queue, "consumerGroup=g&subscriptionMode=all&batch=" + batch + filter));
    }

    /** Creates a work queue whose group {@code g} has settled message 0. It has {@code jobs} more, in the state that the day describes. */
    private String queueOn(Day day, int jobs, Map<String, Object> options, String filter) {
        String queue = Broker.unique("bad-day");
        configure(queue, Map.of("ordered", false));
        configure(queue, options);
        broker().push(queue, null, null, 1);
        broker().ack(pop(queue, 1, filter).get(0), "completed");
        String each = " from (select %d as id) p, generate_series(1, %d) n".formatted(idOf(queue), jobs);
        if (day == Day.JOBS_ARE_DELAYED) {
            broker().push(List.of(Map.of("queue", queue, "payload", 1, "delayMs", 86_400_000)));
            database().execute("insert into lockstep.delayed_message overriding user value select (jsonb_populate_record(d, "
                + "jsonb_build_object('message_id', gen_random_uuid(), 'transaction_id', 't' || n))).*" + each
                + ", lockstep.delayed_message d where d.partition_id = p.id");
        } else if (day == Day.JOBS_ARE_DEAD) {
            database().execute("insert into lockstep.dead_letter (id, queue_id, partition_id, message_offset, consumer_group, message_id, "
                + "transaction_id, payload, message_created_at, error, retry_count) select gen_random_uuid(), "
                + "(select id from lockstep.queue where name = ?), p.id, 1000000 + n, 'g', gen_random_uuid(), 't' || n, '1', now(), '', 0"
                + each, queue);
        } else {
            fill(day, jobs, idOf(queue), each);
        }
        return queue;
    }

    private void fill(Day day, int jobs, long partition, String each) {
        boolean keepsUsual = day == Day.URGENT_JOBS_KEEP_A_USUAL_ONE_WAITING;
        String messages = "insert into lockstep.message (partition_id, message_offset, message_id, transaction_id, created_at, payload, "
            + "priority) select p.id, n, gen_random_uuid(), 't' || n, now(), '1', (" + day.priority + ")::int" + each + ";"
            + "update lockstep.partition set next_offset = %d where id = %d;".formatted(jobs + 1, partition);
        String open = "insert into lockstep.open_message (partition_id, consumer_group, message_offset, alone, priority, lease_id, due_at, "
            + "attempts, failures, after_delay) select p.id, 'g', n, false, coalesce(" + day.priority + ", 4), " + day.open + each
            + (keepsUsual ? " where n > 1;" : ";")
            + "update lockstep.cursor set committed = %d, scanned = %d, ahead = %d, next_due = now() - interval '1 hour' "
                .formatted(keepsUsual ? 0 : jobs, jobs, keepsUsual ? jobs - 1 : 0) + "where partition_id = " + partition;
        database().execute(messages + (day.open.isEmpty() ? "" : open));
    }

    /** Deletes the rows too, because the cleanup is paused. */
    private void remove(String queue) {
        database().execute("truncate lockstep.open_message, lockstep.message, lockstep.delayed_message, lockstep.dead_letter");
        assertEquals(200, broker().http().delete("/api/v1/resources/queues/" + queue).status());
    }

    private void configure(String queue, Map<String, Object> options) {
        WhatLiesAround.SOON.pollDelay(Duration.ZERO)
            .until(() -> broker().http().post("/api/v1/configure", Map.of("queue", queue, "options", options)).status() == 200);
    }

    private long idOf(String queue) {
        return database().number("select id from lockstep.partition where queue_id = (select id from lockstep.queue where name = ?)",
            queue);
    }

    private long rowsOf(String tables) {
        flushCounts();
        return database().number("select sum(" + WhatLiesAround.ROWS + ") from pg_stat_user_tables t where relname = any (?::name[])",
            tables);
    }
}
