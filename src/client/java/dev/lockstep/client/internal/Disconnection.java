package dev.lockstep.client.internal;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.NullMarked;

/** Ends a transaction whose own thread does not. */
@NullMarked
public final class Disconnection {
    private static final System.Logger LOG = System.getLogger("dev.lockstep.client.Consumer");

    private final Connection connection;

    public Disconnection(Connection connection) {
        this.connection = connection;
    }

    /** Breaks the connection, and frees its place in the pool. */
    public void disconnect() {
        cancelStatement();
        try {
            connection.abort(Runnable::run);
            // only after the abort: a pool must not get a connection that the handler can still use
            connection.close();
        } catch (SQLException | RuntimeException e) {
            LOG.log(Level.DEBUG, "The connection of an interrupted call is closed already", e);
        }
    }

    /**
     * PostgreSQL notices a closed connection only when its statement ends. JDBC cannot cancel a statement without a reference to it, so
     * this calls the driver's public API. The application brings the driver, hence the reflection.
     */
    public void cancelStatement() {
        try {
            if (!connection.isClosed()) {
                ClassLoader loader = connection.unwrap(Connection.class).getClass().getClassLoader();
                Class<?> driver = Class.forName("org.postgresql.PGConnection", false, loader);
                if (connection.isWrapperFor(driver)) {
                    driver.getMethod("cancelQuery").invoke(connection.unwrap(driver));
                }
            }
        } catch (SQLException | ReflectiveOperationException | RuntimeException e) {
            LOG.log(Level.WARNING, "The SQL of an interrupted call could not be cancelled", e);
        }
    }
}
