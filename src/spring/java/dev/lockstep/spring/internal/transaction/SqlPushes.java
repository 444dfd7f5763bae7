package dev.lockstep.spring.internal.transaction;

import dev.lockstep.client.PushHints;
import dev.lockstep.client.RemoteLockstep;
import dev.lockstep.client.SqlQueueFullException;
import dev.lockstep.client.internal.SqlAcks;
import dev.lockstep.spring.QueueFullDataAccessException;
import dev.lockstep.step.Push;
import dev.lockstep.step.Timer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/** Writes pushes and timers in the current transaction of a data source. */
@NullMarked
public final class SqlPushes {
    private static final String SAVEPOINT = "lockstep_push";
    private static final String BEFORE_FIRST_PUSH = "lockstep_first_push";
    private static final String NO_SUCH_QUEUE = "42704";

    private final RemoteLockstep client;
    private final DataSource database;
    private final JdbcTemplate jdbc;
    private @Nullable HintAfterCommit hint;

    public SqlPushes(RemoteLockstep client, DataSource database) {
        this.client = client;
        this.database = targetOf(database);
        this.jdbc = new JdbcTemplate(this.database);
    }

    /** The data source under which a transaction manager binds its connection. */
    static DataSource targetOf(DataSource database) {
        return database instanceof TransactionAwareDataSourceProxy proxy ? Objects.requireNonNull(proxy.getTargetDataSource()) : database;
    }

    /** Lets commits with pushes send {@link PushHints}. */
    public void sendHints(boolean isAddressKnown) {
        hint = PushHints.of(client, isAddressKnown).map(HintAfterCommit::new).orElse(null);
    }

    public void push(Push message, @Nullable String traceparent) {
        PushContext context = PushContext.of(database);
        push(context, message, traceparent);
        context.endPush();
    }

    /** Pushes for a JMS session. */
    public void send(Push message) {
        push(PushContext.of(database), message, null);
    }

    private void push(PushContext context, Push message, @Nullable String traceparent) {
        write(context, message.queue(), true, connection -> {
            if (traceparent == null) {
                client.push(connection, message);
            } else {
                client.push(connection, message, traceparent);
            }
            return true;
        });
    }

    /** Returns false, and leaves the transaction usable, if the queue is missing. */
    public boolean sendIfQueueExists(Push message) {
        return write(PushContext.of(database), message.queue(), true, connection -> {
            Savepoints.set(connection, BEFORE_FIRST_PUSH);
            boolean exists = true;
            try {
                client.push(connection, message);
            } catch (SQLException e) {
                if (!NO_SUCH_QUEUE.equals(e.getSQLState())) {
                    throw e;
                }
                Savepoints.rollBackTo(connection, BEFORE_FIRST_PUSH);
                exists = false;
            }
            Savepoints.release(connection, BEFORE_FIRST_PUSH);
            return exists;
        });
    }

    public void pushAll(String queue, List<Push> messages, @Nullable String traceparent) {
        PushContext context = PushContext.of(database);
        ConnectionCallback<Boolean> call = connection -> {
            client.pushAll(connection, messages, traceparent);
            return true;
        };
        try {
            boolean mayStayInPart = context instanceof PushContext.InCallback && messages.size() > 1;
            write(context, queue, true, mayStayInPart ? connection -> writeWhole(call, connection) : call);
        } catch (RuntimeException | Error e) {
            // a part of the list may be written
            context.preventCommit(database);
            throw e;
        }
        context.endPush();
    }

    /** Nothing rolls back a template in an {@code afterCommit} callback, so a failure that has aborted nothing is undone here. */
    private static @Nullable Boolean writeWhole(ConnectionCallback<Boolean> call, Connection proxy) throws SQLException {
        Connection connection = ((ConnectionProxy) proxy).getTargetConnection();
        Savepoints.set(connection, SAVEPOINT);
        try {
            Boolean result = call.doInConnection(proxy);
            Savepoints.release(connection, SAVEPOINT);
            return result;
        } catch (SQLException | RuntimeException | Error failure) {
            if (!ConnectionState.isAborted(connection)) {
                Ending undo = () -> Savepoints.rollBackTo(connection, SAVEPOINT);
                undo.closeAfter(failure);
            }
            throw failure;
        }
    }

    public boolean timer(Timer timer, @Nullable String traceparent) {
        PushContext context = PushContext.of(database);
        boolean isFound = write(context, timer.queue(), false,
            connection -> traceparent == null ? client.timer(connection, timer) : client.timer(connection, timer, traceparent));
        context.endPush();
        return isFound;
    }

