package dev.lockstep.jobs;

import dev.lockstep.browse.DeliveryStatus;
import dev.lockstep.step.JobStatus;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The status of a job, with all that the server knows about its groups.
 *
 * @param dueAt null unless the job is delayed
 */
@NullMarked
public record JobView(JobStatus.State state, @Nullable Instant dueAt, List<DeliveryStatus> standings) {

    /** The same for the Java API. */
    JobStatus toStatus() {
        return new JobStatus(state, dueAt, standings.stream().map(JobView::standing).toList());
    }

    private static JobStatus.Standing standing(DeliveryStatus one) {
        return new JobStatus.Standing(one.consumerGroup(), JobStatus.GroupState.valueOf(one.state().name()), one.deliveries(),
            instant(one.leaseExpiresAt()), instant(one.nextAttemptAt()), one.lastError() == null ? null : one.lastError().error());
    }

    private static @Nullable Instant instant(@Nullable String text) {
        return text == null ? null : Instant.parse(text);
    }
}
