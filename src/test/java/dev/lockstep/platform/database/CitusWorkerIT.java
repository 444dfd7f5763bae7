package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The tests' PostgreSQL has no Citus, so this one adds the table of its catalog that says which machine of a cluster this is. */
class CitusWorkerIT {
    @Test
    void startsOnTheCoordinatorAndOnNoWorker() {
        TestDatabase database = TestDatabase.create("citus-worker");
        database.execute("set allow_system_table_mods = on; create table pg_catalog.pg_dist_local_group as select 2 as groupid");
        SchemaMigration migration = new SchemaMigration(database.dataSource(), new Schema("lockstep"), "a test's database");

        String refusal = assertThrows(IllegalStateException.class, () -> migration.run(Duration.ofSeconds(60))).getMessage();
        assertTrue(refusal.contains("worker of a Citus cluster") && refusal.contains("coordinator"), refusal);
        assertEquals(0, database.number("select count(*) from pg_namespace where nspname = 'lockstep'"));

        database.execute("update pg_dist_local_group set groupid = 0");
        migration.run(Duration.ofSeconds(60));
        assertEquals(0, database.number("select count(*) from lockstep.queue"));
    }
}
