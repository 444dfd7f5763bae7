package dev.lockstep.platform.database;

import dev.lockstep.platform.cell.ServerWide;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Postpones an action until the current transaction has ended and its connections are back in the pool, so that the action may wait for
 * work that needs one. WildFly returns them before it calls ordinary synchronizations. Other servers keep no such order.
 */
@NullMarked
@ServerWide
@ApplicationScoped
public class AfterRelease {
    private @Nullable TransactionManager ofWildFly;

    @PostConstruct
    @SuppressWarnings("BanJNDI")
    void find() {
        try {
            ofWildFly = InitialContext.doLookup("java:jboss/TransactionManager");
        } catch (NamingException anotherServer) {
            ofWildFly = null;
        }
    }

    /** False if the action will not run: on another server, or because the transaction is ending already. */
    public boolean run(Runnable action) {
        if (ofWildFly == null) {
            return false;
        }
        try {
            ofWildFly.getTransaction().registerSynchronization(CalledOnce.after(status -> action.run()));
            return true;
        } catch (RollbackException | SystemException | IllegalStateException tooLate) {
            return false;
        }
    }
}
