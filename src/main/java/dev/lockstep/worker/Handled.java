package dev.lockstep.worker;

import org.jspecify.annotations.NullMarked;

/** A call of a handler that has returned, and what is to happen to its message. */
@NullMarked
record Handled(HandlerCall call, Disposition disposition) {
}
