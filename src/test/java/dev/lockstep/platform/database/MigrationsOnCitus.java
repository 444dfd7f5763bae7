package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.CitusCluster;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Migrates distributed schemas. Only the profile {@code citus} runs this. */
class MigrationsOnCitus {
    private static final String MESSAGES = "select message_id || payload from lockstep.message order by partition_id, message_offset";

    private final CitusCluster cluster = new CitusCluster();
    private final TestDatabase database = cluster.database();

    @Test
    void createsAllTablesOnOneWorker() {
        cluster.createCell();
        cluster.distribute();
        migrate();
    }

    @Test
    void upgradesFormat2() {
        cluster.createCell(local -> ReleasedData.load(2, local));
        cluster.distribute();
        List<String> messages = database.texts(MESSAGES);
        assertFalse(messages.isEmpty());

        migrate();

        assertEquals(messages, database.texts(MESSAGES));
        assertEquals(database.texts("select id from lockstep.partition order by id"),
            database.texts("select id from lockstep.partition_number order by id"));
    }

    @Test
    void aStartGivesTheWorkerTheFunctionsOfAnOldCell() {
        cluster.createCell(OldCell::create);
        cluster.distribute();
        String rights = "select proacl from pg_proc where pronamespace = 'lockstep'::regnamespace order by oid";
        List<String> before = database.texts(rights);
        assertFalse(cluster.workerHasFunctions());

        migrate();

        assertTrue(cluster.workerHasFunctions());
        assertEquals(before, database.texts(rights));
    }

    @Test
    void theRecipeLeavesNoRowsOnTheCoordinator() {
        cluster.createCell(local -> {
            ReleasedData.load(4, local);
            // the table of the dump's application
            local.execute("drop table public.receipt");
        });
        List<String> messages = database.texts(MESSAGES);

        cluster.distribute();

        assertEquals(List.of(), database.texts(
            "select relname from pg_class where relnamespace = 'lockstep'::regnamespace and relkind = 'r' and pg_relation_size(oid) > 0"));
        migrate();
        assertEquals(messages, database.texts(MESSAGES));
    }

    private void migrate() {
        Schema schema = new Schema(Schema.IN_CODE);
        new SchemaMigration(database.dataSource(), schema, "the cluster")
            .run(Duration.ofMinutes(1), new EarlierFormats(database.dataSource(), schema, true, Duration.ZERO)::prepare);
        assertEquals("DISTRIBUTED", database.text(Citus.STAGE));
        assertEquals(database.texts("select count(*) from pg_tables where schemaname = 'lockstep'"), database.texts("""
            select count(*) from citus_shards s join pg_class c on c.oid = s.table_name
            where c.relnamespace = 'lockstep'::regnamespace group by s.nodename, s.nodeport"""));
    }
}
