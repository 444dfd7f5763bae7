package dev.lockstep.host;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.jboss.jca.adapters.jdbc.spi.ValidConnectionChecker;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks each connection that the pool hands out, and the idle ones. If a statement fails because its connection is closed, as after a
 * handler's timeout, WildFly puts that connection among the free ones before it destroys it. Only a connection that has not been asked
 * for lately costs a round trip.
 */
@NullMarked
public final class ConnectionCheck implements ValidConnectionChecker {
    /** Below the interval of the background validation, which must always reach the database. */
    private static final long TRUSTED_NANOS = Duration.ofSeconds(9).toNanos();
    private static final int ANSWER_SECONDS = 5;

    private final Map<Connection, Long> checkedAt = Collections.synchronizedMap(new WeakHashMap<>());

    /** Returns null for a good connection. */
    @Override
    public @Nullable SQLException isValidConnection(Connection connection) {
        long now = System.nanoTime();
        Long before = checkedAt.put(connection, now);
        try {
            boolean isValid = before != null && now - before < TRUSTED_NANOS ? !connection.isClosed() : connection.isValid(ANSWER_SECONDS);
            return isValid ? null : new SQLException("the connection to Lockstep's database is closed, or does not answer", "08003");
        } catch (SQLException e) {
            return e;
        }
    }
}
