package dev.lockstep.platform.database;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * An application's handle for a connection of WildFly's pool, which another thread may close at any time. A close marks the handle, and
 * then takes the lock before the connection goes back to the pool. So whoever holds the lock, and finds the handle open, shares the
 * connection with no other request.
 *
 * @param lock the pool's object for the physical connection
 */
@NullMarked
record PoolHandle(Object lock, Connection handle) {
    /** Each call of the result fails once the handle is closed. Empty if it is closed or read-only now, which only the handle knows. */
    Optional<Connection> writableDriver() {
        synchronized (lock) {
            try {
                return handle.isClosed() || handle.isReadOnly() ? Optional.empty()
                    : Optional.of(whileOpen(Connection.class, DriverConnection.of(handle)));
            } catch (SQLException isDestroyed) {
                return Optional.empty();
            }
        }
    }

    private <T> T whileOpen(Class<T> type, T target) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            synchronized (lock) {
                if (handle.isClosed()) {
                    throw new SQLException("the connection has gone back to the pool");
                }
                try {
                    Object result = method.invoke(target, arguments);
                    return result instanceof Statement statement ? whileOpen(Statement.class, statement) : result;
                } catch (InvocationTargetException e) {
                    throw e.getCause();
                }
            }
        }));
    }
}
