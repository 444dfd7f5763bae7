package dev.lockstep.spring.internal.transaction;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Stops the commit of a transaction whose JMS session was rolled back. Spring keeps equal synchronizations once, so a transaction has one
 * of these for each session.
 */
@NullMarked
public record SessionVeto(AtomicBoolean isUndone) implements TransactionSynchronization {
    /** The vetoes of the current transaction's undone sessions, including those that were first used in its last callbacks. */
    static Stream<SessionVeto> raised() {
        return TransactionSynchronizationManager.getSynchronizations().stream()
            .filter(SessionVeto.class::isInstance).map(SessionVeto.class::cast).filter(SessionVeto::isRaised);
    }

    boolean isRaised() {
        return isUndone.get();
    }

    /** No {@code TransactionException}: after one of those, Spring does not roll back. */
    @Override
    public void beforeCommit(boolean readOnly) {
        if (isRaised()) {
            throw new IllegalStateException("the transaction cannot commit: a JMS session in it was rolled back or recovered,"
                + " or a send has failed");
        }
    }
}
