package dev.lockstep.platform.database;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/**
 * Keeps Flyway from changing sessions. It sets {@code search_path} and the role in one transaction and restores them in another, and has no
 * option against that. Behind a pooler these are different sessions, so other clients would inherit the settings. For the same
 * reason, each of its transactions sets the {@link IsolationLevel} and lifts the {@link TimeLimits}.
 *
 * <p>The two statements are recognized by their text, which is internal to Flyway. {@code PooledUpgradeIT} checks that sessions stay clean.
 */
@NullMarked
final class FlywayConnections {
    private static final String SET_PATH = "SELECT set_config('search_path', ?, false)";
    private static final String SET_LOCAL_PATH = "select set_config('search_path', ?, true)";
    /** Needless, because a script changes the role only for its transaction. */
    private static final String RESTORE_ROLE = "SET ROLE ";
    /** While a script runs, Flyway may hold its lock in an idle transaction on another connection. */
    private static final String BEGIN = IsolationLevel.SET + ";" + TimeLimits.LIFT + "; set local idle_in_transaction_session_timeout = 0";

    private FlywayConnections() {
    }

    static DataSource of(DataSource database) {
        return proxy(DataSource.class, (self, method, arguments) -> {
            Object result = call(database, method, arguments);
            return result instanceof Connection connection ? withLocalSettings(connection) : result;
        });
    }

    /**
     * Gives Flyway the same connection whenever it asks for one. With two, it commits a script before the script's row in the history, and
     * an interruption between them would leave a schema that no release can migrate. The caller closes the connection.
     */
    static DataSource sharing(DataSource database, Connection connection) throws SQLException {
        Connection local = withLocalSettings(connection);
        Connection kept = proxy(Connection.class,
            (self, method, arguments) -> method.getName().equals("close") ? null : call(local, method, arguments));
        return proxy(DataSource.class,
            (self, method, arguments) -> method.getName().equals("getConnection") ? kept : call(database, method, arguments));
    }

    private static Connection withLocalSettings(Connection connection) throws SQLException {
        BaseConnection driver = DriverConnection.of(connection);
        return proxy(Connection.class, (self, method, arguments) -> {
            if (method.getName().endsWith("Statement") && !connection.getAutoCommit()
                && driver.getTransactionState() == TransactionState.IDLE) {
                try (Statement first = connection.createStatement()) {
                    first.execute(BEGIN);
                }
            }
            if (method.getName().equals("prepareStatement") && arguments[0] instanceof String sql) {
                arguments[0] = sql.equals(SET_PATH) ? SET_LOCAL_PATH : sql.startsWith(RESTORE_ROLE) ? "select" : sql;
            }
            return call(connection, method, arguments);
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(FlywayConnections.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static @Nullable Object call(Object target, Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
