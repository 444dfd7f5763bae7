package dev.lockstep.limit;

import dev.lockstep.platform.job.Cleanup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;

/** Deletes what nobody needs of the limits of queues: there may be a row for each partition that ever existed. */
@ApplicationScoped
public class LimitCleanup extends Cleanup {
    @Inject
    private LimitRepository limits;

    /** For the container. */
    public LimitCleanup() {
        super("limit-cleanup", Duration.ofHours(1), 10_000, 50);
    }

    @Override
    protected boolean delete(int skipped, int limit) {
        return limits.deleteUnused(skipped, limit);
    }
}
