package dev.lockstep.spring.internal.listener;

import dev.lockstep.client.Transactor;
import dev.lockstep.client.internal.SqlStates;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.springframework.transaction.CannotCreateTransactionException;

/**
 * Each listener checks its database when it starts, and goes on with a warning if it gets no connection. That may take the pool's whole
 * timeout, so the listeners that start right after it leave their check out.
 */
@NullMarked
public final class DatabaseChecks {
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private volatile long nextAt = System.nanoTime();

    public Transactor around(Transactor transactions) {
        return work -> {
            if (work.firstMessage().isPresent()) {
                transactions.transact(work);
            } else if (System.nanoTime() - nextAt >= 0) {
                check(transactions, work);
            }
        };
    }

    private void check(Transactor transactions, Transactor.Work check) throws Exception {
        try {
            transactions.transact(check);
        } catch (Exception e) {
            // with an interceptor, the check asks the data source itself
            if (e instanceof CannotCreateTransactionException || e instanceof SQLTransientConnectionException
                    || SqlStates.hasState(e, "08...")) {
                nextAt = System.nanoTime() + PAUSE.toNanos();
            }
            throw e;
        }
    }
}
