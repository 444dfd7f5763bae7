package dev.lockstep.platform.database;

import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/** Keeps everybody but chosen roles from the functions that run with Lockstep's rights. A restore without privileges opens them to all. */
@NullMarked
final class FunctionRights {
    private static final String OPEN_TO_ALL = """
        select p.oid::regprocedure from pg_proc p
        where p.pronamespace = ?::regnamespace and p.prosecdef and has_function_privilege('public', p.oid, 'execute')
          and %s = any (?)
        order by p.proname""".formatted(OwnObjects.SIGNATURE);

    private FunctionRights() {
    }

    static void revokeFromPublic(DataSource database, Schema schema, OwnObjects own, Consumer<String> warnings) {
        List<String> revoked = MigrationSession.call(database, session -> {
            List<String> open = findOpen(session, schema, own);
            open.forEach(function -> session.execute("revoke all on function " + function + " from public"));
            // PostgreSQL only warns if the user may not revoke
            List<String> stillOpen = findOpen(session, schema, own);
            return open.stream().filter(function -> !stillOpen.contains(function)).toList();
        });
        if (!revoked.isEmpty()) {
            warnings.accept("Every role could call " + revoked + ", as after a restore without privileges. "
                + "That is revoked; grant them to the roles of your applications (docs/own-transaction.md)");
        }
        warnIfOpen(database, schema, own, warnings);
    }

    static void warnIfOpen(DataSource database, Schema schema, OwnObjects own, Consumer<String> warnings) {
        List<String> open = MigrationSession.call(database, session -> findOpen(session, schema, own));
        if (!open.isEmpty()) {
            warnings.accept(advice(open));
        }
    }

    /** Fails if every role may call one of Lockstep's functions. */
    static void requireClosed(MigrationSession session, Schema schema, OwnObjects own) {
        List<String> open = findOpen(session, schema, own);
        if (!open.isEmpty()) {
            throw new IllegalStateException(advice(open));
        }
    }

    private static List<String> findOpen(MigrationSession session, Schema schema, OwnObjects own) {
        return session.texts(OPEN_TO_ALL, schema.quotedName(), own.functions());
    }

    private static String advice(List<String> open) {
        return "Every role can call " + open + ". To revoke that, run lockstep migrate as their owner (docs/install.md)";
    }
}
