package dev.lockstep.platform.database;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps this release off a cell on which nodes of 1.7.0 or earlier still work. They would lose or misread what it writes. For example, they
 * replay an encrypted dead letter without decrypting it, and then delete it.
 */
@NullMarked
final class EarlierNodes {
    /** The first script of data format 11. */
    static final int FIRST_SHARED_SCRIPT = 44;

    /** Nodes of all those releases read the switches about once a second. */
    private static final Duration WATCH = Duration.ofSeconds(3);

    private static final String HAS_TABLES =
        "select where to_regclass('lockstep.flyway_schema_history') is not null and to_regclass('lockstep.system_switch') is not null";
    /** Releases up to 1.9.0 keep such a switch on until they have seen the last earlier node stop. */
    private static final String OF_UPGRADE = " where is_on and name like '%nodes'";
    private static final String ARE_POSSIBLE = "select where (select max(version::integer) from lockstep.flyway_schema_history) < "
        + FIRST_SHARED_SCRIPT + " or exists (select from lockstep.system_switch" + OF_UPGRADE + ")";
    private static final String FINISH_UPGRADE = "update lockstep.system_switch set is_on = false" + OF_UPGRADE;

    private static final String SESSIONS = """
        select concat_ws(', ', 'pid ' || a.pid, 'user ' || to_json(a.usename), 'from ' || host(a.client_addr)) from pg_stat_activity a
        where a.datname = current_database() and a.pid <> pg_backend_pid() and
        """;
    /** A cell without queues is one that other new nodes are still creating. Citus cannot ask this in a query of the sessions. */
    private static final String HAS_QUEUES = "select from lockstep.queue limit 1";
    /** PostgreSQL hides the start of another role's session. */
    private static final String OLDER_THAN_THIS_SERVER = SESSIONS + """
        a.application_name = 'lockstep'
        and (a.backend_start is null or a.backend_start < clock_timestamp() - ? * interval '1 millisecond')""";
    /**
     * Leaves out another node's scripts, which write to the table, and applications that call a SQL function: their query names no table,
     * and their role usually has no right to it.
     */
    private static final String WAITING_FOR_SWITCHES = SESSIONS + """
        a.pid in (select pid from pg_locks where relation = 'lockstep.system_switch'::regclass and not granted and mode = 'AccessShareLock')
        and coalesce(nullif(a.query, '<insufficient privilege>') like '%system_switch%',
            has_table_privilege(a.usesysid, 'lockstep.system_switch', 'update'))""";

    private final Schema schema;
    private final long serverStartNanos;

    /** @param uptime of this server */
    EarlierNodes(Schema schema, Duration uptime) {
        this.schema = schema;
        this.serverStartNanos = System.nanoTime() - uptime.toNanos();
    }

    /** @throws IllegalStateException if one may be running */
    void requireStopped(MigrationSession session) {
        if (session.finds(schema.sql(HAS_TABLES)) && session.finds(schema.sql(ARE_POSSIBLE))) {
            if (session.finds(schema.sql(HAS_QUEUES))) {
                Duration uptime = Duration.ofNanos(System.nanoTime() - serverStartNanos);
                requireNone(session.texts(OLDER_THAN_THIS_SERVER, uptime.toMillis()));
            }
            requireNobodyReadsTheSwitches(session);
            session.execute(schema.sql(FINISH_UPGRADE));
        }
    }

    /** Finds a node whose sessions have another name, or are younger than this server. */
    private void requireNobodyReadsTheSwitches(MigrationSession session) {
        session.execute(schema.sql("lock table lockstep.system_switch"));
        long start = System.nanoTime();
        while (System.nanoTime() - start < WATCH.toNanos()) {
            session.execute("select pg_sleep(0.05), pg_stat_clear_snapshot()");
            requireNone(session.texts(schema.sql(WAITING_FOR_SWITCHES)));
        }
    }

    private void requireNone(List<String> sessions) {
        if (!sessions.isEmpty()) {
            throw new IllegalStateException("Nodes of 1.7.0 or earlier may still work on the cell " + schema.name() + " ("
                + sessions.getFirst() + "), and would lose data beside this release. Stop all nodes, restart a connection pooler"
                + " if you have one, and start one node. To avoid the downtime, finish an upgrade to 1.9.0 first (docs/upgrading.md)");
        }
    }
}
