package dev.lockstep.platform.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.jspecify.annotations.NullMarked;

/**
 * Runs before and after each script, in the script's transaction. Beforehand, it locks the script's tables and takes their owner's role.
 * The script has no time limit, but waits only 10 seconds for any other lock, because calls queue behind it. Afterwards, this class grants
 * the new objects to the nodes' roles.
 */
@NullMarked
final class AroundScript implements Callback {
    private static final System.Logger LOG = System.getLogger(AroundScript.class.getName());

    private final Schema schema;
    private final List<MigrationScript> scripts;
    private final Duration patience;
    private int networkTimeoutMillis;
    private String role = "none";

    AroundScript(Schema schema, List<MigrationScript> scripts, Duration patience) {
        this.schema = schema;
        this.scripts = scripts;
        this.patience = patience;
    }

    @Override
    public boolean supports(Event event, Context context) {
        return event == Event.BEFORE_EACH_MIGRATE || event == Event.AFTER_EACH_MIGRATE || event == Event.AFTER_EACH_MIGRATE_ERROR;
    }

    @Override
    public boolean canHandleInTransaction(Event event, Context context) {
        return true;
    }

    @Override
    public void handle(Event event, Context context) {
        Connection connection = context.getConnection();
        MigrationSession session = new MigrationSession(connection);
        int version = context.getMigrationInfo().getVersion().getMajor().intValue();
        if (event == Event.BEFORE_EACH_MIGRATE) {
            networkTimeoutMillis = swapNetworkTimeout(connection, 0);
            try {
                prepare(session, version);
            } catch (RuntimeException e) {
                swapNetworkTimeout(connection, networkTimeoutMillis);
                throw e;
            }
        } else {
            swapNetworkTimeout(connection, networkTimeoutMillis);
        }
        if (event == Event.AFTER_EACH_MIGRATE) {
            // the history may still belong to the user who has logged in
            session.texts("select set_config('role', ?, true) where current_setting('role') <> ?", role, role);
            new NodeGrants(session, schema, scripts.stream().filter(script -> script.version() <= version).toList()).extend();
        }
    }

    private void prepare(MigrationSession session, int version) {
        session.execute("set local lock_timeout = '10s'; set local idle_in_transaction_session_timeout to default");
        Map<String, LockMode> tables = new LinkedHashMap<>();
        scripts.stream()
            .filter(script -> version > MigrationScript.LAST_SINGLE ? script.version() >= version : script.version() == version)
            .flatMap(MigrationScript::locks)
            .forEach(lock -> tables.merge(schema.quotedName() + "." + lock.table(), lock.mode(), LockMode::orStronger));
        TableLocks.take(session, tables, patience);
        role = session.texts("select current_setting('role')").getFirst();
        SchemaOwner.actAs(session, schema);
    }

    private static int swapNetworkTimeout(Connection connection, int millis) {
        try {
            int before = connection.getNetworkTimeout();
            connection.setNetworkTimeout(Runnable::run, millis);
            return before;
        } catch (SQLException e) {
            // the connection is lost, which the migration itself reports
            LOG.log(System.Logger.Level.DEBUG, "cannot set the limits of a migration", e);
            return millis;
        }
    }

    @Override
    public String getCallbackName() {
        return "around script";
    }
}
