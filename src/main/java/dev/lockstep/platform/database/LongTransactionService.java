package dev.lockstep.platform.database;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Opens a transaction that may outlast the server's timeout. Each of its statements keeps the usual deadline. */
@NullMarked
@Stateless
@TransactionManagement(TransactionManagementType.BEAN)
public class LongTransactionService {
    private static final int TIMEOUT_SECONDS = 3600;

    @Resource
    private UserTransaction transaction;

    /** Runs the code in a new transaction, which commits when the code returns and rolls back when it throws. */
    public <T> T call(Supplier<T> code) {
        try {
            begin();
            T result = rollingBackOnFailure(code);
            transaction.commit();
            return result;
        } catch (NotSupportedException | RollbackException | HeuristicMixedException | HeuristicRollbackException | SystemException e) {
            throw new EJBException(e);
        }
    }

    private void begin() throws NotSupportedException, SystemException {
        transaction.setTransactionTimeout(TIMEOUT_SECONDS);
        try {
            transaction.begin();
        } finally {
            transaction.setTransactionTimeout(0);
        }
    }

    private <T> T rollingBackOnFailure(Supplier<T> code) {
        try {
            return code.get();
        } catch (RuntimeException | Error failure) {
            try {
                transaction.rollback();
            } catch (SystemException | IllegalStateException e) {
                failure.addSuppressed(e);
            }
            throw failure;
        }
    }
}
