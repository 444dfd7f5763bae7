package dev.lockstep.pull;

import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.platform.security.CallRights;
import dev.lockstep.pull.LifetimeRepository.Owned;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Deletes temporary queues and groups whose owners are gone. After a start or an outage, each owner first gets its whole time again. */
@NullMarked
@ApplicationScoped
public class LifetimeJob implements PeriodicJob {
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final long OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(15);

    @Inject
    private LifetimeRepository lifetimes;

    @Inject
    private OpeningService service;

    @Inject
    private Transactions transactions;

    private long reachableSince = System.nanoTime();
    private long reachedAt = reachableSince;

    @Override
    public String name() {
        return "lifetimes";
    }

    @Override
    public Duration pause() {
        return PAUSE;
    }

    @Override
    public void run(PeriodicJob.Run run) {
        List<Owned> ended = transactions.call(() -> lifetimes.ended(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - reachableSince)));
        if (System.nanoTime() - reachedAt > OUTAGE_NANOS) {
            reachableSince = System.nanoTime();
        } else {
            ended.stream().takeWhile(_ -> run.continues()).forEach(what -> close(what, run));
        }

        reachedAt = System.nanoTime();
    }

    private void close(Owned what, PeriodicJob.Run run) {
        try {
            transactions.callLong(() -> service.close(what, false, CallRights.UNRESTRICTED));
        } catch (RuntimeException e) {
            DatabaseFailure.rethrowOutage(e);
            run.failed("a temporary queue or group was not deleted", e);
        }
    }
}
