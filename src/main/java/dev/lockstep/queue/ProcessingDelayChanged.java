package dev.lockstep.queue;

import org.jspecify.annotations.NullMarked;

/** CDI event, within the transaction: a queue has got another {@code delayedProcessing}. */
@NullMarked
public record ProcessingDelayChanged(long queueId, long seconds) {
}
