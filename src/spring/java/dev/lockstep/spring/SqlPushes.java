package dev.lockstep.spring;

import dev.lockstep.client.PushHints;
import dev.lockstep.client.RemoteLockstep;
import dev.lockstep.client.SqlQueueFullException;
import dev.lockstep.step.Push;
import dev.lockstep.step.Timer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Writes pushes and timers in the current transaction of a data source. */
@NullMarked
final class SqlPushes {
    private final RemoteLockstep client;
    private final DataSource database;
    private final JdbcTemplate jdbc;
    private @Nullable HintAfterCommit hint;

    SqlPushes(RemoteLockstep client, DataSource database) {
        this.client = client;
        this.database = targetOf(database);
        this.jdbc = new JdbcTemplate(this.database);
    }

    /** The data source under which a transaction manager binds its connection. */
    static DataSource targetOf(DataSource database) {
        return database instanceof TransactionAwareDataSourceProxy proxy ? Objects.requireNonNull(proxy.getTargetDataSource()) : database;
    }

    /** Lets commits with pushes send {@link PushHints}. */
    void sendHints(boolean isAddressKnown) {
        hint = PushHints.of(client, isAddressKnown).map(HintAfterCommit::new).orElse(null);
    }

    void push(Push message, @Nullable String traceparent) {
        write(message.queue(), connection -> {
            if (traceparent == null) {
                client.push(connection, message);
            } else {
                client.push(connection, message, traceparent);
            }
            return true;
        });
        hintAfterCommit();
    }

    void pushAll(String queue, List<Push> messages, @Nullable String traceparent) {
        try {
            write(queue, connection -> {
                client.pushAll(connection, messages, traceparent);
                return true;
            });
        } catch (RuntimeException | Error e) {
            // a part of the list may be written, and neither a timeout between two statements nor an error under autosave aborts
            if (!isAfterTransaction() && !CommitCheck.of(database).readIsAborted()) {
                CommitCheck.of(database).setRollbackOnly();
            }
            throw e;
        }
        hintAfterCommit();
    }

    private void hintAfterCommit() {
        if (hint != null && isAfterTransaction()) {
            hint.hints().afterCommit();
        } else if (hint != null) {
            hint.watch();
        }
    }

    boolean timer(Timer timer, @Nullable String traceparent) {
        return write(timer.queue(),
            connection -> traceparent == null ? client.timer(connection, timer) : client.timer(connection, timer, traceparent));
    }

    private boolean write(String queue, ConnectionCallback<Boolean> call) {
        if (isAfterTransaction()) {
            // the proxy would apply the timeout of the finished transaction
            return Boolean.TRUE.equals(jdbc.execute((Connection proxy) ->
                commitAlone(queue, call, ((ConnectionProxy) proxy).getTargetConnection())));
        }
        CommitCheck check = CommitCheck.of(database);
        try {
            Boolean result = jdbc.execute((Connection connection) -> explained(queue, call, connection));
            LatePushes.watch(jdbc, database);
            return Boolean.TRUE.equals(result);
        } catch (RuntimeException e) {
            check.readIsAborted();
            throw e;
        }
    }

    /** Uses the connection of the finished transaction, because a burst that asked for second ones would exhaust the pool. */
    private static boolean commitAlone(String queue, ConnectionCallback<Boolean> call, Connection connection) throws SQLException {
        boolean autoCommit = connection.getAutoCommit();
        Ending restore = () -> connection.setAutoCommit(autoCommit);
        connection.setAutoCommit(false);
        try (restore; Statement statement = connection.createStatement()) {
            // a failed push must not undo the listener's own SQL. Some pools miss an open transaction after JDBC's savepoints
            Ending undo = connection::rollback;
            try {
                statement.execute("savepoint lockstep_push");
                undo = () -> statement.execute("rollback to savepoint lockstep_push");
                Boolean result = explained(queue, call, connection);
                undo = connection::rollback;
                connection.commit();
                return Boolean.TRUE.equals(result);
            } catch (SQLException | RuntimeException | Error failure) {
                undo.closeAfter(failure);
                throw failure;
            }
        }
    }

    /** Its failure does not hide that of the push. */
    private interface Ending extends AutoCloseable {
        @Override
        void close() throws SQLException;

        default void closeAfter(Throwable failure) {
            try {
                close();
            } catch (SQLException e) {
                failure.addSuppressed(e);
            }
        }
    }

    private static @Nullable Boolean explained(String queue, ConnectionCallback<Boolean> call, Connection connection) throws SQLException {
        try {
            return call.doInConnection(connection);
        } catch (SqlQueueFullException e) {
            throw new QueueFullDataAccessException(e);
        } catch (SQLException e) {
            // Spring would call these bad SQL grammar, and not say why
            if (String.valueOf(e.getSQLState()).startsWith("42")) {
                throw new InvalidDataAccessResourceUsageException("42704".equals(e.getSQLState())
                    ? "there is no queue " + queue + ". Check the name, or declare it with @QueueDefinition" : e.getMessage(), e);
            }
            throw e;
        }
    }

    /** In a {@code @TransactionalEventListener} after the commit, the connection is still bound, but the synchronization has ended. */
    boolean isInTransaction() {
        return TransactionSynchronizationManager.isActualTransactionActive() && TransactionSynchronizationManager.isSynchronizationActive()
            && TransactionSynchronizationManager.hasResource(database);
    }

    boolean isAfterTransaction() {
        return FinishedTransactions.holdsConnectionTo(database);
    }

    DataSource database() {
        return database;
    }
}
