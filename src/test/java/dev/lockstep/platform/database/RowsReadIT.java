package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.BackgroundJobs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Management;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the rows that calls read: they must be few, however large the tables are and however old the oldest snapshot is. */
@TestMethodOrder(OrderAnnotation.class)
@Tag("release")
class RowsReadIT implements WhatLiesAround, JobsAmongMany, BadDays, OvertakenJobs, UrgentJobs, ListsOfManyQueues {
    private static TestDatabase database;
    private static ServerProcess server;
    private static Broker broker;
    private static BackgroundJobs jobs;
    private static Management management;

    @BeforeAll
    static void start() {
        database = TestDatabase.create("rows-read");
        startServer();
        database.execute("""
            do $$ declare name regclass; begin
                for name in select oid from pg_class where relnamespace = 'lockstep'::regnamespace and relkind = 'r' loop
                    execute format('alter table %s set (autovacuum_enabled = off)', name);
                    commit;
                end loop;
            end $$""");
        // a pause must not interrupt the building of the indexes
        jobs.runOnce("bundle-indexes");
    }

    private static void startServer() {
        // the last test counts one reading of the statistics
        server = ServerProcess.named("rows-read").running(LockstepArchive.fileWithJobControl()).on(database)
            .with("LOCKSTEP_METRICS_INTERVAL_S", "3600").start();
        broker = new Broker(server.http());
        jobs = new BackgroundJobs(server.http());
        management = Management.of(server.managementPort());
    }

    @AfterAll
    static void stop() throws IOException {
        try (ServerProcess process = server; Management client = management) {
            // resources close from right to left
        }
    }

    /** The rows that periodic jobs read would count too. A test runs or resumes the job that it measures. */
    @BeforeEach
    void pauseJobs() {
        jobs.pauseAll();
    }

    /** The statistics that a vacuum leaves in an idle moment. PostgreSQL then expects one row, however large a table has become. */
    @BeforeEach
    void analyzeAsEmpty() {
        database.execute("update pg_class set reltuples = 0, relpages = 50 "
            + "where relnamespace = 'lockstep'::regnamespace and relkind in ('r', 'i')");
    }

    @Override
    public Broker broker() {
        return broker;
    }

    @Override
    public TestDatabase database() {
        return database;
    }

    @Override
    public void flushCounts() {
        endSessions();
    }

    /** An old snapshot keeps all versions of each row. Calls must find the newest without reading the others. */
    @Test
    @Order(1)
    void readsFewOfTheVersionsThatASnapshotKeeps() throws SQLException {
        int rounds = 500;
        // each round reads about five entries of each table; without the era in the indexes it would be 65,000 and 27,000
        long most = 15_000;
        settle("warm-up");
        // if statistics say that there is a single cursor, plans read the whole index instead of looking it up
        for (int i = 0; i < 5; i++) {
            settle("other" + i);
        }
        long cursors = read("cursor");
        long partitions = read("partition");
        try (Connection holder = database.open(); Statement statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            holder.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            statement.execute("select count(*) from lockstep.cursor");
            for (int i = 0; i < rounds; i++) {
                settle("snapshot");
            }
            endSessions();
        }
        assertFew(rounds, most, "cursor", cursors);
        assertFew(rounds, most, "partition", partitions);
        assertEquals(0, database.number("select sum(c) from (select count(*) - 1 as c from lockstep.cursor "
            + "group by partition_id, consumer_group union all select count(*) - 1 from lockstep.partition group by queue_id, name) t"));
    }

    private static void settle(String queue) {
        broker.push(queue, "p", null, 1);
        List<JsonNode> taken = Broker.messages(broker.pop(queue, "consumerGroup=g&subscriptionMode=all&batch=1"));
        assertEquals(200, broker.ack(taken.get(0), "completed").status());
    }

