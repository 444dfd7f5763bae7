package dev.lockstep.client;

import dev.lockstep.step.StepRefusedException;
import org.jspecify.annotations.NullMarked;

/** Thrown when a step is rejected because a queue has reached its {@code maxBacklog}. Nothing was written, so retry later. */
@NullMarked
public class QueueFullException extends StepRefusedException {
    static final String CODE = "queue_full";
    private static final long serialVersionUID = 1;

    /** Creates the exception. The constructor is public so that test doubles can throw it. */
    public QueueFullException(String message) {
        super(CODE, message);
    }
}
