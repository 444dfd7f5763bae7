package dev.lockstep.transaction;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.step.StepFailedException;
import org.jspecify.annotations.NullMarked;

/** Keeps a step out of a commit with a second data source, because a crash could store one without the other. */
@NullMarked
public interface DataSourceCheck {
    /** The transaction has a second data source with XA, which the operator has not accepted. */
    final class Refused extends StepFailedException {
        private static final long serialVersionUID = 1;

        public Refused(String source) {
            super(ErrorCode.INTERNAL.wireName(), "the transaction has both messages and the data source " + source + ", so a crash could"
                + " keep one and lose the other: use jdbc/lockstep for this work too, give it a transaction of its own, or name the data"
                + " source in LOCKSTEP_ACCEPTED_DATA_SOURCES", false, false, null);
        }
    }

    /**
     * Checks the thread's transaction, in the context of its application. JPA must have flushed, because it may connect only then.
     *
     * @throws Refused if it must not commit
     */
    void now();

    /** Has the thread's transaction checked during its commit, if it is active. */
    void atCommit();

    /** Whether the thread's active transaction has a connection of Lockstep's pool. True if the server does not tell. */
    boolean mayHoldConnection();
}
