package dev.lockstep.spring;

import java.sql.Connection;
import org.jspecify.annotations.NullMarked;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * In an {@code afterCommit} callback the transaction still looks open. A pool without autocommit would roll such a push back in silence, so
 * it gets a commit of its own.
 */
@NullMarked
final class LatePushes implements TransactionSynchronization {
    private final JdbcTemplate jdbc;
    private boolean wasInTime;

    private LatePushes(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    /** Called after each push. */
    static void watch(JdbcTemplate jdbc) {
        if (TransactionSynchronizationManager.getSynchronizations().stream()
                .noneMatch(one -> one instanceof LatePushes known && !known.wasInTime)) {
            TransactionSynchronizationManager.registerSynchronization(new LatePushes(jdbc));
        }
    }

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
