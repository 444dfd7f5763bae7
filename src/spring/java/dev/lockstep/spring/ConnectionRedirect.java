package dev.lockstep.spring;

import java.sql.Connection;
import java.util.Date;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Sends the SQL of {@code JdbcTemplate} and Hibernate through the connection that the consumer watches. */
@NullMarked
final class ConnectionRedirect {
    private final DataSource database;
    private final Connection watched;
    private final @Nullable HibernateConnection hibernate;
    /** Null while nothing is redirected. */
    private @Nullable ConnectionHolder managersHolder;

    /** @param hibernate null for a transaction manager of JDBC */
    ConnectionRedirect(DataSource database, Connection watched, @Nullable HibernateConnection hibernate) {
        this.database = database;
        this.watched = watched;
        this.hibernate = hibernate;
    }

    void start() {
        ConnectionHolder original = (ConnectionHolder) TransactionSynchronizationManager.unbindResource(database);
        ConnectionHolder holder = new ConnectionHolder(watched, hibernate == null) {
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
        if (hibernate != null) {
            hibernate.redirectTo(watched);
        }
    }

    void stop() {
        if (managersHolder != null) {
            TransactionSynchronizationManager.unbindResource(database);
            TransactionSynchronizationManager.bindResource(database, managersHolder);
            managersHolder = null;
        }
        if (hibernate != null) {
            hibernate.restore();
        }
    }
}
