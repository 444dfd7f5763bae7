package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.released.Baseline;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A role that was given the SQL functions of a release calls them as before, and gets the same SQLSTATEs. */
class ReleasedSqlIT {
    private static final String ROLE = "released_shop";
    private static final String SIGNATURES = """
        select format('%s(%s) returns %s', proname, pg_get_function_arguments(oid), pg_get_function_result(oid))
        from pg_proc where pronamespace = 'lockstep'::regnamespace and proname in ('push', 'ack')""";
    private static final String CALLERS = """
        select format('%s %s call %s', who, case when has_function_privilege(who, oid, 'execute') then 'may' else 'may not' end, proname)
        from pg_proc, unnest(array['public', ?]) who where pronamespace = 'lockstep'::regnamespace and proname in ('push', 'ack')""";
    private static final Map<String, String> CALLS = Map.ofEntries(
        Map.entry("a push of text", "lockstep.push('invoices', '1')"),
        Map.entry("a push of json", "lockstep.push('invoices', '1'::json, 'p', 't')"),
        Map.entry("a push with named arguments", """
            lockstep.push(queue => 'tasks', payload => '1'::jsonb, partition => null, transaction_id => 't',
                options => '{"headers": {"a": "b"}, "delayMs": 1, "priority": 1, "ttlMs": 1000, "traceparent": null}')"""),
        Map.entry("a push to no queue", "lockstep.push('nowhere', '1')"),
        Map.entry("a push to an encrypted queue", "lockstep.push('secrets', '1')"),
        Map.entry("a push to a full queue", "lockstep.push('full', '1')"),
        Map.entry("a push without a payload", "lockstep.push('invoices', null::text)"),
        Map.entry("a push of no JSON", "lockstep.push('invoices', '{')"),
        Map.entry("a push of too much", "lockstep.push('invoices', to_json(repeat('x', 1048576)))"),
        Map.entry("a push with an unknown option", "lockstep.push('invoices', '1', options => '{\"delay\": 1}')"),
        Map.entry("an ack on an ordered queue", ack("invoices-2")),
        Map.entry("an ack on a work queue", ack("tasks-2")),
        Map.entry("an ack of a settled message", ack("invoices-1")),
        Map.entry("an ack of a settled job", ack("tasks-1")),
        Map.entry("an ack out of order", ack("invoices-3")),
        Map.entry("an ack with a damaged receipt", "lockstep.ack('damaged')"),
        Map.entry("a read of Lockstep's tables", "count(*) from lockstep.intake"));

    private final TestDatabase database = TestDatabase.create("released-sql");

    @Test
    void keepsSignaturesGrantsAndSqlstates() throws IOException, SQLException {
        ReleasedData.load(4, database);
        // a dump has no privileges, so these are the release's and the manual's
        database.execute("""
            drop role if exists R; create role R; revoke all on function lockstep.push, lockstep.ack from public;
            grant usage on schema lockstep to R; grant execute on function lockstep.push, lockstep.ack to R;
            grant select on public.receipt to R""".replace("R", ROLE));
        migrate();

        List<String> offer = new ArrayList<>(database.texts(SIGNATURES));
        offer.addAll(database.texts(CALLERS, ROLE));
        try (Connection connection = database.open(); Statement statement = connection.createStatement()) {
            statement.execute("set role " + ROLE);
            connection.setAutoCommit(false);
            for (Map.Entry<String, String> call : CALLS.entrySet()) {
                offer.add(call.getKey() + " " + outcome(statement, call.getValue()));
            }
            statement.execute("set transaction isolation level repeatable read; select 1");
            database.execute("update lockstep.cursor set lease_until = lease_until + interval '1 second'");
            offer.add("an ack whose snapshot is older than its lease " + outcome(statement, ack("invoices-2")));
        }
        new Baseline("sql.txt").assertKeptBy(offer);
    }

    @Test
    void aNewSchemaGivesTheFunctionsToNobody() {
        migrate();

        assertEquals(List.of("public may not call ack", "public may not call push"),
            database.texts(CALLERS, "public").stream().distinct().sorted().toList());
    }

    private void migrate() {
        new SchemaMigration(database.dataSource(), new Schema("lockstep"), "a test's database").run(Duration.ofSeconds(60), flyway -> { });
    }

    private static String ack(String name) {
        return "lockstep.ack((select receipt from public.receipt where name = '" + name + "'))";
    }

    private static String outcome(Statement statement, String call) throws SQLException {
        try {
            statement.execute("select " + call);
            return "works";
        } catch (SQLException e) {
            return "raises " + e.getSQLState();
        } finally {
            statement.getConnection().rollback();
        }
    }
}
