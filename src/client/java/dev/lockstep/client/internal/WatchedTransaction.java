package dev.lockstep.client.internal;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Lets the thread that abandons a call end one of its transactions. The call's own thread reports the transaction's progress here, and
 * blocks while the other thread uses the connection.
 */
@NullMarked
public final class WatchedTransaction {
    private static final System.Logger LOG = System.getLogger("dev.lockstep.client.Consumer");

    private final Consumer<WatchedTransaction> whenEnded;
    private final CompletableFuture<Boolean> completing = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private Supplier<Optional<Connection>> connection = Optional::empty;
    private boolean isRollingBack;
    private boolean isOverdue;
    private volatile boolean hasCommitted;

    WatchedTransaction(Consumer<WatchedTransaction> whenEnded) {
        this.whenEnded = whenEnded;
    }

    /** @param ifTaken returns empty until the transaction has taken its connection */
    public synchronized void useConnection(Supplier<Optional<Connection>> ifTaken) {
        connection = ifTaken;
        if (isOverdue) {
            disconnect();
        }
    }

    /** Stops the cancelling of statements, which could otherwise cancel the rollback. */
    public synchronized void noteRollback() {
        isRollingBack = true;
        completing.complete(true);
    }

    /** Notes that the transaction has committed. Its callbacks run next. */
    public void noteCommit() {
        hasCommitted = true;
        completing.complete(true);
    }

    boolean hasCommitted() {
        return hasCommitted;
    }

    /** Must precede the return of the connection to its pool. Callbacks may follow. */
    public synchronized void releaseConnection() {
        connection = Optional::empty;
        completing.complete(true);
    }

    /** Notes that the transaction's callbacks have run, and releases the connection. */
    public void end() {
        releaseConnection();
        ended.complete(true);
        whenEnded.accept(this);
    }

    /**
     * Releases the session's advisory locks if this thread's call is given up. Call it right after the rollback. A cancelled statement
     * aborts its transaction, so the handler cannot unlock them, and in the pool they would block the next attempt.
     */
    public static void unlockIfGivenUp(Supplier<Optional<Connection>> ifTaken) {
        try {
            Connection session =
                OwnTransactions.ofThisThread().filter(OwnTransactions::isGivenUp).flatMap(call -> ifTaken.get()).orElse(null);
            if (session != null && "PostgreSQL".equals(session.getMetaData().getDatabaseProductName())) {
                try (Statement statement = session.createStatement()) {
                    statement.execute("select pg_advisory_unlock_all()");
                }
                if (!session.getAutoCommit()) {
                    session.rollback();
                }
            }
        } catch (Exception e) {
            // naming SQLException here would make regular consumers need the module java.sql
            LOG.log(Level.DEBUG, "The advisory locks of an interrupted call could not be released", e);
        }
    }

    synchronized void cancelStatement() {
        if (!isRollingBack) {
            withConnection(Disconnection::cancelStatement);
        }
    }

    /** Closes the connection if neither a rollback nor a commit has happened by this {@link System#nanoTime}. */
    void requireCompletionBy(long deadline) {
        require(completing, deadline);
    }

    /** Closes the connection if the callbacks have not ended by the deadline. */
    void requireEndBy(long deadline) {
        require(ended, deadline);
    }

    private void require(CompletableFuture<Boolean> event, long deadline) {
        // unlike a latch, this wait goes on after an interrupt
        event.copy().completeOnTimeout(false, deadline - System.nanoTime(), TimeUnit.NANOSECONDS).join();
        synchronized (this) {
            if (!event.isDone()) {
                isOverdue = true;
                disconnect();
                ended.complete(true);
            }
        }
    }

    private void disconnect() {
        withConnection(Disconnection::disconnect);
    }

    private void withConnection(Consumer<Disconnection> action) {
        try {
            connection.get().map(Disconnection::new).ifPresent(action);
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "The connection of an interrupted call was not found. It rolls back when the call returns", e);
        }
    }
}
