package dev.lockstep.platform.deployment;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.util.ArrayList;
import java.util.List;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.NullMarked;

/** The Hibernate sessions that Payara has given an application in the current transaction. */
@NullMarked
public final class PayaraSessions {
    private static final List<String> GETTERS = List.of("getTxEntityManagerResource", "getExtendedEntityManagerResource");

    private PayaraSessions() {
    }

    /**
     * Flushes them during the commit. On Payara, Hibernate's own flush comes before the observers of events that were fired after its
     * first use, so their changes would be lost. A failure marks the transaction for rollback.
     */
    @SuppressWarnings("BanJNDI") // the name is a constant
    public static void flush(ClassLoader application) {
        try {
            Transaction transaction = InitialContext.<TransactionManager>doLookup("java:appserver/TransactionManager").getTransaction();
            if (transaction == null || transaction.getStatus() != Status.STATUS_ACTIVE) {
                return;
            }
            try {
                of(application, transaction).forEach(EntityManager::flush);
            } catch (ReflectiveOperationException | RuntimeException e) {
                transaction.setRollbackOnly();
                throw e;
            }
        } catch (ReflectiveOperationException | NamingException | SystemException e) {
            throw new IllegalStateException("the changes of an observer could not be flushed", e);
        }
    }

    private static List<EntityManager> of(ClassLoader application, Transaction transaction) throws ReflectiveOperationException {
        List<EntityManager> sessions = new ArrayList<>();
        for (PayaraApplication deployed : PayaraApplication.using(application)) {
            for (Object unit : deployed.persistenceUnits()) {
                for (String getter : GETTERS) {
                    Object held = transaction.getClass().getMethod(getter, EntityManagerFactory.class).invoke(transaction, unit);
                    if (held != null && held.getClass().getMethod("getEM").invoke(held) instanceof EntityManager session
                        && session.getClass().getName().startsWith("org.hibernate.") && session.isJoinedToTransaction()) {
                        sessions.add(session);
                    }
                }
            }
        }
        return sessions;
    }
}
