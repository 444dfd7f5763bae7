package dev.lockstep.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** The cluster whose coordinator {@code -Dcitus.url} names. Tests own its schema {@code lockstep}, and crash its workers. */
public final class CitusCluster {
    private static final String MARK = "made by the tests of Lockstep";
    private static final String PLACE = """
        select p.groupid from pg_dist_shard s join pg_dist_placement p using (shardid) where s.logicalrelid = 'lockstep.queue'::regclass""";
    private static final String WORKERS = "from pg_dist_node where groupid <> 0 and isactive and noderole = 'primary'";
    private static final String FUNCTIONS = "select count(*) from pg_proc where pronamespace = 'lockstep'::regnamespace";
    private static final Pattern RECIPE = Pattern.compile("```sql\nbegin;\n([^`]*citus_schema_distribute[^`]*)```");
    private static final ConditionFactory SOON = Awaitility.await().atMost(Duration.ofMinutes(5));

    private final TestDatabase database;

    public CitusCluster() {
        String url = System.getProperty("citus.url", "");
        assertTrue(url.startsWith("jdbc:postgresql:"), "name the coordinator: -Dcitus.url=jdbc:postgresql://host/database?user=postgres");
        // the tables of the tests' applications belong in the cell
        database = TestDatabase.at(url + (url.contains("?") ? "&" : "?") + "currentSchema=lockstep");
        assertTrue(database.number("select count(*) " + WORKERS) >= 2, "the cluster needs two workers");
    }

    public TestDatabase database() {
        return database;
    }

    /** Prepares a node that connects to the coordinator. */
    public ServerProcess node(String name) {
        return ServerProcess.named(name).on(database).with("LOCKSTEP_PG_URL", database.url());
    }

    /** Replaces the schema of an earlier run by an empty one on the coordinator. Fails if somebody else has made that one. */
    public void createCell() {
        createCell(local -> local.execute("set citus.enable_ddl_propagation = on; create schema lockstep"));
    }

    /** The same with code that creates the schema. The workers learn nothing of it, as if it were older than the cluster. */
    public void createCell(Consumer<TestDatabase> creation) {
        database.texts("select obj_description(oid, 'pg_namespace') from pg_namespace where nspname = 'lockstep'")
            .forEach(comment -> assertEquals(MARK, comment, "the cluster has a schema lockstep that is not of these tests"));
        database.execute("drop schema if exists lockstep cascade");
        creation.accept(TestDatabase.at(database.url() + "&options=-c%20citus.enable_schema_based_sharding=off"
            + "%20-c%20citus.enable_ddl_propagation=off"));
        database.execute("comment on schema lockstep is '" + MARK + "'");
    }

    /** Gives the cell to a worker, as the manual says. Locks all tables first, or it would lose many deadlocks against running nodes. */
    public void distribute() {
        String recipe = recipe();
        SOON.untilAsserted(() -> database.execute("""
            begin;
            do $$ declare name text; begin
                for name in select tablename from pg_tables where schemaname = 'lockstep' loop
                    execute format('lock table lockstep.%I nowait', name);
                end loop;
            end $$;
            """ + recipe));
    }

    private static String recipe() {
        try {
            Matcher recipe = RECIPE.matcher(Files.readString(Path.of(System.getProperty("test.project.directory"), "docs", "citus.md")));
            assertTrue(recipe.find());
            return recipe.group(1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the cell's worker has all functions of the cell. */
    public boolean workerHasFunctions() {
        return database.text(FUNCTIONS).equals(askWorker(FUNCTIONS));
    }

    /** Moves the cell to another worker. */
    public void move() {
        move(() -> { });
    }

    /** The same, and runs the code at the end of the move, while it blocks writes. */
    public void move(Runnable whileBlocked) {
        SOON.until(() -> {
            database.execute("call citus_cleanup_orphaned_resources()");
            return database.number("select count(*) from pg_dist_cleanup") == 0;
        });
        String before = database.text(PLACE);
        String target = database.text("select min(nodeid) " + WORKERS + " and groupid <> " + before);
        try (Connection connection = database.open(); Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("select citus_schema_move('lockstep', " + target + ", 'force_logical')");
            whileBlocked.run();
            connection.commit();
        } catch (SQLException e) {
            throw new AssertionError("the move failed", e);
        }
        assertNotEquals(before, database.text(PLACE));
    }

    /** Suspends, for three seconds, the processes of the coordinator that wait for a move in a statement that begins like this. */
    public void suspendWaiting(String statement) {
        String pids = String.join(" ", database.texts("""
            select pid from pg_stat_activity
            where datname = current_database() and wait_event = 'advisory' and starts_with(ltrim(query, chr(10)), ?)""", statement));
        if (!pids.isEmpty()) {
            database.execute("copy (select where false) to program 'kill -STOP %1$s; (sleep 3; kill -CONT %1$s) &'".formatted(pids));
        }
    }

    /** Kills a process of the cell's worker. Its PostgreSQL then ends all others at once, and recovers from its log. */
    public void crashWorker() {
        String checkpointer = "select pid from pg_stat_activity where backend_type = 'checkpointer'";
        String before = askWorker(checkpointer);
        askWorker("copy (select) to program 'kill -9 " + Long.parseLong(before) + "'");
        SOON.until(() -> askWorker(checkpointer), now -> now.matches("[0-9]+") && !now.equals(before));
    }

    /** The single value of a query on the cell's worker, or the text of its failure. */
    public String askWorker(String sql) {
        return database.text("""
            select r.result from pg_dist_node n, master_run_on_worker(array[n.nodename], array[n.nodeport], array[?::text], false) r
            where n.noderole = 'primary' and n.groupid = (%s)""".formatted(PLACE), sql);
    }
}
