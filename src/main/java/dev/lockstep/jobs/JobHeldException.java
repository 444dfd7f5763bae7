package dev.lockstep.jobs;

import jakarta.ejb.ApplicationException;
import org.jspecify.annotations.NullMarked;

/** A call has stopped waiting for a transaction. The lock timeout is not attached as a cause, or the call would wait again. */
@NullMarked
@ApplicationException(rollback = true)
final class JobHeldException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Whose transaction is in the way. */
    enum Holder { CONSUMER, PRODUCER }

    final Holder holder;

    JobHeldException(Holder holder) {
        super("a transaction holds the job or its partition", null, false, false);
        this.holder = holder;
    }
}
