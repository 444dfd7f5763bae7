package dev.lockstep.client.internal;

import static dev.lockstep.client.internal.SqlStates.hasState;

import dev.lockstep.worker.spi.RetryTable;
import dev.lockstep.worker.spi.RetryTable.Outcome;
import org.jspecify.annotations.NullMarked;

/** Tells what the failure of a transaction means, however a framework has wrapped it. */
@NullMarked
public final class Failures {
    /** A consumer without a transaction needs no such module. */
    private static final boolean HAS_JDBC = ModuleLayer.boot().findModule("java.sql").isPresent();

    private Failures() {
    }

    public static Outcome outcomeOf(Throwable failure, boolean isStopping, boolean isDisrupted) {
        return RetryTable.outcomeOf(failure, outcome -> switch (outcome) {
            case STOPPED -> isStopping;
            case NO_ROOM -> HAS_JDBC && hasState(failure, SqlStates.QUEUE_FULL);
            case DISRUPTED -> isDisrupted;
            case NO_RIGHT -> MissingRight.isCauseOf(failure);
            default -> false;
        });
    }

    public static boolean isLeaseLost(Throwable failure) {
        return hasState(failure, "LK002");
    }

    /** An earlier statement of the transaction has failed. */
    public static boolean isAborted(Throwable failure) {
        return hasState(failure, "25P02");
    }

    /** A deadlock, or a conflict above READ COMMITTED. */
    public static boolean isConflict(Throwable failure) {
        return hasState(failure, "40001|40P01");
    }

    /** If this was the answer to a commit, nobody knows what became of it. */
    public static boolean isDisconnect(Throwable failure) {
        return hasState(failure, "08...|57P0[123]");
    }

    /** PostgreSQL has closed the connection because of {@code idle_in_transaction_session_timeout} or {@code transaction_timeout}. */
    public static boolean isSessionTimeout(Throwable failure) {
        return hasState(failure, "25P0[34]");
    }

    /** PostgreSQL has closed the connection because it stops, or at an administrator's request. */
    public static boolean isShutdown(Throwable failure) {
        return hasState(failure, "57P0[123]");
    }
}
