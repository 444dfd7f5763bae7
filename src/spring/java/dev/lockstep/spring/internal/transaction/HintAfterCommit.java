package dev.lockstep.spring.internal.transaction;

import dev.lockstep.client.PushHints;
import org.jspecify.annotations.NullMarked;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Reports each commit of a transaction that has pushed. */
@NullMarked
record HintAfterCommit(PushHints hints) implements TransactionSynchronization {
    /** Called after each push. Spring keeps a synchronization once, however often it is registered. */
    void watch() {
        TransactionSynchronizationManager.registerSynchronization(this);
    }

    /** Uses this callback because {@code afterCommit} would miss {@link LatePushes}. */
    @Override
    public void afterCompletion(int status) {
        if (status == STATUS_COMMITTED) {
            hints.afterCommit();
        }
    }
}
