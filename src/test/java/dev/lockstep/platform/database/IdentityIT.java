package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A database with all rows, but with sequences that begin anew, as logical replication leaves it. */
class IdentityIT {
    private static final String ROWS = """
        insert into lockstep.queue (tenant, name, namespace, task) values (gen_random_uuid(), '%1$s', '', '');
        insert into lockstep.partition (queue_id, name) select id, 'p' from lockstep.queue where name = '%1$s';
        insert into lockstep.audit_entry (tenant, created_at, action, status) values (gen_random_uuid(), now(), '%1$s', 200);
        insert into lockstep.kv (tenant, namespace, key, value, version, created_at, updated_at)
        values (gen_random_uuid(), 'n', '%1$s', '1', nextval('lockstep.kv_version'), now(), now())""";
    private static final String SEQUENCES = "select concat(sequencename, last_value) from pg_sequences order by 1";

    private final TestDatabase database = TestDatabase.create("identity");

    @BeforeEach
    void move() {
        start();
        database.execute(ROWS.formatted("orders"));
        database.execute("select setval(oid, 1, false) from pg_class where relkind = 'S'");
    }

    private void start() {
        new SchemaMigration(database.dataSource(), new Schema("lockstep"), "a test's database").run(Duration.ofSeconds(60));
    }

    @Test
    void twoPartitionsCannotHaveOneId() {
        AssertionError refused = assertThrows(AssertionError.class,
            () -> database.execute("insert into lockstep.partition (queue_id, name) select id, 'other' from lockstep.queue"));
        assertTrue(DatabaseFailure.isViolation(refused));
        assertEquals(1, database.number("select count(*) from lockstep.partition"));
    }

    @Test
    void aStartAdvancesTheSequencesThatAreBehindAndNoOthers() {
        start();
        database.execute(ROWS.formatted("mails"));
        assertEquals(2, database.number("select count(distinct id) from lockstep.partition"));
        assertEquals(List.of("orders", "mails"), database.texts("select key from lockstep.kv order by version, key"));
        List<String> before = database.texts(SEQUENCES);
        start();
        assertEquals(before, database.texts(SEQUENCES));
    }
}
