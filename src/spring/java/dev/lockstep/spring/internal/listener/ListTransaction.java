package dev.lockstep.spring.internal.listener;

import dev.lockstep.client.Transactor;
import dev.lockstep.spring.internal.transaction.JpaSession;
import dev.lockstep.worker.spi.Message;
import java.sql.Connection;
import java.util.Date;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Spring's part in the transaction of a list: which messages may join it, and whether their pushes can be sent together. */
@NullMarked
final class ListTransaction implements Transactor.Sharing {
    private final DataSource database;
    private final boolean isJdbc;
    private final InterceptorScope interceptors;
    /** Null while nothing is redirected. */
    private @Nullable ConnectionHolder managersHolder;

    /** @param isJdbc whether the transaction manager is a {@code DataSourceTransactionManager} */
    ListTransaction(DataSource database, boolean isJdbc, InterceptorScope interceptors) {
        this.database = database;
        this.isJdbc = isJdbc;
        this.interceptors = interceptors;
    }

    @Override
    public boolean admits(Message message) {
        return interceptors.fits(message);
    }

    /** A JPA provider keeps its own reference to the connection, so the consumer would not see its savepoints. */
    @Override
    public boolean routeThrough(Connection handlerConnection) {
        if (!isJdbc || JpaSession.on(database) != null) {
            return false;
        }
        ConnectionHolder original = (ConnectionHolder) TransactionSynchronizationManager.unbindResource(database);
        ConnectionHolder holder = new ConnectionHolder(handlerConnection, true) {
            @Override
            public void setRollbackOnly() {
                original.setRollbackOnly();
            }

            @Override
            public void resetRollbackOnly() {
                original.resetRollbackOnly();
            }

            @Override
            public boolean isRollbackOnly() {
                return original.isRollbackOnly();
            }
        };
        holder.setSynchronizedWithTransaction(true);
        TransactionSynchronizationManager.bindResource(database, holder);
        managersHolder = original;
        Date deadline = original.getDeadline();
        if (deadline != null) {
            holder.setTimeoutInMillis(deadline.toInstant().toEpochMilli() - System.currentTimeMillis());
        }
        return true;
    }

    /** Undoes {@link #routeThrough}. */
    void restoreConnection() {
        if (managersHolder != null) {
            TransactionSynchronizationManager.unbindResource(database);
            TransactionSynchronizationManager.bindResource(database, managersHolder);
            managersHolder = null;
        }
    }
}
