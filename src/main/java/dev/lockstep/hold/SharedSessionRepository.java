package dev.lockstep.hold;

import dev.lockstep.hold.HeldRepository.DatabaseSession;
import dev.lockstep.platform.database.DatabaseException;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** The statements that keep the messages of a shared transaction apart. */
@NullMarked
@ApplicationScoped
public class SharedSessionRepository extends PipelineRepository {
    private static final long CATALOG_MAX_AGE = TimeUnit.SECONDS.toNanos(10);

    /**
     * Repeats the settings of pool and driver, which {@code reset all} undoes too, and reads what that command leaves. It runs between all
     * messages, so it reads no table.
     */
    private static final String RESTORE = """
        select current_user as role, pg_my_temp_schema() <> 0 as has_temporary_schema,
            set_config('default_transaction_isolation', 'read committed', false), set_config('application_name', ?, false)""";

    /** A session keeps its temporary schema after the last table is gone. */
    private static final String HAS_TEMPORARY_OBJECTS = """
        select exists (select from pg_catalog.pg_depend
            where refclassid = 'pg_catalog.pg_namespace'::regclass and refobjid = pg_my_temp_schema())""";

    /** Those of the applications. Lockstep's own would refuse the claim that the transaction still holds. */
    private static final String DEFERRED = """
        select coalesce(string_agg(distinct connamespace::regnamespace || '.' || quote_ident(conname), ', '), '') as names
        from pg_catalog.pg_constraint
        where condeferred and conname <> 'cursor_claim_is_settled' and has_schema_privilege(connamespace, 'usage')
          and not pg_is_other_temp_schema(connamespace)""";

    private static final String IS_BLOCKING = """
        select exists (select from pg_locks
            where not granted and waitstart < clock_timestamp() - interval '1 second' and ?::int = any (pg_blocking_pids(pid)))""";

    private record Remains(String role, boolean hasTemporarySchema) {
    }

    private volatile String deferred = "";
    private volatile long deferredReadAt = System.nanoTime() - CATALOG_MAX_AGE;

    /** Payara finds the persistence unit in the deployment that first uses it, which must not be that of a handler. */
    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        entities.getEntityManagerFactory();
    }

    /**
     * Undoes {@code set local}, as a commit would. PostgreSQL cannot list custom settings, so all are reset.
     *
     * @param isFirst whether this is the first reset in the transaction. Later ones lead to the same settings, and skip the comparison
     * @return false if the session now differs from its beginning, for example by its role. The transaction must then roll back
     */
    public boolean resetSettings(DatabaseSession session, boolean isFirst) {
        Pipeline pipeline = Pipeline.ofCommand("reset all");
        Rows<Remains> remains = pipeline.call(RESTORE, row -> new Remains(row.getString(1), row.getBoolean(2)), session.applicationName());
        Rows<String> settings = isFirst ? HeldRepository.session(pipeline) : Rows.none();
        run(pipeline);
        Remains left = remains.list().get(0);
        return (!isFirst || settings.list().get(0).equals(session.settings())) && session.beganAs(left.role())
            && !(left.hasTemporarySchema() && hasTemporaryObjects());
    }

    private boolean hasTemporaryObjects() {
        return runAlone(pipeline -> pipeline.call(HAS_TEMPORARY_OBJECTS, row -> row.getBoolean(1))).list().get(0);
    }

    /** Throws if a commit would fail now because of a deferred constraint. It sends nothing if the database has none. */
    public void checkDeferredConstraints() {
        if (System.nanoTime() - deferredReadAt >= CATALOG_MAX_AGE) {
            deferred = runAlone(pipeline -> pipeline.call(DEFERRED, row -> row.getString("names"))).list().get(0);
            deferredReadAt = System.nanoTime();
        }
        String names = deferred;
        if (!names.isEmpty()) {
            // the rollback restores the mode of each constraint, and leaves deferred triggers to the commit
            Pipeline pipeline = Pipeline.ofCommand("savepoint lockstep_check");
            pipeline.command("set constraints " + names + " immediate");
            pipeline.command("rollback to lockstep_check");
            pipeline.command("release lockstep_check");
            try {
                run(pipeline);
            } catch (DatabaseException e) {
                // a constraint may have been dropped
                deferredReadAt = System.nanoTime() - CATALOG_MAX_AGE;
                throw e;
            }
        }
    }

    /** Whether another session has waited a second for a lock of this one. Must run in another transaction. */
    public boolean isBlocking(DatabaseSession session) {
        return search(IS_BLOCKING, row -> row.getBoolean(1), (long) session.pid()).list().get(0);
    }
}
