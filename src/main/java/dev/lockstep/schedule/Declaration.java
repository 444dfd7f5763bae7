package dev.lockstep.schedule;

import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A running instance of an application says that its code has a schedule.
 *
 * @param deployment null for an application outside the server
 * @param isStart whether the instance says so for the first time
 */
@NullMarked
public record Declaration(ScheduleDefinition definition, @Nullable String deployment, UUID instance, boolean isStart) {
    Optional<String> application() {
        return Schedule.applicationOf(definition.message().headers(), deployment);
    }

    boolean hasApplicationOf(Schedule stored) {
        return application().isPresent() && application().equals(stored.application());
    }

    boolean hasQueueOf(Schedule stored) {
        return definition.message().queue().equals(stored.queueName());
    }

    /** Whether a schedule that the code no longer has may be this one under its earlier name. */
    boolean mayReplace(Schedule former) {
        return hasApplicationOf(former) && hasQueueOf(former) && definition.message().partition().equals(former.partitionName())
            && definition.consumerGroup().equals(former.consumerGroup());
    }

    /** Both the application and the queue must differ. If only one does, it may have been renamed. */
    boolean isAnotherJobThan(Schedule stored) {
        return application().isPresent() && stored.application().isPresent() && !hasApplicationOf(stored) && !hasQueueOf(stored);
    }
}
