package dev.lockstep.retention;

import dev.lockstep.platform.job.Cleanup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Deletes the ids of removed messages when their dedup window has ended. */
@NullMarked
@ApplicationScoped
public class RemovedMessageCleanup extends Cleanup {
    @Inject
    private RemovedMessageRepository removed;

    /** For the container. */
    public RemovedMessageCleanup() {
        super("removed-message-cleanup", Duration.ofSeconds(5), 2000, 500);
    }

    @Override
    protected boolean delete(int skipped, int limit) {
        return removed.deleteEnded(skipped, limit);
    }
}
