package dev.lockstep.queue;

import org.jspecify.annotations.NullMarked;

/** CDI event, within the transaction: a queue removes messages at other ages than before. */
@NullMarked
public record RemovalChanged(long queueId) {
}
