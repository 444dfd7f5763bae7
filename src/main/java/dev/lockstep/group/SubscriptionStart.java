package dev.lockstep.group;

import org.jspecify.annotations.NullMarked;

/** SQL about the instant from which a group reads a queue. */
@NullMarked
public final class SubscriptionStart {
    private SubscriptionStart() {
    }

    /** Whether the group of a row of {@code consumer_group} begins after a message. False without that row. */
    public static String isAfter(String group, String message) {
        return "coalesce(%1$s.mode <> 'all' and %2$s.created_at < least(%1$s.start_at, %1$s.registered_at), false)"
            .formatted(group, message);
    }
}
