package dev.lockstep.platform.database;

import static dev.lockstep.testing.SqlSession.OK;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.cursor.LeaseId;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The shortcuts of {@code push} and {@code ack} skip no rule. The queues and receipts are those of a release, and no test commits. */
class SqlShortcutsIT {
    private static final String PLAIN = "('tasks', '10', null, null, null)";
    private static final String ROWS = "(select q::text, p::text, k::text, t::text, o::text from (values %s) v (q, p, k, t, o)) a";
    private static final String SINGLY = "select count(lockstep.push(q, p, k, t, o::jsonb)) from " + ROWS;
    private static final String TOGETHER =
        "select lockstep.push(null, array[array_agg(q), array_agg(p), array_agg(k), array_agg(t), array_agg(o)]) from " + ROWS;
    private static final String ACK = "select lockstep.ack(?)";

    private static TestDatabase database;
    private static SqlSession sql;

    @BeforeAll
    static void load() {
        database = TestDatabase.create("sql-shortcuts");
        ReleasedData.load(4, database);
        new SchemaMigration(database.dataSource(), new Schema("lockstep"), "a test's database").run(Duration.ofSeconds(60), flyway -> { });
        database.execute("delete from lockstep.intake_refusal; delete from lockstep.intake");
        sql = SqlSession.open(database);
    }

    @AfterEach
    void rollBack() {
        sql.rollback();
    }

    @AfterAll
    static void close() {
        sql.close();
    }

    @Test
    void theUsualCallsSkipTheGeneralFunctions() throws SQLException {
        sql.run("set local track_functions = 'all'; set local plan_cache_mode = force_generic_plan").run(ACK, receipt("tasks-2"))
            .run(SINGLY.formatted(PLAIN)).run(TOGETHER.formatted(PLAIN + "," + PLAIN));

        assertEquals("ack complete_leased push push_batch",
            text("select string_agg(funcname, ' ' order by funcname) from pg_stat_xact_user_functions where calls > 0"));
    }

