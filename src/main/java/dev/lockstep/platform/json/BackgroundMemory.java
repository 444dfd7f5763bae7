package dev.lockstep.platform.json;

import jakarta.ejb.ApplicationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The memory of one read that the node makes for its own work: a job's batch, or a page that a filter judges. Such a read may have to wait,
 * but is never refused. It first gets its turn in a {@link Share}, and then takes its memory from that of the calls.
 *
 * <p>One thread uses an instance, and must not open a second one meanwhile.
 */
@NullMarked
public final class BackgroundMemory implements ReadMemory, AutoCloseable {
    /** So many bytes need no reservation, and no second query. Each of these reads has a connection, so the pool limits their number. */
    static final long UNCOUNTED = 1024 * 1024;
    static final Share JOBS = new Share(CallMemory.SHARED, 5_000);
    /** Apart from the jobs, because a filter's transaction may hold a lock that a job waits for. */
    static final Share FILTERS = new Share(CallMemory.SHARED, CallMemory.WAIT_MILLIS_FOR_MESSAGES);

    /** What all reads of one kind hold together: half of the calls' memory, or one read of any size. They get it in the order of asking. */
    static final class Share {
        private final CallMemory calls;
        private final long patienceMillis;
        private final int all;
        private final Semaphore turns;

        /** @param patienceMillis how long a read waits for calls and handlers. A slow client or a hung handler may never release memory */
        Share(CallMemory calls, long patienceMillis) {
            this.calls = calls;
            this.patienceMillis = patienceMillis;
            this.all = calls.all / 2;
            this.turns = new Semaphore(all, true);
        }

        int waiting() {
            return turns.getQueueLength();
        }

        private boolean tryTake(int units) {
            if (!isFree(Math.min(units, all))) {
                return false;
            }
            boolean isTaken = calls.take(units, 0);
            if (!isTaken) {
                turns.release(Math.min(units, all));
            }
            return isTaken;
        }

        /** Only with a timeout does a semaphore respect those that wait. */
        private boolean isFree(int units) {
            try {
                return turns.tryAcquire(units, 0, TimeUnit.MILLISECONDS);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return false;
            }
        }

        private void await(int units) {
            turns.acquireUninterruptibly(Math.min(units, all));
            calls.takeOrOwe(units, patienceMillis);
        }

        private void give(int units) {
            calls.give(units);
            turns.release(Math.min(units, all));
        }
    }

    /** Rolls a job's transaction back, so that it waits for memory without locks and without a connection. */
    @ApplicationException(rollback = true)
    public static final class Shortage extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final long bytes;

        private Shortage(long bytes) {
            super("no memory for " + bytes + " bytes at the moment", null, false, false);
            this.bytes = bytes;
        }
    }

    private final Share share;
    private final boolean waitsInTransaction;
    private long reserved;

    BackgroundMemory(Share share, boolean waitsInTransaction) {
        this.share = share;
        this.waitsInTransaction = waitsInTransaction;
    }

    /** For a query that judges payloads and keeps none. Close it right after the query: it must not be held during a wait for a lock. */
    public static BackgroundMemory ofFilter() {
        return new BackgroundMemory(FILTERS, true);
    }

    /** For a job that keeps payloads after the transaction that reads them. That one must run inside {@link #repeating}. */
    public static BackgroundMemory ofJob() {
        return new BackgroundMemory(JOBS, false);
    }

    /** Runs a job's transaction, {@link #repeating} it if need be, and releases the memory. Its result must hold no payload. */
    public static <T> T forJob(Function<ReadMemory, T> transaction) {
        try (BackgroundMemory memory = ofJob()) {
            return memory.repeating(() -> transaction.apply(memory));
        }
    }

    /** Runs a transaction. If that finds no memory, this waits for it and runs the transaction again. */
    public <T> T repeating(Supplier<T> transaction) {
        while (true) {
            try {
                return transaction.get();
            } catch (Shortage shortage) {
                await(shortage.bytes);
            }
        }
    }

    @Override
    public long covered() {
        return reserved + UNCOUNTED;
    }

    @Override
    public void cover(long bytes) {
        if (bytes <= covered()) {
            return;
        }
        // nothing has been read yet, and two reads that wait for more while they hold some would deadlock
        release();
        if (share.tryTake(unitsFor(bytes))) {
            reserved = bytes;
        } else if (waitsInTransaction) {
            await(bytes);
        } else {
            throw new Shortage(bytes);
        }
    }

    private void await(long bytes) {
        share.await(unitsFor(bytes));
        reserved = bytes;
    }

    /** Stored text may be wide or encrypted, and so needs twice as much as a body. The largest read still leaves some to calls. */
    private int unitsFor(long bytes) {
        return Math.min(share.calls.unitsFor(2 * bytes), 3 * share.calls.all / 4);
    }

    /** Gives the memory back. The instance can then cover another read. */
    public void release() {
        if (reserved > 0) {
            share.give(unitsFor(reserved));
            reserved = 0;
        }
    }

    @Override
    public void close() {
        release();
    }
}
