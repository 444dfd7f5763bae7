package dev.lockstep.client.internal.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** What a consumer has learned about its database. All of its threads share one instance. */
@NullMarked
public final class TransactionPolicy {
    private static final long REFRESH_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final String TIMEOUT = """
        select 1000 * extract(epoch from min(nullif(pg_catalog.current_setting(name, true), '0')::interval))
        from (values ('idle_in_transaction_session_timeout'), ('transaction_timeout')) s (name)""";

    private volatile long refreshAt = System.nanoTime();
    /** The time after which PostgreSQL may close the connection of a slow transaction; zero if it never does. */
    private volatile Duration timeout = Duration.ZERO;
    private volatile boolean hasEverAcked;
    private volatile boolean batchesPushes = true;

    /** Also reads the database's timeouts, once a minute. */
    public void noteAck(Connection connection) throws SQLException {
        hasEverAcked = true;
        if (System.nanoTime() - refreshAt >= 0) {
            try (PreparedStatement statement = connection.prepareStatement(TIMEOUT); ResultSet row = statement.executeQuery()) {
                row.next();
                timeout = Duration.ofMillis(row.getLong(1));
            }
            refreshAt = System.nanoTime() + REFRESH_NANOS;
        }
    }

    public boolean hasEverAcked() {
        return hasEverAcked;
    }

    /** Whether PostgreSQL's timeouts could have ended a transaction that has been open since this {@link System#nanoTime}. */
    public boolean exceedsTimeout(long since) {
        Duration limit = timeout;
        return !limit.isZero() && System.nanoTime() - since >= limit.toNanos();
    }

    boolean batchesPushes() {
        return batchesPushes;
    }

    void stopBatchingPushes() {
        batchesPushes = false;
    }
}
