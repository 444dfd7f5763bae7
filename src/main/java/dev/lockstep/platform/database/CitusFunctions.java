package dev.lockstep.platform.database;

import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.error.FailureLog;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/**
 * Gives the workers the functions of a cell that is older than its cluster. Citus brings only those along that a table depends on, and not
 * those that they or our statements call. It sends each function that is created anew, which keeps its rights.
 */
@NullMarked
@ApplicationScoped
public class CitusFunctions {
    private static final FailureLog FAILURES =
        new FailureLog(System.getLogger(CitusFunctions.class.getName()), "the workers of Citus lack functions");
    private static final String HAS_TABLES = "select where to_regclass('lockstep.queue') is not null";
    private static final String MISSING = """
        select pg_get_functiondef(p.oid) from pg_proc p
        where p.pronamespace = ?::regnamespace and p.prokind = 'f' and pg_has_role(p.proowner, 'usage')
          and not exists (select from pg_catalog.pg_dist_object d where d.classid = 'pg_proc'::regclass and d.objid = p.oid)
        order by p.oid""";

    @Inject
    private Settings settings;
    @Inject
    private Schema schema;
    @Resource(lookup = "java:comp/env/jdbc/lockstep")
    private DataSource database;

    private volatile boolean areSent;

    /** For a node that runs while its cell is distributed. After a failure, the next call tries again. The thread has no transaction. */
    public void sendOnce() {
        try {
            if (!areSent && settings.flag(Setting.MIGRATE)) {
                send(database, schema);
                areSent = true;
            }
        } catch (RuntimeException e) {
            FAILURES.add(schema.name(), e);
        }
    }

    /** Does nothing unless the schema is distributed. */
    static void send(DataSource database, Schema schema) {
        MigrationSession.call(database, session -> {
            boolean isDistributed = session.finds(schema.sql(HAS_TABLES)) && session.finds(schema.sql(Citus.DISTRIBUTED));
            if (isDistributed) {
                // a function may call one that comes later
                session.execute("set local check_function_bodies = off");
                session.texts(MISSING, schema.quotedName()).forEach(session::execute);
            }
            return isDistributed;
        });
    }
}