    /** Connections keep their plans, so plans that were made for small tables must also be good for large ones. */
    @Test
    @Order(2)
    @Tag("sample")
    void readsOnlyTheQueuesAndMessagesOfEachCall() {
        int rounds = 40;
        // a call that read all queues would read 200,000 rows in this test
        long most = 100_000;
        passOn(10);
        List.of("insert into lockstep.queue (tenant, name, namespace, task) select tenant, 'many' || i, '', '' "
                + "from lockstep.queue, generate_series(1, 5000) i where name = 'in'",
            "insert into lockstep.partition (queue_id, name) select id, 'p' from lockstep.queue where name like 'many%'",
            "insert into lockstep.message (partition_id, message_offset, message_id, transaction_id, created_at, payload) "
                + "select p.id, 1000000 + i, gen_random_uuid(), 'transaction-' || i, now(), '0' "
                + "from lockstep.partition p join lockstep.queue q on q.id = p.queue_id and q.name in ('in', 'out'), "
                + "generate_series(1, 5000) i",
            "insert into lockstep.cursor (partition_id, consumer_group, committed) select p.id, 'g', -1 "
                + "from lockstep.partition p join lockstep.queue q on q.id = p.queue_id and q.name like 'many%'",
            "insert into lockstep.consumer_group (queue_id, name, mode, start_at) select id, 'g', 'all', now() "
                + "from lockstep.queue where name like 'many%'",
            "insert into lockstep.kv (tenant, namespace, key, value, version, created_at, updated_at) "
                + "select tenant, 'passed', 'many' || i, '1', i, now(), now() from lockstep.queue, generate_series(1, 5000) i where name = 'in'",
            "insert into lockstep.timer (tenant, queue_name, timer_key, partition_name, deliver_at, due_at, transaction_id, message_id, payload, "
                + "created_at, updated_at) select tenant, 'later', 'many' || i, 'p', 'infinity', 'infinity', 't', gen_random_uuid(), '1', now(), now() "
                + "from lockstep.queue, generate_series(1, 5000) i where name = 'in'").forEach(RowsReadIT::prepare);
        List<String> tables = List.of("queue", "partition", "consumer_group", "cursor", "message", "kv", "timer");
        List<Long> before = tables.stream().map(RowsReadIT::read).toList();
        passOn(rounds);
        endSessions();
        assertAll(IntStream.range(0, tables.size()).mapToObj(i -> () -> assertFew(rounds, most, tables.get(i), before.get(i))));
    }

    /** Statistics that say that a partition has about one message must not make calls read all of a large one. */
    @Test
    @Order(3)
    void readsFewMessagesOfALargePartitionAmongSmallOnes() {
        int rounds = 40;
        passOn(10);
        List.of("delete from lockstep.message m using lockstep.partition p join lockstep.queue q on q.id = p.queue_id "
                + "where m.partition_id = p.id and q.name in ('in', 'out') and m.message_offset >= 1000000",
            "insert into lockstep.message (partition_id, message_offset, message_id, transaction_id, created_at, payload) "
                + "select p.id, 0, gen_random_uuid(), 'transaction-' || p.id, now(), '0' "
                + "from lockstep.partition p join lockstep.queue q on q.id = p.queue_id and q.name like 'many%'",
            "analyze lockstep.message",
            "insert into lockstep.message (partition_id, message_offset, message_id, transaction_id, created_at, payload) "
                + "select p.id, 1000000 + i, gen_random_uuid(), 'transaction-' || i, now(), '0' "
                + "from lockstep.partition p join lockstep.queue q on q.id = p.queue_id and q.name in ('in', 'out'), "
                + "generate_series(1, 5000) i").forEach(RowsReadIT::prepare);
        long before = read("message");
        passOn(rounds);
        endSessions();
        assertFew(rounds, 100_000, "message", before);
    }

    /** Pops and the counting of the lag run side by side. A work queue looks at each message once more, for its priority. */
    @ParameterizedTest
    @CsvSource({"true, 1", "false, 2"})
    void aFilterReadsEachMessageOnce(boolean ordered, int readings) {
        int backlog = 20_000;
        String queue = backlog(backlog, ordered);
        jobs.resume("filter-matches");
        long before = read("message");
        for (int offset = 700; offset < backlog; offset += 2000) {
            CompletableFuture<Http.Response> depth = broker.http()
                .sendAsync("GET", "/api/v1/resources/queues/" + queue + "/depth?group=g", null);
            List<JsonNode> taken = Broker.messages(
                broker.pop(queue, "consumerGroup=g&subscriptionMode=all&batch=2&where=data%3D700"));
            assertEquals(List.of(offset, offset + 1000), taken.stream().map(message -> message.get("offset").asInt()).toList());
            taken.forEach(message -> broker.ack(message, "completed"));
            assertEquals(200, depth.join().status());
        }
        endSessions();
        assertFew(backlog, readings * backlog + 500, "message", before);
    }

