package dev.lockstep.retention;

import dev.lockstep.platform.job.Cleanup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;

/** Deletes the messages and cursors of partitions that were dropped, alone or with their queue. */
@ApplicationScoped
public class DroppedPartitionCleanup extends Cleanup {
    @Inject
    private QueueDeletionRepository deletions;

    /** For the container. */
    public DroppedPartitionCleanup() {
        super("dropped-partition-cleanup", Duration.ofSeconds(5), 1000, 50);
    }

    @Override
    protected boolean delete(int skipped, int limit) {
        return deletions.clearDropped(skipped, limit);
    }
}
