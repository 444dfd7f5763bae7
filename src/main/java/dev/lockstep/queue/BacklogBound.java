package dev.lockstep.queue;

import org.jspecify.annotations.NullMarked;

/** A queue with its {@code maxBacklog}, which is not 0. */
@NullMarked
public record BacklogBound(long queueId, String queue, long most) {
}
