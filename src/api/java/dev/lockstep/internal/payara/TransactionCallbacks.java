package dev.lockstep.internal.payara;

import jakarta.transaction.Synchronization;
import org.jspecify.annotations.NullMarked;

/** Runs code before a transaction's commit, and after its end. */
@NullMarked
record TransactionCallbacks(Runnable before, Runnable after) implements Synchronization {
    @Override
    public void beforeCompletion() {
        before.run();
    }

    @Override
    public void afterCompletion(int status) {
        after.run();
    }
}
