package dev.lockstep.pop;

import org.jspecify.annotations.NullMarked;

/** The commit of a pop with {@code autoAck} was not answered, so it may have settled messages that its client never gets. */
@NullMarked
final class UncertainAckException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UncertainAckException(RuntimeException commitFailure) {
        super("a pop with autoAck may have lost messages: " + commitFailure, commitFailure);
    }
}
