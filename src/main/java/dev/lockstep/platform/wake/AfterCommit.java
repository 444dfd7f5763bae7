package dev.lockstep.platform.wake;

import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.database.CalledOnce;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.List;

/** Postpones actions and CDI events until the current transaction has committed. The transaction may be a caller's own. */
@ApplicationScoped
public class AfterCommit {
    private static final System.Logger LOG = System.getLogger(AfterCommit.class.getName());

    @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
    private TransactionSynchronizationRegistry transaction;
    @Inject
    private Event<Object> events;

    /** Fires the events once the current transaction has committed, and never if it rolls back. */
    public void fire(List<?> committed) {
        if (!committed.isEmpty()) {
            run(() -> committed.forEach(events::fire));
        }
    }

    /** Runs the action once the current transaction has committed, and never if it rolls back. It must be short and throw nothing. */
    public void run(Runnable action) {
        Runnable bound = Cell.bind(action);
        transaction.registerInterposedSynchronization(CalledOnce.after(status -> {
            if (status == Status.STATUS_COMMITTED) {
                runSafely(bound);
            }
        }));
    }

    private static void runSafely(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "an action after a commit failed", e);
        }
    }
}
