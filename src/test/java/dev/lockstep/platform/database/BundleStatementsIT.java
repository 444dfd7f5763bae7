package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What bundles, repeated timers and rights cost, in rows and pages. Each test is one transaction, and plans while the tables are empty. */
class BundleStatementsIT {
    private static final String TENANT = "'00000000-0000-0000-0000-000000000001'";
    private static final String HEADER = "jsonb_build_object('lockstep-bundle', 'b' || n % 200)";
    private static final String REPEAT = "select count(lockstep.set_timer('q', 'k', 30000, '1')) from generate_series(1, 5)";
    private static TestDatabase database;
    private static Map<String, String> statements;

    private Connection connection;

    @BeforeAll
    static void migrate() throws ReflectiveOperationException {
        database = TestDatabase.create("bundle-statements");
        new SchemaMigration(database.dataSource(), new Schema("lockstep"), "a test's database").run(Duration.ofSeconds(60));
        database.execute("""
            insert into lockstep.queue (tenant, name, namespace, task) values (%s, 'q', '', '');
            insert into lockstep.partition (queue_id, name) values (1, 'Default');
            update lockstep.system_switch set is_on = false where name like '%%nodes'""".formatted(TENANT));
        for (String missing : List.of("missing_indexes", "missing_optional_indexes")) {
            database.texts("select format('create index %I on %s %s', name, of_table, definition) from lockstep." + missing + "()")
                .forEach(database::execute);
        }
        statements = PortableStatementsIT.statementsOfRepositories();
    }

    @BeforeEach
    void begin() throws SQLException {
        connection = database.open();
        connection.setAutoCommit(false);
    }

