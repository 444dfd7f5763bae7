package dev.lockstep.queue;

import org.jspecify.annotations.NullMarked;

/** CDI event, within the transaction: what was counted for the limits of a queue holds no longer. */
@NullMarked
public record LimitsEnded(long queueId) {
}
