package dev.lockstep.client;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What a consumer has learned about its database and its handler. All of its threads share one instance. */
@NullMarked
final class TransactionPolicy {
    private static final long REFRESH_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final String queue;
    private volatile long refreshAt = System.nanoTime();
    private volatile Duration timeout = Duration.ZERO;
    private volatile @Nullable DatabaseTraits traits;
    private volatile boolean hadTemporaryTables;
    private volatile boolean shares;
    private volatile boolean batchesPushes = true;

    TransactionPolicy(Subscription subscription) {
        this.queue = subscription.queue();
        this.shares = subscription.messagesPerTransaction() > 1;
    }

    /** Reads the database's configuration again once a minute. */
    void refreshIfDue(Connection connection) throws SQLException {
        if (System.nanoTime() - refreshAt >= 0) {
            timeout = DatabaseTraits.readTimeout(connection);
            traits = null;
            refreshAt = System.nanoTime() + REFRESH_NANOS;
        }
    }

    DatabaseTraits traits(Connection connection) throws SQLException {
        DatabaseTraits known = traits;
        if (known == null || hadTemporaryTables && !known.usesTemporaryTables()) {
            known = DatabaseTraits.read(connection, hadTemporaryTables);
            traits = known;
        }
        return known;
    }

    /** Throws if the database has got code or temporary tables that a transaction with these traits did not check for. */
    void confirm(DatabaseTraits used, Connection connection) throws SQLException {
        DatabaseTraits current = used.refresh(connection);
        traits = current;
        if (current.usesTemporaryTables()) {
            hadTemporaryTables = true;
        }
        if (!used.covers(current)) {
            throw new IllegalStateException("the database has new code or temporary tables, which the shared transaction ignored");
        }
    }

    /** Whether PostgreSQL's timeouts could have ended a transaction that has been open since this {@link System#nanoTime}. */
    boolean exceedsTimeout(long since) {
        Duration limit = timeout;
        return !limit.isZero() && System.nanoTime() - since >= limit.toNanos();
    }

    boolean shares() {
        return shares;
    }

    void stopSharing(String reason) {
        if (shares) {
            shares = false;
            ConsumerContext.LOG.log(System.Logger.Level.WARNING,
                "The consumer of queue " + queue + " now handles one message per transaction, because " + reason);
        }
    }

    boolean batchesPushes() {
        return batchesPushes;
    }

    void stopBatchingPushes() {
        batchesPushes = false;
    }
}
