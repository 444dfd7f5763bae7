package dev.lockstep.internal;

import org.jspecify.annotations.NullMarked;

/** Marks a handler that gets the messages of a work queue in order while its concurrency is 1, as a message-driven bean does. */
@NullMarked
public interface SequentialHandler {
}
