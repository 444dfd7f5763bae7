package dev.lockstep.schedule;

import java.util.Map;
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
    private static final String APPLICATION_HEADER = "lockstep.application";

    Optional<String> application() {
        return applicationOf(definition.message().headers(), deployment);
    }

    /** An application outside the server gives its name in a header of the schedule's messages. */
    static Optional<String> applicationOf(Map<String, ?> headers, @Nullable String deployment) {
        return Optional.ofNullable(headers.get(APPLICATION_HEADER)).map(Object::toString).or(() -> Optional.ofNullable(deployment));
    }

    boolean hasApplicationOf(Schedule stored) {
        return application().isPresent() && application().equals(stored.application());
    }

    boolean hasQueueOf(Schedule stored) {
        return definition.message().queue().equals(stored.queueName());
    }

    /** One difference alone may be a renamed application or a renamed queue. */
    boolean isAnotherJobThan(Schedule stored) {
        return application().isPresent() && stored.application().isPresent() && !hasApplicationOf(stored) && !hasQueueOf(stored);
    }
}
