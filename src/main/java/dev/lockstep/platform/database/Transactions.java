package dev.lockstep.platform.database;

import dev.lockstep.platform.contention.LockWait;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.function.Supplier;

/**
 * Runs code in a new transaction, and repeats it after a deadlock or a serialization conflict. Other failures are not repeated, especially
 * not a failed commit. A call may also give up a lock and try again later ({@link LockWait}). Must not be called inside a transaction.
 */
@ApplicationScoped
public class Transactions {
    static final int MAX_ATTEMPTS = 5;

    @Inject
    private NewTransactionService newTransaction;
    @Inject
    private LongTransactionService longTransaction;

    /** Runs the code in one transaction and returns its result. For code that only calls repositories. */
    public <T> T call(Supplier<T> code) {
        return retry(() -> newTransaction.call(code));
    }

    /** As {@link #call}, for code without a result. */
    public void run(Runnable code) {
        call(() -> {
            code.run();
            return true;
        });
    }

    /** As {@link #call}, for work on all partitions of a queue, which may take minutes. */
    public <T> T callLong(Supplier<T> code) {
        return retry(() -> longTransaction.call(code));
    }

    /** As {@link #call}, for code that only reads or that may run twice. Its request can still be postponed afterwards. */
    public <T> T prepare(Supplier<T> code) {
        return LockWait.around(() -> call(code), true);
    }

    /** Calls a service, which opens the transaction itself. It gives up after {@value #MAX_ATTEMPTS} conflicts in a row. */
    public <T> T retry(Supplier<T> service) {
        return LockWait.around(() -> repeatConflicts(service), false);
    }

    private static <T> T repeatConflicts(Supplier<T> service) {
        for (int attempt = 1; ; attempt++) {
            try {
                return service.get();
            } catch (RuntimeException e) {
                if (attempt == MAX_ATTEMPTS || DatabaseFailure.of(e) != DatabaseFailure.CONTENTION) {
                    throw e;
                }
            }
        }
    }
}
