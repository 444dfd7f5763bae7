package dev.lockstep.group;

import java.time.Instant;

/**
 * Registers a group on a queue, where it is new.
 *
 * @param startAt the instant of mode {@code timestamp}; otherwise null, which stands for the moment of the registration
 * @param conflation whether the group gets only the newest message of a partition
 * @param filter in its stored form; null for none
 */
public record Registration(String queue, String group, SubscriptionMode mode, Instant startAt, boolean conflation, String filter) {
    public Registration(String queue, String group, SubscriptionMode mode, Instant startAt, boolean conflation) {
        this(queue, group, mode, startAt, conflation, null);
    }
}
