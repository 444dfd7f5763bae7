package dev.lockstep.message;

import org.jspecify.annotations.NullMarked;

/** Where a message is stored. */
@NullMarked
public record MessageKey(long partitionId, long offset) {
}