    @Test
    void retentionReadsOnlyWhatItDeletes() {
        backlog(10_000, true);
        long before = read("message");
        assertEquals(201, broker.push(List.of(Broker.item("brief", "p", null, 1), Broker.item("brief", "q", null, 1))).status());
        assertEquals(200,
            broker.http().post("/api/v1/configure", Map.of("queue", "brief", "options", Map.of("maxWaitTimeSeconds", 1))).status());
        // with these statistics, a join would read all queues for each partition
        SOON.until(() -> {
            jobs.runOnce("retention");
            return database.number(
                "select sum(log_start) from lockstep.partition where queue_id = (select id from lockstep.queue where name = 'brief')") == 2;
        });
        endSessions();
        assertFew(2, 500, "message", before);
    }

    /** A node reads the lag, the counters and the sizes of all queues when it starts. A bad join would read a table for each queue. */
    @Test
    @Order(Integer.MAX_VALUE)
    @Tag("release")
    void theStatisticsReadEachQueueAFewTimes() throws IOException {
        List.of("insert into lockstep.queue (tenant, name, namespace, task) "
                + "select '00000000-0000-0000-0000-000000000001', 'counted' || i, '', '' from generate_series(1, 1000) i",
            "insert into lockstep.partition (queue_id, name) select id, 'p' from lockstep.queue where name like 'counted%'",
            "insert into lockstep.cursor (partition_id, consumer_group, committed) select p.id, 'g', -1 "
                + "from lockstep.partition p join lockstep.queue q on q.id = p.queue_id and q.name like 'counted%'",
            "insert into lockstep.consumer_group (queue_id, name, mode, start_at) select id, 'g', 'all', now() "
                + "from lockstep.queue where name like 'counted%'").forEach(RowsReadIT::prepare);
        List<String> tables = List.of("queue", "partition", "consumer_group", "cursor");
        Function<String, Long> rows = table -> database.number("select " + ROWS + " from pg_stat_user_tables t where relname = ?", table);
        stop();
        database.execute("truncate lockstep.queue_sample");
        List<Long> before = tables.stream().map(rows).toList();

        startServer();
        long started = System.nanoTime();
        SOON.until(() -> database.number("select count(*) from lockstep.queue_sample") >= 1000);
        assertEquals(200, broker.http().get("/api/v1/consumer-groups").status());
        endSessions();

        // another job reads the bounds of all queues twice a second
        long readings = 100 + Duration.ofNanos(System.nanoTime() - started).toMillis() / 500;
        long most = readings * database.number("select count(*) from lockstep.partition_key");
        assertAll(IntStream.range(0, tables.size()).mapToObj(i -> () -> {
            long read = rows.apply(tables.get(i)) - before.get(i);
            assertTrue(read >= 1000 && read < most, "rows of " + tables.get(i) + ": " + read);
        }));
    }

