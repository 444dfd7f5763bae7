package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.jobs.TestJobs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The SQL functions that a pop calls. The session has planned them while the table was empty, with PostgreSQL's default settings. */
public class ClaimFunctionsIT {
    /** Each message has 100 bytes. The offsets 0, 1, 5 and 12 are for the group {@code other}. */
    private static final String MESSAGES = """
        insert into lockstep.message (partition_id, message_offset, message_id, transaction_id, created_at, payload, headers, only_group)
        select 1, i, gen_random_uuid(), lpad(i::text, 10), now(), repeat('1', 80), repeat('h', 10),
            case when i in (0, 1, 5, 12) then 'other' end
        from generate_series(0, 19999) i""";

    private static Connection session;

    /** For servers with another role or database. A pop this wide measures messages of this size. */
    public static void assertServesAPopThatCallsBoth(Broker broker) {
        TestJobs jobs = TestJobs.create(broker, true).push("a", "b").push(Map.of("payload", "x".repeat(100_000)), "large");
        assertEquals("cancelled", jobs.cancel("a"));

        assertEquals(List.of(1, 2), jobs.pop("g", "batch=100&partitions=64").stream().map(job -> job.get("offset").asInt()).toList());
    }

    @BeforeAll
    static void planThenFill() throws SQLException {
        TestDatabase database = TestDatabase.create("claim-functions");
        new SchemaMigration(database.dataSource(), new Schema(Schema.IN_CODE), "a test's database").run(Duration.ofSeconds(60));
        database.execute("alter table lockstep.message set (autovacuum_enabled = off)");
        database.execute("vacuum analyze lockstep.message");
        session = database.open();
        for (int i = 0; i < 10; i++) {
            ask("select lockstep.measure_claim(1, 0, 10, 1, -1), lockstep.not_for_group(1, 'g', 0, 10, 1000)");
        }
        database.execute(MESSAGES);
    }

    @AfterAll
    static void close() throws SQLException {
        session.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0     | 3 | 100000 | {3,330}
        0     | 3 | 330    | {3,330}
        0     | 3 | 329    | {2,220}
        0     | 3 | 109    | {0,0}
        19998 | 5 | 100000 | {2,220}
        20000 | 5 | 100000 | {0,0}""")
    void measuresTheMessagesThatFit(long first, long batch, long maxBytes, String expected) throws SQLException {
        assertEquals(expected, ask("select lockstep.measure_claim(1, %d, %d, 10, %d)".formatted(first, batch, maxBytes)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        g     | 2 | 3   | {}
        g     | 2 | 4   | {5}
        g     | 2 | 100 | {5}
        g     | 0 | 1   | {0,1,5}
        g     | 5 | 1   | {5,12}
        other | 0 | 10  | {}""")
    void looksBeyondTheBatchOnlyIfItsFirstMessageIsSkipped(String group, long first, long batch, String expected) throws SQLException {
        assertEquals(expected, ask("select lockstep.not_for_group(1, '%s', %d, %d, 10)".formatted(group, first, batch)));
    }

    @Test
    void bothReadOnlyTheNextMessages() throws SQLException {
        String rowsRead = "select seq_tup_read + idx_tup_fetch from pg_stat_xact_user_tables where relid = 'lockstep.message'::regclass";
        session.setAutoCommit(false);
        try {
            long before = Long.parseLong(ask(rowsRead));
            ask("select lockstep.measure_claim(1, 10000, 10, 10, 500), lockstep.not_for_group(1, 'g', 0, 1, 10)");
            long read = Long.parseLong(ask(rowsRead)) - before;
            assertTrue(read >= 20 && read < 50, "rows read: " + read);
        } finally {
            session.setAutoCommit(true);
        }
    }

    private static String ask(String query) throws SQLException {
        try (Statement statement = session.createStatement(); ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getString(1);
        }
    }
}
