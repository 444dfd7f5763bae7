package dev.lockstep.ack;

import dev.lockstep.platform.job.Cleanup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;

/** Deletes the failed attempts of messages that are settled, so that acks need not do it. */
@ApplicationScoped
public class FailedAttemptCleanup extends Cleanup {
    @Inject
    private FailureRepository failures;

    /** For the container. */
    public FailedAttemptCleanup() {
        super("failed-attempt-cleanup", Duration.ofMinutes(1), 10_000, 50);
    }

    @Override
    protected boolean delete(int skipped, int limit) {
        return failures.deleteSettled(skipped, limit);
    }
}