    @AfterEach
    void end() throws SQLException {
        connection.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "intake (queue_id, options) select 1, jsonb_build_object('headers', " + HEADER + ")",
        "intake (queue_id, headers) select 1, " + HEADER,
        "buffered_message (tenant, queue_name, partition_name, message_id, transaction_id, payload, headers) select " + TENANT
            + ", 'q', 'Default', gen_random_uuid(), n, '1', " + HEADER})
    void aLookReadsNoMemberOfAnotherBundle(String members) throws SQLException {
        prepare("bundle.MemberRepository.LOOK", "uuid, text, text, text[], uuid, boolean");
        String look = "execute kept(" + TENANT + ", '%s', 'g', '{q}', " + TENANT + ", false)";
        String table = members.split(" ", 2)[0];
        run(look.formatted("b7"));
        run("insert into lockstep." + members + " from generate_series(1, 2000) n");

        assertEquals(List.of(1L, 0L), List.of(rows(table, look.formatted("b7")), rows(table, look.formatted("none"))));
    }

    @Test
    void retentionReadsNoTimerOfAnotherBundleAndNoMessageWithoutATimer() throws SQLException {
        prepare("retention.RetentionRepository.AWAITED", "bigint[], bigint[], bigint[]");
        String search = "execute kept('{1}', '{0}', '{1000}')";
        store("generate_series(1, 100)");
        assertEquals(0, rows("message", search));
        run("""
            select lockstep.set_timer('q', 'k' || n, 1000, '1', options => jsonb_build_object('after',
                jsonb_build_object('bundle', 'b' || n, 'queues', array['q']))) from generate_series(100, 300) n""");

        assertEquals(2, rows("timer", search));
    }

    @Test
    void aReplayIsForgottenOnceNoEarlierCopyIsStored() throws SQLException {
        prepare("bundle.MemberCopyRepository.FORGET", "uuid[]");
        String forget = "execute kept(array[" + TENANT + "::uuid]);";
        String left = "select array(select generation from lockstep.member_copy order by 1)";
        run("insert into lockstep.member_copy select 1, n, " + TENANT + ", n, 1 from generate_series(0, 3) n");
        store("generate_series(2, 2)");
        run("""
            insert into lockstep.dead_letter (id, queue_id, partition_id, message_offset, consumer_group, message_id, transaction_id,
                payload, message_created_at, error, retry_count)
            values (gen_random_uuid(), 1, 1, 1, 'g', gen_random_uuid(), 't', '1', now(), 'failed', 0)""");

        run(forget);
        assertEquals("{1,2,3}", text(left));
        run("delete from lockstep.dead_letter;" + forget);
        assertEquals("{2,3}", text(left));
        run("delete from lockstep.message;" + forget);
        assertEquals("{}", text(left));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void repeatsOfATimerReadAFewPagesEach(int keys) throws SQLException {
        long pages = read("pg_stat_get_xact_blocks_fetched(oid)", "timer",
            "select count(lockstep.set_timer('q', 'k' || n % " + keys + ", 30000, '1')) from generate_series(1, 2000) n");

        assertTrue(pages < 2000 * 15, () -> pages + " pages");
        assertEquals(Integer.toString(keys), text("select count(*) from lockstep.timer"));
    }

    @Test
    void aRepeatIsNeverEarlyAndAtMost100MillisecondsLate() throws SQLException {
        run("""
            do $$ declare called timestamptz; begin
                while clock_timestamp() < statement_timestamp() + interval '300 ms' loop
                    called := clock_timestamp();
                    perform lockstep.set_timer('q', 'k', 30000, '1');
                    assert (select due_at = deliver_at and due_at - interval '30 s' between called and clock_timestamp() + '100 ms'
                            from lockstep.timer);
                end loop;
            end $$""");
        run("select lockstep.set_timer('q', 'k', 5000, '1')");

        assertEquals("00:00:05", text("select due_at - updated_at from lockstep.timer"));
    }

    @Test
    void onlyTheSameCallIsARepeat() throws SQLException {
        String timer = """
            select (payload, partition_name, nullif(transaction_id, message_id::text), headers, waits_for, trace_context)
            from lockstep.timer""";
        run(REPEAT);
        String repeated = text(timer);
        for (String other : List.of("'2'", "'1', 'p'", "'1', transaction_id => 't'", "'1', options => '{\"headers\": {\"a\": \"b\"}}'",
                "'1', options => '{\"after\": {\"bundle\": \"b\", \"queues\": [\"q\"]}}'",
                "'1', options => '{\"traceparent\": \"00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01\"}'")) {
            run("select lockstep.set_timer('q', 'k', 30000, " + other + ")");
            assertNotEquals(repeated, text(timer), other);
            run(REPEAT);
            assertEquals(repeated, text(timer), other);
        }
        run("select lockstep.cancel_timer('q', 'k'); savepoint s; " + REPEAT + "; rollback to s; " + REPEAT);
        assertEquals(repeated, text(timer));
    }

    @Test
    void theTriggerOfTheGuideSetsEachTimerOnce() throws IOException, SQLException {
        String guide = Files.readString(Path.of("docs/timers.md"));
        int example = guide.indexOf("create function");
        run("create table paragraphs as select n % 3 as document_id, '' as body from generate_series(1, 300) n");
        run(guide.substring(example, guide.indexOf("```", example)).replace("search-index", "q"));

        assertEquals(3, read("pg_stat_get_xact_tuples_inserted(oid) + pg_stat_get_xact_tuples_updated(oid)", "timer",
            "update paragraphs set body = 'new'"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"q", "q*"})
    void aPushReadsNoRightOnAnotherQueue(String pattern) throws SQLException {
        run("""
            create role costs_shop; grant usage on schema lockstep to costs_shop; grant execute on function lockstep.push to costs_shop;
            insert into lockstep.role_right select 'write-only', 'other' || n || repeat('*', n %% 2), 'costs_shop'
            from generate_series(1, 1000) n;
            select lockstep.revoke_queue('write-only', '*', 'public'), lockstep.grant_queue('write-only', '%s', 'costs_shop');
            set session authorization costs_shop""".formatted(pattern));

        assertEquals(10, rows("role_right", "select lockstep.push('q', '1') from generate_series(1, 10)"));
    }

    private void store(String offsets) throws SQLException {
        run("insert into lockstep.message (partition_id, message_offset, created_at, message_id, transaction_id, payload, headers)"
            + " select 1, n, now(), gen_random_uuid(), n, '1', " + HEADER + " from " + offsets + " n");
    }

    /** Prepares a statement of a repository as {@code kept}, with the server's planner settings. */
    private void prepare(String constant, String types) throws SQLException {
        AtomicInteger number = new AtomicInteger();
        run("set enable_seqscan = off; set enable_bitmapscan = off; set join_collapse_limit = 1; set jit = off;"
            + " set plan_cache_mode = force_generic_plan; prepare kept(" + types + ") as "
            + Pattern.compile("[?]").matcher(statements.get("dev.lockstep." + constant))
                .replaceAll(any -> "\\$" + number.incrementAndGet()));
    }

    /** Live rows, by an index or not. */
    private long rows(String table, String sql) throws SQLException {
        return read("pg_stat_get_xact_tuples_fetched(oid) + (relkind = 'r')::int * pg_stat_get_xact_tuples_returned(oid)", table, sql);
    }

    /** How much a statement adds to a counter of a table and its indexes. */
    private long read(String counter, String table, String sql) throws SQLException {
        String sum = """
            select sum(%s) from pg_class
            where oid = 'lockstep.%2$s'::regclass or oid in (select indexrelid from pg_index where indrelid = 'lockstep.%2$s'::regclass)"""
            .formatted(counter, table);
        long before = Long.parseLong(text(sum));
        run(sql);
        return Long.parseLong(text(sum)) - before;
    }

    private void run(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private String text(String sql) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(sql)) {
            assertTrue(row.next(), sql);
            return row.getString(1);
        }
    }
}
