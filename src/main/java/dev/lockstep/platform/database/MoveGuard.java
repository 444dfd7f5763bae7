package dev.lockstep.platform.database;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a cell on its machine while a transaction works in it. A move of {@link Citus} leaves row locks behind on the old machine, and
 * waits only for transactions that have written. So each transaction begins with a write that matches no row. If a move is about to end,
 * that write waits for it, and everything after it happens on the new machine.
 */
@NullMarked
@ApplicationScoped
public class MoveGuard {
    private static final String WRITE = "delete from lockstep.system_switch where name = ''";

    @Inject
    private Citus citus;
    @Inject
    private Planner planner;
    @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
    private TransactionSynchronizationRegistry transaction;

    /** Whether the current transaction has yet to send the write for this cell. Never without Citus. */
    boolean isMissing() {
        return citus.isInstalled() && transaction.getTransactionStatus() == Status.STATUS_ACTIVE && transaction.getResource(this) == null;
    }

    /** Returns the write, which has to be sent next. */
    Pipeline take() {
        // an application may roll back to an earlier savepoint of its own, which undoes the guard
        if (!planner.isShared()) {
            transaction.putResource(this, true);
        }
        return Pipeline.ofCommand(WRITE);
    }
}
