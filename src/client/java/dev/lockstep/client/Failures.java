package dev.lockstep.client;

import static dev.lockstep.client.internal.SqlStates.hasState;

import dev.lockstep.worker.spi.RetryTable;
import dev.lockstep.worker.spi.RetryTable.Outcome;
import org.jspecify.annotations.NullMarked;

/** Tells what the failure of a transaction means, however a framework has wrapped it. */
@NullMarked
final class Failures {
    /** A consumer without a transaction needs no such module. */
    private static final boolean HAS_JDBC = ModuleLayer.boot().findModule("java.sql").isPresent();

    private Failures() {
    }

    static Outcome outcomeOf(Throwable failure, boolean isStopping, boolean isDisrupted) {
        return RetryTable.outcomeOf(failure, outcome -> switch (outcome) {
            case STOPPED -> isStopping;
            case NO_ROOM -> HAS_JDBC && hasState(failure, SqlQueueFullException.STATE);
            case DISRUPTED -> isDisrupted;
            case NO_RIGHT -> MissingRight.isCauseOf(failure);
            default -> false;
        });
    }

    static boolean isLeaseLost(Throwable failure) {
        return hasState(failure, "LK002");
    }

    /** An earlier statement of the transaction has failed. */
    static boolean isAborted(Throwable failure) {
        return hasState(failure, "25P02");
    }

    /** A deadlock, or a conflict above READ COMMITTED. */
    static boolean isConflict(Throwable failure) {
        return hasState(failure, "40001|40P01");
    }

    /** If this was the answer to a commit, nobody knows what became of it. */
    static boolean isDisconnect(Throwable failure) {
        return hasState(failure, "08...|57P0[123]");
    }

    /** PostgreSQL has closed the connection because of {@code idle_in_transaction_session_timeout} or {@code transaction_timeout}. */
    static boolean isSessionTimeout(Throwable failure) {
        return hasState(failure, "25P0[34]");
    }

    /** PostgreSQL has closed the connection because it stops, or at an administrator's request. */
    static boolean isShutdown(Throwable failure) {
        return hasState(failure, "57P0[123]");
    }
}
