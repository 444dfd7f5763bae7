package dev.lockstep.retention;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * A group that has not passed messages which retention would delete without it, once they are old enough.
 *
 * @param oldestAt when the first of them was pushed
 * @param deletableAt when it is old enough
 * @param quietSince since when the group could have read, and has not; it may be in the future during a lease or a back-off
 */
@NullMarked
public record RetentionHold(long queueId, String group, Instant oldestAt, Instant deletableAt, Instant quietSince) {
}
