package dev.lockstep.retention;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * A group whose unread messages keep retention from deleting them.
 *
 * @param oldestAt when the first of them was pushed
 * @param deletableAt when that message is old enough to be deleted
 * @param quietSince since when the group has been idle although it could read; it may be in the future during a lease or a back-off
 */
@NullMarked
public record RetentionHold(long queueId, String group, Instant oldestAt, Instant deletableAt, Instant quietSince) {
}
