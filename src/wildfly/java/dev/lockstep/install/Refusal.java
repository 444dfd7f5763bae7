package dev.lockstep.install;

import org.jspecify.annotations.NullMarked;

/** Ends the installer with a message for its user. */
@NullMarked
final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    Refusal(String message) {
        super(message);
    }

    /** Adds what the causes say. */
    Refusal(String message, Throwable cause) {
        super(message + ": " + reasons(cause), cause);
    }

    private static String reasons(Throwable failure) {
        String own = String.valueOf(failure.getMessage()).strip();
        String deeper = failure.getCause() == null ? "" : reasons(failure.getCause());
        return own.contains(deeper) ? own : own + ": " + deeper;
    }
}
