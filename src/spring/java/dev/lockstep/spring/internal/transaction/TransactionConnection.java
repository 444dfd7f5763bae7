package dev.lockstep.spring.internal.transaction;

import java.sql.Connection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.ConnectionProxy;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.jdbc.datasource.SimpleConnectionHandle;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The connection of one of Spring's transactions, for another thread. It never makes a lazy transaction take one from the pool. */
@NullMarked
final class TransactionConnection {
    private TransactionConnection() {
    }

    /** Call this on the thread that has just begun the transaction. A manager for JTA or another kind of store shows no connection. */
    static Supplier<Optional<Connection>> of(DefaultTransactionStatus status) {
        if (!(status.getTransaction() instanceof JdbcTransactionObjectSupport jdbc) || !jdbc.hasConnectionHolder()) {
            return Optional::empty;
        }
        ConnectionHandle handle = Objects.requireNonNull(jdbc.getConnectionHolder().getConnectionHandle());
        JpaSession jpa = handle instanceof SimpleConnectionHandle ? null : sessionOf(jdbc.getConnectionHolder());
        return () -> jpa != null && jpa.isUnconnected() ? Optional.empty()
            : Optional.of(handle.getConnection()).filter(connection -> !isUnusedProxy(connection));
    }

    private static @Nullable JpaSession sessionOf(ConnectionHolder holder) {
        for (Map.Entry<Object, Object> resource : TransactionSynchronizationManager.getResourceMap().entrySet()) {
            if (holder.equals(resource.getValue()) && resource.getKey() instanceof DataSource database) {
                return JpaSession.on(database);
            }
        }
        return null;
    }

    /** Only its text tells that a connection of a {@code LazyConnectionDataSourceProxy} has no target yet. */
    private static boolean isUnusedProxy(Connection connection) {
        return connection instanceof ConnectionProxy && connection.toString().startsWith("Lazy Connection proxy");
    }
}
