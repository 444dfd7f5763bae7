package dev.lockstep.platform.database;

import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/** Keeps everybody but chosen roles from the functions that run with Lockstep's rights. A restore without privileges opens them to all. */
@NullMarked
final class FunctionRights {
    private static final System.Logger LOG = System.getLogger(FunctionRights.class.getName());
    private static final String OPEN_TO_ALL = """
        select p.oid::regprocedure from pg_proc p
        where p.pronamespace = ?::regnamespace and p.prosecdef and has_function_privilege('public', p.oid, 'execute')
        order by p.proname""";

    private FunctionRights() {
    }

    static void revokeFromPublic(DataSource database, Schema schema) {
        List<String> revoked = MigrationSession.call(database, session -> {
            List<String> open = session.texts(OPEN_TO_ALL, schema.quotedName());
            open.forEach(function -> session.execute("revoke all on function " + function + " from public"));
            return open;
        });
        if (!revoked.isEmpty()) {
            LOG.log(System.Logger.Level.WARNING, "Every role could call " + revoked + ", as after a restore without privileges. "
                + "That is revoked; grant them to the roles of your applications (docs/own-transaction.md)");
        }
    }
}