    @Test
    void anAckReadsOneQueue() throws SQLException {
        String read = """
            select sum(pg_stat_get_xact_tuples_fetched(indexrelid)) from pg_index where indrelid = 'lockstep.queue'::regclass""";
        for (String name : List.of("tasks-2", "invoices-2")) {
            long before = Long.parseLong(text(read));
            sql.run("set local plan_cache_mode = force_generic_plan").run(ACK, receipt(name));
            assertEquals(before + 1, Long.parseLong(text(read)));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'tasks', '1', '', 't', 'null'                                       | 00000
        'invoices', '{"a": [1]}', 'p', null, '{"headers": {"a": "b"}}'      | 00000
        'tasks', '10', repeat('p', 406), null, null                         | 00000
        'tasks', '10', repeat('p', 407), null, null                         | 22023
        'tasks', '10', null, repeat('t', 65535), null                       | 00000
        'tasks', '10', null, repeat('t', 65536), null                       | 22023
        'tasks', concat(repeat('[', 997), repeat(']', 997)), null, null, null | 00000
        'tasks', concat(repeat('[', 998), repeat(']', 998)), null, null, null | 22023
        'tasks', concat('"', chr(92), 'ud800"'), null, null, null           | 22023
        'tasks', '10', null, null, '{"priority": 10}'                       | 22023
        'tasks', null, null, null, null                                     | 22023
        'tasks', '{]', null, null, null                                     | 22P02
        'tasks', '', null, null, null                                       | 22P02
        null, '10', null, null, null                                        | 22023
        '', '10', null, null, null                                          | 22023
        'nowhere', '10', null, null, null                                   | 42704
        'secrets', '10', null, null, null                                   | 0A000""")
    void aBatchDoesWhatSinglePushesDo(String arguments, String state) throws SQLException {
        String stored = """
            select array_agg((queue_id, partition_name, transaction_id, payload, options, producer) order by id) from lockstep.intake""";
        for (String rows : List.of("(" + arguments + ")," + PLAIN, PLAIN + ",(" + arguments + ")," + PLAIN)) {
            assertEquals(state, sql.rollback().attempt(SINGLY.formatted(rows)));
            String expected = text(stored);
            assertEquals(state, sql.rollback().attempt(TOGETHER.formatted(rows)));
            assertEquals(expected, text(stored));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        update lockstep.intake_limit set payload_bytes = 2                       | 00000
        update lockstep.intake_limit set payload_bytes = 1                       | 22023
        insert into lockstep.intake_refusal values (0, 'no room')                | LK003
        insert into lockstep.intake_refusal values (1000000, 'another is full')  | 00000
        update lockstep.queue set max_backlog = 1; insert into lockstep.intake_refusal select id, 'full' from lockstep.queue | LK003
        update lockstep.queue set tenant = gen_random_uuid()                     | 42704""")
    void aPlainPushHeedsTheStateOfItsQueue(String change, String state) {
        for (String call : List.of(SINGLY, TOGETHER)) {
            assertEquals(state, sql.rollback().run(change).attempt(call.formatted(PLAIN)));
        }
    }

    @ParameterizedTest
    @CsvSource({"tasks, 00000", "invoices, 42501", "nowhere, 42501"})
    void aPlainPushNeedsThePermissionForItsQueue(String queue, String state) {
        String row = PLAIN.replace("tasks", queue);
        for (String call : List.of(SINGLY.formatted(row), TOGETHER.formatted(row), TOGETHER.formatted(PLAIN + "," + row))) {
            sql.rollback().run("""
                create role shortcut; grant usage on schema lockstep to shortcut; grant execute on function lockstep.push to shortcut;
                select lockstep.revoke_queue('write-only', '*', 'public'), lockstep.grant_queue('write-only', 'tasks', 'shortcut');
                set local session authorization shortcut""");
            assertEquals(state, sql.attempt(call));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"null::text[]", "'{}'::text[]", "'{tasks,10,p,t,null}'::text[]", "'{{tasks},{10}}'::text[]", "array[1]"})
    void anArrayThatIsNoBatchNeedsAQueue(String payload) {
        assertEquals("22023", sql.attempt("select lockstep.push(null, " + payload + ")"));
    }

    /** Each forgery has the right check number. */
    @ParameterizedTest
    @CsvSource({"tasks-2, invoices-2", "invoices-2, tasks-2"})
    void anOldReceiptWorksAndAForgedOneDoesNot(String name, String other) {
        String[] part = receipt(name).split("\\.", 6);
        String[] foreign = receipt(other).split("\\.", 6);
        long partition = Long.parseLong(part[1]);
        long offset = Long.parseLong(part[3]);
        for (String forged : List.of(LeaseId.receipt(UUID.randomUUID().toString(), partition, -1, offset, part[5]),
                LeaseId.receipt(foreign[0], partition, -1, offset, part[5]),
                LeaseId.receipt(part[0], Long.parseLong(foreign[1]), -1, Long.parseLong(foreign[3]), foreign[5]),
                LeaseId.receipt(part[0], 1_000_000, -1, offset, part[5]), LeaseId.receipt(part[0], partition, -1, offset + 100, part[5]),
                LeaseId.receipt(part[0], partition, -1, offset, "other"))) {
            assertEquals("LK002", sql.attempt(ACK, forged), forged);
            assertEquals("LK002", sql.attempt(ACK, "{" + forged + "}"), forged);
        }
        assertEquals("LK002", sql.run("update lockstep.queue set tenant = gen_random_uuid()").attempt(ACK, receipt(name)));
        assertEquals(OK, sql.attempt(ACK, receipt(name)));
    }

    private static String receipt(String name) {
        return database.text("select receipt from public.receipt where name = ?", name);
    }

    private static String text(String query) throws SQLException {
        try (Statement statement = sql.connection().createStatement(); ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getString(1);
        }
    }
}
