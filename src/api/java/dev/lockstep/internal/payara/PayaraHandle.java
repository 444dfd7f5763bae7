package dev.lockstep.internal.payara;

import java.lang.reflect.InvocationTargetException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.NullMarked;

/**
 * An application's handle for a connection of Payara's pool. A close marks the handle, and then takes the lock before the connection goes
 * back to the pool.
 */
@NullMarked
record PayaraHandle(PayaraCloseListener listener, Connection handle) {
    static PayaraHandle of(PayaraCloseListener listener, Object handle) {
        return new PayaraHandle(listener, (Connection) handle);
    }

    /** Whether the application still has the connection, by this handle or by a later one. */
    boolean isOpen() {
        return isHandleOpen() || listener.hasSharedHandle();
    }

    private boolean isHandleOpen() {
        try {
            return !handle.isClosed();
        } catch (SQLException isBroken) {
            return false;
        }
    }

    /** Each call of the result, and of its statements, holds the lock, and fails once the connection has gone back to the pool. */
    Object whileOpen(Object latestHandle) {
        return whileOpen(Connection.class, isHandleOpen() ? handle : latestHandle);
    }

    private Object whileOpen(Class<?> type, Object target) {
        return PayaraApi.implement(type, (proxy, method, arguments) -> {
            synchronized (listener.lock()) {
                if (!isOpen()) {
                    throw new SQLException("the connection has gone back to the pool");
                }
                try {
                    Object result = method.invoke(target, arguments);
                    return result instanceof Statement statement ? whileOpen(Statement.class, statement) : result;
                } catch (InvocationTargetException e) {
                    throw e.getCause();
                }
            }
        });
    }
}
