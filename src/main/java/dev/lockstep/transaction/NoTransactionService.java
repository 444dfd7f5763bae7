package dev.lockstep.transaction;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Suspends the thread's transaction while some code runs. */
@NullMarked
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class NoTransactionService {
    public <T> T call(Supplier<T> code) {
        return code.get();
    }
}
