package dev.lockstep.deadletter;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Which groups get a replayed message, and under which transactionId. */
@NullMarked
public enum Audience {
    /** The group whose dead letter it is, as {@code dlq:<id>}. */
    FAILED_GROUP,
    /** The same group, with the message's own transactionId. */
    FAILED_GROUP_WITH_OWN_ID,
    /** Every group of the queue, as {@code dlq:<id>}. */
    ALL_GROUPS;

    /** Reads the field {@code onlyFailedGroup}, which may be absent. */
    static Audience of(@Nullable Boolean onlyFailedGroup) {
        return onlyFailedGroup == null ? FAILED_GROUP : onlyFailedGroup ? FAILED_GROUP_WITH_OWN_ID : ALL_GROUPS;
    }
}
