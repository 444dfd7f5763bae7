package dev.lockstep.client;

import dev.lockstep.step.StepRefusedException;
import org.jspecify.annotations.NullMarked;

/** A step was refused because a queue has reached its {@code maxBacklog}. Nothing of it is written. Apply it again later. */
@NullMarked
public class QueueFullException extends StepRefusedException {
    static final String CODE = "queue_full";
    private static final long serialVersionUID = 1;

    /** For the client, and for what replaces it in tests. */
    public QueueFullException(String message) {
        super(CODE, message);
    }
}
