package dev.lockstep.platform.database;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.NullMarked;
import org.postgresql.core.BaseConnection;

/** Finds the driver's connection behind one of the pool. */
@NullMarked
public final class DriverConnection {
    private DriverConnection() {
    }

    /** Returns the same object each time. Payara's pool answers with a new proxy, and only the proxy answers with the driver's own. */
    public static BaseConnection of(Connection pooled) throws SQLException {
        return pooled.unwrap(BaseConnection.class).unwrap(BaseConnection.class);
    }
}
