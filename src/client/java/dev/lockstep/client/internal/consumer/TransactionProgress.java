package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.internal.Failures;
import dev.lockstep.client.internal.sql.SqlFunctions;
import dev.lockstep.client.internal.sql.TransactionPolicy;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.RetryTable.Outcome;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Records how far a handler's transaction has come, because that decides what its failure means. */
@NullMarked
final class TransactionProgress {
    /** Rolls the transaction back. */
    static final class NotCompleted extends Exception {
        private static final long serialVersionUID = 1;

        private final transient @Nullable HandlerResult result;

        NotCompleted(@Nullable HandlerResult result) {
            super("the handler returned " + result, null, true, false);
            this.result = result;
        }
    }

    private enum Stage { ACKING, HANDLING, HANDLED, COMMITTING }

    private static final Set<Outcome> COUNTING = Set.of(Outcome.FAILED, Outcome.FATAL);

    private final TransactionPolicy policy;
    private Stage stage = Stage.ACKING;
    private long begunAt;
    private @Nullable Connection unpooled;
    private boolean isDatabaseToBlame;
    /** The handler's failure, if the transactor runs the work again because of it. */
    private @Nullable Throwable repeatedAfter;

    TransactionProgress(TransactionPolicy policy) {
        this.policy = policy;
    }

    void acking() {
        stage = Stage.ACKING;
        begunAt = System.nanoTime();
    }

    /** From here on a failure counts, and the lease cannot be renewed. */
    void handling() {
        stage = Stage.HANDLING;
    }

    /** Asks the connection, because the exception may hide the cause: Hibernate's find returns null on a broken connection. */
    void handlerFailed(Connection connection, Exception thrown) {
        try {
            SqlFunctions.unguarded(connection).allowCommit();
            isDatabaseToBlame = false;
        } catch (SQLException e) {
            isDatabaseToBlame = !Failures.isAborted(e) && !Failures.isSessionTimeout(e) || Failures.isConflict(thrown);
        }
    }

    void handled(Connection connection) throws SQLException {
        unpooled = connection.isWrapperFor(Connection.class) ? connection.unwrap(Connection.class) : connection;
        stage = Stage.HANDLED;
    }

    void committing() {
        stage = Stage.COMMITTING;
    }

    /** Whether the failure is the handler's own. If so, it counts even if the repetition finds the lease expired. */
    boolean allowRepetition(Throwable failure) {
        if (stage != Stage.HANDLING || !COUNTING.contains(Failures.outcomeOf(failure, false, isExcused(failure)))) {
            return false;
        }
        repeatedAfter = failure;
        return true;
    }

    Attempt outcomeOf(List<Leased> messages, Throwable failure) {
        boolean mayHaveCommitted = stage == Stage.COMMITTING && Failures.isDisconnect(failure);
        if (messages.size() > 1) {
            return new Attempt.ListFailed(messages, failure, mayHaveCommitted);
        }
        if (stage == Stage.ACKING) {
            return repeatedAfter != null && Failures.isLeaseLost(failure) ? new Attempt.Failed(repeatedAfter)
                : new Attempt.NotAcked(failure);
        }
        if (failure instanceof NotCompleted returned) {
            return new Attempt.Declined(returned.result);
        }
        return isExcused(failure) ? new Attempt.Disrupted(failure, mayHaveCommitted) : new Attempt.Failed(failure);
    }

    /** Called by another thread. It ignores the stage, because the interrupt makes the handler's thread change the stage. */
    Attempt outcomeOfTimeout(List<Leased> messages, Throwable timeout) {
        return messages.size() > 1 ? new Attempt.ListFailed(messages, timeout, false) : new Attempt.Failed(timeout);
    }

    /** Only a conflict or a lost connection of this transaction is excused. The same errors from another one are the handler's. */
    private boolean isExcused(Throwable failure) {
        return !hasExceededSessionTimeout(failure) && switch (stage) {
            case ACKING, HANDLING -> isDatabaseToBlame;
            case HANDLED -> Failures.isConflict(failure) || Failures.isDisconnect(failure) && isClosed(Objects.requireNonNull(unpooled));
            case COMMITTING -> Failures.isConflict(failure) || Failures.isDisconnect(failure);
        };
    }

    /** A framework may hide why PostgreSQL has closed the connection. In that case the elapsed time decides. */
    private boolean hasExceededSessionTimeout(Throwable failure) {
        return Failures.isSessionTimeout(failure)
            || policy.exceedsTimeout(begunAt) && !Failures.isConflict(failure) && !Failures.isShutdown(failure);
    }

    private static boolean isClosed(Connection connection) {
        try {
            return connection.isClosed();
        } catch (SQLException e) {
            return true;
        }
    }
}
