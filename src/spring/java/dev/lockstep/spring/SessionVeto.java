package dev.lockstep.spring;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Stops the commit of a transaction whose JMS session was rolled back. Spring keeps equal synchronizations once, so a transaction has one
 * of these for each session.
 */
@NullMarked
record SessionVeto(AtomicBoolean isUndone, Optional<CommitCheck> check) implements TransactionSynchronization {
    /** Checks all sessions of the current transaction, including those that were first used in its last callbacks. */
    static void checkAll() {
        TransactionSynchronizationManager.getSynchronizations().stream()
            .filter(SessionVeto.class::isInstance).forEach(veto -> veto.beforeCommit(false));
    }

    /** No {@code TransactionException}: after one of those, Spring does not roll back. */
    @Override
    public void beforeCommit(boolean readOnly) {
        if (isUndone.get()) {
            throw new IllegalStateException("the transaction cannot commit: a JMS session in it was rolled back or recovered,"
                + " or a send has failed");
        }
    }

    /** For a session that was used in a {@code beforeCommit} callback. Spring ignores exceptions in this phase. */
    @Override
    public void beforeCompletion() {
        if (isUndone.get()) {
            check.ifPresent(CommitCheck::setRollbackOnly);
        }
    }
}
