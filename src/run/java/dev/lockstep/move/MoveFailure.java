package dev.lockstep.move;

import org.jspecify.annotations.NullMarked;

/** Ends the command. The message tells the operator why, and what to do. */
@NullMarked
final class MoveFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    MoveFailure(String message) {
        super(message);
    }

    MoveFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
