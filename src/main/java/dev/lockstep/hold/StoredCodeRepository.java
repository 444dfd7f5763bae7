package dev.lockstep.hold;

import dev.lockstep.internal.StoredCode;
import dev.lockstep.platform.database.ConcurrentChangeException;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Knows whether a plain statement could change a setting through the applications' code in the database, such as a trigger. */
@NullMarked
@ApplicationScoped
public class StoredCodeRepository extends PipelineRepository {
    private static final long MAX_AGE = TimeUnit.SECONDS.toNanos(10);

    private static final String READ = StoredCode.WITH_CODE + "select " + StoredCode.VERSION + ", " + StoredCode.LEAVES_STATE;
    /** Has no row if the version is the same. Merely starting the plan of {@link #READ} would cost more than this query. */
    private static final String CONFIRM = "select 1 where " + StoredCode.VERSION + " <> ?";

    private record Verdict(String version, boolean leavesState, long expiresAt) {
    }

    private volatile @Nullable Verdict verdict;

    /** Payara finds the persistence unit in the deployment that first uses it, which must not be that of a handler. */
    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        entities.getEntityManagerFactory();
    }

    /**
     * The version of the code, or null if it may change settings. The answer may be out of date, so a transaction that relies on it must
     * call {@link #confirmWithNext} before its commit.
     */
    public @Nullable String harmlessVersion() {
        Verdict known = verdict;
        if (known == null || System.nanoTime() - known.expiresAt() >= 0) {
            // meanwhile other threads go on with the old answer
            verdict = known == null ? null : new Verdict(known.version(), known.leavesState(), System.nanoTime() + MAX_AGE);
            known = search(READ, row -> new Verdict(row.getString(1), row.getBoolean(2), System.nanoTime() + MAX_AGE)).list().get(0);
            verdict = known;
        }
        return known.leavesState() ? null : known.version();
    }

    /** Makes the transaction's next pipeline fail if code that may change settings has been added since that version. */
    public void confirmWithNext(String version) {
        Pipeline pipeline = new Pipeline();
        pipeline.call(CONFIRM, row -> {
            verdict = null;
            try (Statement statement = row.getStatement().getConnection().createStatement(); ResultSet now = statement.executeQuery(READ)) {
                if (now.next() && now.getBoolean(2)) {
                    throw new ConcurrentChangeException("code that may change settings was added to the database");
                }
            }
            return true;
        }, version);
        runWithNext(pipeline);
    }
}
