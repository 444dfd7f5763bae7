package dev.lockstep.schedule;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A schedule whose runs push nothing.
 *
 * @param since the first such run
 * @param error why the run fails; null if runs are left out because the group has not settled the last message
 */
@NullMarked
public record StalledSchedule(UUID tenant, String name, String queue, String consumerGroup, Instant since, @Nullable String error) {
}