    /** Fills a new queue whose partition has all messages of the table. A join by the partition alone then seems cheap. */
    private static String backlog(int messages, boolean ordered) {
        String queue = Broker.unique("backlog");
        database.execute("truncate lockstep.message");
        Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> broker.http()
            .post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("ordered", ordered))).status() == 200);
        broker.push(IntStream.range(0, messages).mapToObj(i -> Broker.item(queue, null, null, i % 1000)).toList());
        database.execute("analyze lockstep.message");
        endSessions();
        Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> broker.push(queue, null, null, 0).status() == 201);
        return queue;
    }

    /**
     * If two indexes contain a column, and one begins with it, PostgreSQL may take that one for look-ups by the other: with some statistics
     * both seem to be as good. Then calls read all rows with this value. So such an index begins with an expression, has all columns of the
     * other, or is for some rows only.
     */
    @Test
    void noIndexIsTakenInPlaceOfAnother() {
        assertEquals(List.of(), database.texts("""
            with i as (
                select x.*, x.indkey::int2[] as columns from pg_index x join pg_class c on c.oid = x.indexrelid join pg_am m on m.oid = c.relam
                where c.relnamespace = 'lockstep'::regnamespace and m.amname = 'btree')
            select taken.indexrelid::regclass || ' for ' || other.indexrelid::regclass
            from i taken
            join i other on other.indrelid = taken.indrelid and taken.columns[0] = any (other.columns) and not taken.columns @> other.columns
            join pg_attribute first on first.attrelid = taken.indrelid and first.attnum = taken.columns[0]
            where taken.indpred is null and first.atttypid <> 'timestamptz'::regtype and not (taken.indisunique and taken.indnatts = 1)"""));
    }

    private static void passOn(int rounds) {
        Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> broker.push("in", "p", null, 1).status() == 201);
        String run = UUID.randomUUID().toString();
        broker.http().post("/api/v1/configure", Map.of("queue", "limited", "options", Map.of("maxLeased", 9, "limitKey", "partition")));
        broker.push(IntStream.range(0, rounds).mapToObj(i -> Broker.item("limited", run + "-" + i, null, i)).toList());
        broker.http().post("/api/v1/configure",
            Map.of("queue", "keyed", "options", Map.of("maxLeased", 9, "limitKey", "/key", "maxDeliveries", 9)));
        for (int i = 0; i < rounds; i++) {
            broker.push(List.of(Broker.item("keyed", "p", null, Map.of("key", 1)), Broker.item("keyed", "p", null, Map.of("key", 1))));
            assertEquals(2, Broker.messages(broker.pop("keyed", "consumerGroup=g&subscriptionMode=all&batch=3&autoAck=true")).size());
            broker.push("in", "p", "transaction-of-" + run + "-" + i, i);
            broker.push("in", "q", "transaction-of-" + run + "-" + i, i);
            broker.push("out", run + "-" + i, null, i);
            assertEquals(200, broker.commit(new StepRequest().position("out", "h", run + "-" + i, 0)).status());
            assertEquals(1, Broker.messages(broker.pop("limited", "consumerGroup=g&subscriptionMode=all&batch=1")).size());
            List<JsonNode> taken = Broker.messages(broker.pop("in", "consumerGroup=g&subscriptionMode=all&batch=1"));
            assertEquals(200, broker.ack(taken.get(0), "completed").status());
            taken = Broker.messages(broker.pop("in", "consumerGroup=g&subscriptionMode=all&batch=1"));
            assertEquals(200, broker.commit(new StepRequest().ack(taken.get(0)).push("out", "p", null, i).increment("passed", "n")
                .put("passed", "last", i).gate("passed", run + "-" + i).timer("later", "t", 3_600_000)).status());
            passOnTwo(i);
        }
    }

    /** A statement for several rows has another plan than that for one. */
    private static void passOnTwo(int payload) {
        assertEquals(201, broker.push(List.of(Broker.item("two", "p", null, payload), Broker.item("two", "q", null, payload))).status());
        List<Map<String, Object>> acks = Broker.messages(broker.pop("two", "consumerGroup=g&subscriptionMode=all&batch=2&partitions=2"))
            .stream().map(message -> Map.<String, Object>of("transactionId", message.get("transactionId"),
                "partitionId", message.get("partitionId"), "leaseId", message.get("leaseId"), "status", "dlq")).toList();
        assertEquals(List.of("true", "true"), broker.http().post("/api/v1/ack/batch", Map.of("consumerGroup", "g", "acknowledgments", acks))
            .json().findValuesAsText("success"));
    }

    /** The statistics would mislead the joins of the test as well. */
    private static void prepare(String sql) {
        database.execute("set enable_nestloop = off; " + sql);
    }

    private static long read(String table) {
        return database.number("select sum(idx_tup_read) from pg_stat_user_indexes where relname = ?", table);
    }

    /** PostgreSQL adds a session's counts when the session ends. The pool must drop all of them, or a later call would get 503. */
    private static void endSessions() {
        List<String> ending = database.texts("""
            select pid, pg_terminate_backend(pid) from pg_stat_activity
            where datname = current_database() and application_name = 'lockstep'""");
        SOON.pollDelay(Duration.ZERO).until(() -> Collections.disjoint(ending, database.texts("select pid from pg_stat_activity")));
        management.execute("flush-gracefully-connection-in-pool", request -> { }, "subsystem", "datasources", "data-source", "LockstepDS");
        SOON.pollDelay(Duration.ZERO).until(() -> broker.http().get("/api/v1/pauses").status() == 200);
    }

    private static void assertFew(long least, long most, String table, long before) {
        long read = read(table) - before;
        assertTrue(read >= least && read < most, "rows of " + table + ": " + read);
    }
}
