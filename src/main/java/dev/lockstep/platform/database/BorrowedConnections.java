package dev.lockstep.platform.database;

import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.util.Map;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a transaction from writing on the connection of another, where its own commit or rollback would have no effect. WildFly's
 * {@code UserTransaction.begin()} takes in each connection that the caller has opened and not closed itself: also one of a suspended
 * transaction, or one that is back in the pool. The later of the two transactions is then left without a resource.
 */
@NullMarked
@ServerWide
@ApplicationScoped
public class BorrowedConnections {
    private static final String MESSAGE = "the server has given this transaction the connection of another, and Lockstep does not use it."
        + " That can happen at UserTransaction.begin() while a transaction is suspended, or after a timeout: use a REQUIRES_NEW method";
    private static final System.Logger LOG = System.getLogger(BorrowedConnections.class.getName());

    /** Null on a server that does not tell the resources of a transaction. */
    private volatile @Nullable TransactionManager ofWildFly;

    @PostConstruct
    @SuppressWarnings("BanJNDI") // the name is a constant
    void find() {
        try {
            ofWildFly = InitialContext.doLookup("java:jboss/TransactionManager");
        } catch (NamingException anotherServer) {
            ofWildFly = null;
        }
    }

    /** The caller must have taken a connection. Without an active transaction, there is nothing to refuse. */
    void refuseIfBorrowed() {
        TransactionManager manager = ofWildFly;
        try {
            if (manager != null && manager.getStatus() == Status.STATUS_ACTIVE && resources(manager.getTransaction()).isEmpty()) {
                throw new Refusal(ErrorCode.RETRY, MESSAGE);
            }
        } catch (SystemException e) {
            throw new IllegalStateException(e);
        } catch (ReflectiveOperationException e) {
            ofWildFly = null;
            LOG.log(System.Logger.Level.WARNING, "This WildFly does not tell whether a transaction has its own connection", e);
        }
    }

    private static Map<?, ?> resources(Transaction current) throws ReflectiveOperationException {
        Object ofNarayana = current.getClass().getMethod("getProviderInterface", Class.class).invoke(current, Transaction.class);
        return (Map<?, ?>) ofNarayana.getClass().getMethod("getResources").invoke(ofNarayana);
    }
}
