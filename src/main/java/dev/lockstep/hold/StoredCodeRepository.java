package dev.lockstep.hold;

import dev.lockstep.internal.SqlEffect;
import dev.lockstep.platform.database.ConcurrentChangeException;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Knows whether a plain statement could change a setting through the applications' code in the database, such as a trigger. */
@NullMarked
@ApplicationScoped
public class StoredCodeRepository extends PipelineRepository {
    private static final long MAX_AGE = TimeUnit.SECONDS.toNanos(10);

    /**
     * Reads no source if the functions still have the version that was found harmless. Ids below 16384 are built in, and 2078 is that of
     * set_config. Each of Lockstep's schemas has a function refuse_commit.
     */
    private static final String FUNCTIONS = """
        select version, case when version = ? then false else exists (select from pg_catalog.pg_proc
            where oid >= 16384 and pronamespace not in (select pronamespace from pg_catalog.pg_proc where proname = 'refuse_commit')
                and (prosrc ~* '%s' or prosqlbody::text ~ ':funcid 2078 ')) end as leave_state
        from (select concat(count(*), ' ', sum(xmin::text::bigint)) as version from pg_catalog.pg_proc where oid >= 16384) functions"""
        .formatted(SqlEffect.SOURCE_THAT_LEAVES_STATE);

    private static final String EXPRESSIONS = """
        select from (select concat(polqual, polwithcheck) from pg_catalog.pg_policy
            union all select adbin::text from pg_catalog.pg_attrdef
            union all select conbin::text from pg_catalog.pg_constraint
            union all select tgqual::text from pg_catalog.pg_trigger
            union all select ev_action::text from pg_catalog.pg_rewrite where oid >= 16384) e (tree)
        where strpos(tree, ':funcid 2078 ') > 0 limit 1""";

    private volatile String harmlessVersion = "";
    private volatile boolean leavesState = true;
    private volatile long readAt = System.nanoTime() - MAX_AGE;

    /** Payara finds the persistence unit in the deployment that first uses it, which must not be that of a handler. */
    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        entities.getEntityManagerFactory();
    }

    /** The answer may be some seconds old. A transaction that relies on "no" must call {@link #confirmWithNext} before its commit. */
    public boolean mayLeaveState() {
        if (System.nanoTime() - readAt >= MAX_AGE) {
            readAt = System.nanoTime();
            leavesState = search(FUNCTIONS, row -> note(row.getString(1), row.getBoolean(2)), harmlessVersion).list().get(0)
                || search(EXPRESSIONS, row -> true).count() > 0;
        }
        return leavesState;
    }

    /** Makes the transaction's next pipeline fail if a function that changes settings has been created meanwhile. */
    public void confirmWithNext() {
        Pipeline pipeline = new Pipeline();
        pipeline.call(FUNCTIONS, row -> {
            if (note(row.getString(1), row.getBoolean(2))) {
                throw new ConcurrentChangeException("a function that changes settings was created");
            }
            return true;
        }, harmlessVersion);
        runWithNext(pipeline);
    }

    private boolean note(String version, boolean functionsLeaveState) {
        if (functionsLeaveState) {
            leavesState = true;
        } else {
            harmlessVersion = version;
        }
        return functionsLeaveState;
    }
}