    public void ack(SqlAcks acks, String receipt) {
        write(PushContext.of(database), "", false, connection -> {
            acks.ack(connection, receipt);
            return true;
        });
    }

    private boolean write(PushContext context, String queue, boolean isMessage, ConnectionCallback<Boolean> call) {
        context.requireEntities(database);
        Optional<HintAfterCommit> hinting = Optional.ofNullable(isMessage ? hint : null);
        Runnable sendHint = () -> hinting.ifPresent(one -> one.hints().afterCommit());
        return switch (context) {
            case PushContext.SelfCommitting(var finished) -> {
                boolean result = withoutTimeout(connection -> commitAlone(queue, call, connection));
                finished.notePush();
                sendHint.run();
                yield result;
            }
            case PushContext.DirectlyInCallback(var transaction) -> {
                boolean result = withoutTimeout(
                    connection -> inSavepoint(queue, call, connection, () -> LatePushes.commitAtOnce(transaction, connection), () -> { }));
                transaction.notePush(database);
                transaction.setHasUncommittedPush(false);
                sendHint.run();
                yield result;
            }
            case PushContext.Joined(var method) -> {
                method.beginPush();
                hinting.ifPresent(_ -> method.whenCommitted(sendHint));
                yield withoutTimeout(connection -> writeInMethod(queue, call, connection));
            }
            case PushContext.Managed(var transaction) -> writeForManager(queue, call, hinting, () -> transaction.notePush(database));
            case PushContext.InCallback(var transaction) -> writeForManager(queue, call, hinting, () -> transaction.notePush(database));
            case PushContext.Untracked _, PushContext.None _ -> writeForManager(queue, call, hinting, () -> LatePushes.watch(database));
        };
    }

    private boolean writeForManager(String queue, ConnectionCallback<Boolean> call, Optional<HintAfterCommit> hinting, Runnable notePush) {
        CommitCheck check = CommitCheck.of(database);
        try {
            Boolean result = jdbc.execute((Connection connection) -> explained(queue, call, connection));
            notePush.run();
            hinting.ifPresent(HintAfterCommit::watch);
            return Boolean.TRUE.equals(result);
        } catch (RuntimeException e) {
            check.readIsAborted();
            throw e;
        }
    }

    /** The proxy would apply the timeout of the finished transaction. */
    private boolean withoutTimeout(ConnectionCallback<Boolean> call) {
        return Boolean.TRUE.equals(
            jdbc.execute((Connection proxy) -> call.doInConnection(((ConnectionProxy) proxy).getTargetConnection())));
    }

    /** Uses the connection of the finished transaction, because a burst that asked for second ones would exhaust the pool. */
    private static boolean commitAlone(String queue, ConnectionCallback<Boolean> call, Connection connection) throws SQLException {
        boolean autoCommit = connection.getAutoCommit();
        Ending restore = () -> connection.setAutoCommit(autoCommit);
        connection.setAutoCommit(false);
        try (restore) {
            return inSavepoint(queue, call, connection, connection::commit, connection::rollback);
        }
    }

    private static boolean writeInMethod(String queue, ConnectionCallback<Boolean> call, Connection connection) throws SQLException {
        return inSavepoint(queue, call, connection, () -> Savepoints.release(connection, SAVEPOINT), () -> { });
    }

    /**
     * A failed push must not undo the application's own SQL.
     *
     * @param cleanUp runs after a failure that the savepoint cannot undo
     */
    private static boolean inSavepoint(String queue, ConnectionCallback<Boolean> call, Connection connection, Ending finish, Ending cleanUp)
            throws SQLException {
        Ending undo = cleanUp;
        try {
            Savepoints.set(connection, SAVEPOINT);
            undo = () -> Savepoints.rollBackTo(connection, SAVEPOINT);
            Boolean result = explained(queue, call, connection);
            undo = cleanUp;
            finish.close();
            return Boolean.TRUE.equals(result);
        } catch (SQLException | RuntimeException | Error failure) {
            undo.closeAfter(failure);
            throw failure;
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
                throw new InvalidDataAccessResourceUsageException(NO_SUCH_QUEUE.equals(e.getSQLState())
                    ? "there is no queue " + queue + ". Check the name, or declare it with @QueueDefinition" : e.getMessage(), e);
            }
            throw e;
        }
    }

    public PushContext context() {
        return PushContext.of(database);
    }

    public DataSource database() {
        return database;
    }
}
