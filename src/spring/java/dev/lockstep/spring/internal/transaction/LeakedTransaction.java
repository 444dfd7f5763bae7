package dev.lockstep.spring.internal.transaction;

import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.SimpleConnectionHandle;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import org.springframework.util.ClassUtils;

/**
 * A transaction that a regular listener has begun and not ended. Later calls on its thread would join it, so their messages would be acked
 * although their work never commits. Only the listener had its status, so the transaction manager cannot end it.
 */
@NullMarked
public final class LeakedTransaction {
    private static final Log LOG = LogFactory.getLog(LeakedTransaction.class);
    private static final boolean HAS_JPA =
        ClassUtils.isPresent("org.springframework.orm.jpa.EntityManagerHolder", LeakedTransaction.class.getClassLoader());

    private LeakedTransaction() {
    }

    /** Returns whether this thread had one. */
    public static boolean rollBack() {
        if (!TransactionSynchronizationManager.isActualTransactionActive()) {
            return false;
        }
        List<TransactionSynchronization> callbacks = TransactionSynchronizationManager.isSynchronizationActive()
            ? TransactionSynchronizationManager.getSynchronizations() : List.of();
        TransactionSynchronizationUtils.invokeAfterCompletion(callbacks, TransactionSynchronization.STATUS_ROLLED_BACK);
        CallTransactions.closeAll();
        Map<Object, Object> resources = Map.copyOf(TransactionSynchronizationManager.getResourceMap());
        resources.keySet().forEach(TransactionSynchronizationManager::unbindResourceIfPossible);
        TransactionSynchronizationManager.clear();
        resources.values().forEach(LeakedTransaction::release);
        return true;
    }

    private static void release(Object resource) {
        try {
            // any other handle is a view of an entity manager's connection
            if (resource instanceof ConnectionHolder holder && holder.getConnectionHandle() instanceof SimpleConnectionHandle handle) {
                try (Connection connection = handle.getConnection()) {
                    connection.rollback();
                }
            } else if (HAS_JPA) {
                Jpa.release(resource);
            }
        } catch (SQLException | RuntimeException e) {
            LOG.warn("A transaction that a listener left open could not be rolled back", e);
        }
    }

    private static final class Jpa {
        static void release(Object resource) {
            if (resource instanceof EntityManagerHolder holder && JpaSession.hasEntityManager(holder)) {
                try (EntityManager entities = holder.getEntityManager()) {
                    entities.getTransaction().rollback();
                }
            }
        }
    }
}
