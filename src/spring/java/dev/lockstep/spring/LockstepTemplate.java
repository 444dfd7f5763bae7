package dev.lockstep.spring;

import dev.lockstep.client.RemoteLockstep;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Pushes messages in the current transaction, of JDBC or JPA. They exist if and when that commits. The server is not called.
 *
 * <p>Listeners use the data source of the template too. An application with several defines this bean itself, with Lockstep's.
 */
@NullMarked
public class LockstepTemplate {
    private final RemoteLockstep client;
    private final DataSource database;
    private final PayloadConverter payloads;
    private final JdbcTemplate jdbc;

    /** For a data source that connects to Lockstep's database. */
    public LockstepTemplate(RemoteLockstep client, DataSource database, PayloadConverter payloads) {
        this.client = client;
        // a transaction manager looks through this proxy too
        this.database = database instanceof TransactionAwareDataSourceProxy proxy ? Objects.requireNonNull(proxy.getTargetDataSource())
            : database;
        this.payloads = payloads;
        this.jdbc = new JdbcTemplate(this.database);
    }

    /**
     * Pushes a message to a queue that exists.
     *
     * @param payload what the {@link PayloadConverter} can write, or a {@link Json}
     * @throws IllegalTransactionStateException if no transaction is open on Lockstep's data source
     * @throws org.springframework.dao.DataAccessException if the database refuses the push. Then the transaction cannot commit
     */
    public void push(String queue, Object payload) {
        push(queue, payload, UnaryOperator.identity());
    }

    /** The same with options, such as {@code push -> push.partition(customer).delay(Duration.ofMinutes(5))}. */
    public void push(String queue, Object payload, UnaryOperator<Push> options) {
        if (!isInTransaction()) {
            throw new IllegalTransactionStateException("a push to " + queue + " needs an open transaction on Lockstep's data source. Call"
                + " it in a @Transactional method, through its bean and before the commit; or push over HTTP with LockstepClient.apply");
        }
        Push message = options.apply(Push.to(queue, json(payload)));
        jdbc.execute((Connection connection) -> {
            try {
                client.push(connection, message);
            } catch (SQLException e) {
                // Spring would call these bad SQL grammar, and not say why
                if (String.valueOf(e.getSQLState()).startsWith("42")) {
                    throw new InvalidDataAccessResourceUsageException("42704".equals(e.getSQLState())
                        ? "there is no queue " + queue + ". Check the name, or declare it with @QueueDefinition" : e.getMessage(), e);
                }
                throw e;
            }
            return null;
        });
        if (TransactionSynchronizationManager.getSynchronizations().stream()
                .noneMatch(one -> one instanceof LatePushes known && !known.wasInTime)) {
            TransactionSynchronizationManager.registerSynchronization(new LatePushes());
        }
    }

    /**
     * In an {@code afterCommit} callback the transaction still looks open. A pool without autocommit would roll such a push back in
     * silence, so it gets a commit of its own.
     */
    private final class LatePushes implements TransactionSynchronization {
        private boolean wasInTime;

        @Override
        public void beforeCompletion() {
            wasInTime = true;
        }

        @Override
        public void afterCompletion(int status) {
            if (!wasInTime && status == STATUS_COMMITTED) {
                jdbc.execute((Connection connection) -> {
                    if (!connection.getAutoCommit()) {
                        connection.commit();
                    }
                    return null;
                });
            }
        }
    }
    private Json json(Object payload) {
        try {
            return payload instanceof Json json ? json : new Json(payloads.write(payload));
        } catch (Exception e) {
            throw new IllegalArgumentException("the payload cannot be written as JSON: " + e.getMessage(), e);
        }
    }

    /** In a {@code @TransactionalEventListener} after the commit, the connection is still bound, but the synchronization has ended. */
    boolean isInTransaction() {
        return TransactionSynchronizationManager.isActualTransactionActive() && TransactionSynchronizationManager.isSynchronizationActive()
            && TransactionSynchronizationManager.hasResource(database);
    }

    DataSource database() {
        return database;
    }
}
