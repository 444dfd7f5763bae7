package dev.lockstep.worker.spi;

import dev.lockstep.step.Jobs;
import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepResult;
import jakarta.enterprise.inject.Vetoed;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.io.Serializable;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Looks the server's Lockstep up when it is called, so that an application deploys whether Lockstep is there or not. */
@NullMarked
@Vetoed
@SuppressWarnings("BanJNDI") // the names are constants
final class LazyLockstep implements Lockstep, Serializable {
    private static final long serialVersionUID = 1;

    private transient volatile @Nullable Lockstep found;

    @Override
    public StepResult apply(Step step) {
        return forStep().apply(step);
    }

    @Override
    public void applyAtCommit(Step step) {
        forStep().applyAtCommit(step);
    }

    @Override
    public Jobs jobs() {
        return find().jobs();
    }

    /** A caller that catches the failure must not commit its rows without the step. */
    private Lockstep forStep() {
        try {
            return find();
        } catch (StepFailedException absent) {
            try {
                TransactionSynchronizationRegistry transaction = InitialContext.doLookup("java:comp/TransactionSynchronizationRegistry");
                if (transaction.getTransactionStatus() == Status.STATUS_ACTIVE) {
                    transaction.setRollbackOnly();
                }
            } catch (NamingException unmanagedThread) {
                absent.addSuppressed(unmanagedThread);
            }
            throw absent;
        }
    }

    private Lockstep find() {
        Lockstep lockstep = found;
        if (lockstep == null) {
            try {
                lockstep = InitialContext.doLookup(JNDI_NAME);
            } catch (NamingException e) {
                throw new StepFailedException("retry", "lockstep.war is not deployed on this server", true, false, e);
            }
            found = lockstep;
        }
        return lockstep;
    }
}
