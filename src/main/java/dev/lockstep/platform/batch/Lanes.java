package dev.lockstep.platform.batch;

import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.metrics.ConnectionPool;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How many batches of one sort may run at once. Each sort always has one lane. It borrows further ones from a stock that the whole node
 * shares, so lanes leave most of the connection pool to other work.
 */
@NullMarked
@ServerWide
@ApplicationScoped
public class Lanes {
    /** The other one receives the calls and answers them. */
    private static final int PROCESSORS_OF_A_LANE = 2;
    private static final int CONNECTIONS_FOR_A_FURTHER_LANE = 3;

    private final int most;
    private final Semaphore stock;
    /** Null outside a server. */
    @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
    private @Nullable TransactionSynchronizationRegistry transactions;

    /** A single lane. */
    public Lanes() {
        this(1, 0, 0);
    }

    @Inject
    Lanes(Settings settings, ConnectionPool pool) {
        this((int) settings.number(Setting.LANES), Runtime.getRuntime().availableProcessors(),
            pool.use().map(ConnectionPool.Use::max).orElseGet(() -> (int) settings.number(Setting.POOL_MAX)));
    }

    /** @param wanted 0 to follow the processors */
    public Lanes(int wanted, int processors, int connections) {
        int further = connections / CONNECTIONS_FOR_A_FURTHER_LANE;
        most = Math.min(wanted > 0 ? wanted : Math.max(1, processors / PROCESSORS_OF_A_LANE), 1 + further);
        stock = new Semaphore(further);
    }

    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        // creates the bean in Lockstep's naming context; an application starts a handler in its own
    }

    /** Whether the current thread has a transaction, and so must not use a lane. */
    boolean isInTransaction() {
        return transactions != null && transactions.getTransactionStatus() != Status.STATUS_NO_TRANSACTION;
    }

    /** The most lanes of one sort, with its first. */
    public int most() {
        return most;
    }

    /** How many further lanes could be borrowed at this moment. */
    public int free() {
        return stock.availablePermits();
    }

    /** Takes a further lane if one is free. It never waits. */
    public boolean borrow() {
        return stock.tryAcquire();
    }

    public void giveBack() {
        stock.release();
    }
}
