package dev.lockstep.platform.database;

import dev.lockstep.platform.cell.Cell;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.transaction.TransactionSynchronizationRegistry;
import org.jspecify.annotations.NullMarked;

/** Postpones work until the current transaction is about to commit. */
@NullMarked
@ApplicationScoped
public class BeforeCommit {
    @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
    private TransactionSynchronizationRegistry transaction;

    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        // creates the bean in Lockstep's naming context; a handler commits in that of its own deployment
    }

    /** Runs the action after the flush of all persistence contexts, including those that join the transaction later. */
    public void runAfterFlush(Runnable action) {
        run(() -> run(action));
    }

    /** Runs the action just before the commit, after everything that is registered already. Its failure rolls back. */
    public void run(Runnable action) {
        transaction.registerInterposedSynchronization(CalledOnce.before(Cell.bind(action)));
    }
}
