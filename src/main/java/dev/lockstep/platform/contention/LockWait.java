package dev.lockstep.platform.contention;

import dev.lockstep.platform.database.DatabaseException;
import dev.lockstep.platform.database.DatabaseFailure;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How the call of this thread waits for locks. Jobs, handlers and the transactions of applications have no such state, and wait in the
 * database.
 */
@NullMarked
public final class LockWait {
    /** The {@code lock_timeout} of the pool's connections. */
    static final Duration SESSION_TIMEOUT = Duration.ofSeconds(25);

    private static final ThreadLocal<@Nullable LockWait> CURRENT = new ThreadLocal<>();

    /** What a call does after it has run into a short timeout. */
    enum Mode { POSTPONE, BLOCK_REQUEST, BLOCK_CALLER, FAIL }

    private final LockWaitQueue queue;
    private final boolean isGet;
    private Mode mode;
    /** What the transactions outside of {@link #inLine} lock. */
    private Supplier<Footprint> otherRows;
    private byte @Nullable [] body;
    private @Nullable Place place;
    /** Whether {@link #inLine} has taken the place. Then the end of a transaction does not give it up. */
    private boolean isPlaceOfWrite;
    private boolean isInLine;
    private WakeReason wakeReason = WakeReason.RETRY;
    private boolean isPostponed;
    private boolean hasCommitted;

    private boolean isAttempting;
    private boolean isShort;
    private @Nullable Duration timeout;

    LockWait(LockWaitQueue queue, Mode mode, boolean isGet, Footprint footprint) {
        this.queue = queue;
        this.mode = mode;
        this.isGet = isGet;
        this.otherRows = () -> footprint;
    }

    public static @Nullable LockWait current() {
        return CURRENT.get();
    }

    /**
     * Runs a transaction, and runs it again if it has given up a lock early.
     *
     * @param isRepeatable whether it does no harm to run it again after its commit
     * @throws PostponedException if the whole request has to run again
     */
    public static <T> T around(Supplier<T> transaction, boolean isRepeatable) {
        LockWait call = CURRENT.get();
        return call == null || call.isAttempting ? transaction.get() : call.run(transaction, isRepeatable);
    }

    /**
     * Runs the transactions of a write, or its batch, when its turn has come in the {@link Lines} of its rows. Must not be called inside a
     * transaction.
     *
     * @throws PostponedException if the whole request has to run again
     */
    public static <T> T inLine(Footprint footprint, Supplier<T> write) {
        LockWait call = CURRENT.get();
        return call == null || call.isInLine ? write.get() : call.runInLine(footprint, write);
    }

    /**
     * Waits until the write of this thread may join a queue of batches.
     *
     * @param batches identifies the queue, which stores its calls in the order in which they join
     * @throws PostponedException if the whole request has to run again
     */
    public static BatchTurn awaitBatchTurn(Object batches) {
        LockWait call = CURRENT.get();
        return call == null || !call.isInLine || call.place == null || call.place.footprint.partitions().isEmpty() ? BatchTurn.ANY
            : new BatchTurn(call.queue, call.takeTurnInOrder(batches));
    }

    /** Takes a turn for one of several writes of a request that is about to join a batch. Empty if it would have to wait for that. */
    public static Optional<WriteTurn> enterUnlessBehind(Footprint footprint) {
        LockWait call = CURRENT.get();
        return call == null ? Optional.of(WriteTurn.ANY)
            : call.queue.enterUnlessBehind(footprint).map(place -> new WriteTurn(call.queue, place));
    }

    /** Says that the request has made its change. What it writes from now on waits in no line. */
    public static void endChange() {
        LockWait call = CURRENT.get();
        if (call != null) {
            call.otherRows = () -> Footprint.UNKNOWN;
            call.leave(false);
        }
    }

    /** The {@code lock_timeout} for the current transaction; null for that of the session. */
    public static @Nullable Duration timeout() {
        LockWait call = CURRENT.get();
        return call == null ? null : call.timeout;
    }

    /** Whether the current transaction has no permit, and so must not wait for long. */
    public static boolean isShort() {
        LockWait call = CURRENT.get();
        return call != null && call.isAttempting && call.isShort;
    }

    /** Whether the call has waited in the queue, so that a request may be running once more. */
    public static boolean isRetry() {
        LockWait call = CURRENT.get();
        return call != null && call.place != null && call.place.waits > 0;
    }

    /** Whether the call has met a held lock. A batch would meet it again. */
    public static boolean hasMetLock() {
        LockWait call = CURRENT.get();
        return call != null && call.place != null && call.place.hasMetLock;
    }

    /** The time since the call has taken its place; zero if it has not waited in the queue. */
    public static Duration waited() {
        LockWait call = CURRENT.get();
        return call == null || call.place == null || call.place.waits == 0 ? Duration.ZERO
            : Duration.ofNanos(call.queue.now() - call.place.since);
    }

    /** A GET locks no entities. */
    public static boolean mayLockEntities() {
        LockWait call = CURRENT.get();
        return call != null && !call.isGet;
    }

    /** Whether the call has committed a transaction that may have changed something. */
    public static boolean hasCommitted() {
        LockWait call = CURRENT.get();
        return call != null && call.hasCommitted;
    }

    /** Says that a statement has run into a timeout of its own, and not into that of the call. The failure is then final. */
    public static void exceededOwnTimeout() {
        LockWait call = CURRENT.get();
        if (call != null) {
            call.isShort = false;
        }
    }

    /** Says that the request must not run again. From now on it waits in its thread. */
    public static void keepThread() {
        LockWait call = CURRENT.get();
        if (call != null && call.mode == Mode.POSTPONE && !call.isPostponed) {
            call.mode = Mode.BLOCK_REQUEST;
        }
    }

    /** Says that a {@link PostponedException} has ended the route. */
    public static void postpone() {
        Objects.requireNonNull(CURRENT.get()).isPostponed = true;
    }

    public boolean isPostponed() {
        return isPostponed;
    }

    /** The body of the request, once it was read. */
    public byte @Nullable [] body() {
        return body;
    }

    public void keep(byte[] read) {
        body = read;
    }

    /** Makes this the call of the thread. */
    public void attach() {
        isPostponed = false;
        CURRENT.set(this);
    }

    /** Takes the call from the thread. It must then {@link #end}, or {@link #awaitTurn}. */
    public static @Nullable LockWait detach() {
        LockWait call = CURRENT.get();
        CURRENT.remove();
        return call;
    }

    /** Queues a postponed request. Completes when it is to run again. */
    public CompletableFuture<Void> awaitTurn() {
        return queue.await(Objects.requireNonNull(place), false, body == null ? 0 : body.length).thenAccept(given -> wakeReason = given);
    }

    /** Gives back what the call holds. May be repeated. */
    public void end() {
        leave(false);
    }

    void beginChange(Supplier<Footprint> rows) {
        otherRows = rows;
    }

    <T> T during(Supplier<T> call) {
        keepThread();
        LockWait outer = CURRENT.get();
        attach();
        try {
            return call.get();
        } finally {
            CURRENT.set(outer);
            end();
        }
    }

    private <T> T runInLine(Footprint footprint, Supplier<T> write) {
        if (place != null && !place.footprint.equals(footprint)) {
            leave(true);
        }
        isInLine = true;
        isPlaceOfWrite = true;
        try {
            return holdingPlace(false, () -> {
                takeTurn(() -> footprint);
                return write.get();
            });
        } finally {
            isInLine = false;
        }
    }

    private <T> T run(Supplier<T> transaction, boolean isRepeatable) {
        // a request that runs again needs its place for the transaction that it was postponed at
        boolean keepsPlace = isPlaceOfWrite || isRepeatable && (place != null || otherRows.get().isExact());
        boolean postpones = false;
        try {
            T result = holdingPlace(keepsPlace, () -> repeat(transaction));
            hasCommitted |= !isRepeatable;
            return result;
        } catch (PostponedException e) {
            postpones = true;
            throw e;
        } finally {
            if (!postpones && !isRepeatable) {
                keepThread();
            }
        }
    }

    /** Gives up the place afterwards, unless the call keeps it or is postponed. */
    private <T> T holdingPlace(boolean keepsPlace, Supplier<T> work) {
        boolean gotLocks = false;
        boolean postpones = false;
        try {
            T result = work.get();
            gotLocks = true;
            return result;
        } catch (RuntimeException e) {
            postpones = e instanceof PostponedException;
            gotLocks = !isTimeout(e) && wakeReason != WakeReason.REFUSED;
            throw e;
        } finally {
            if (!postpones && !keepsPlace) {
                leave(gotLocks);
            }
        }
    }

    /** Takes a place unless the call has one, and returns it once the call may go on. */
    private Place takeTurn(Supplier<Footprint> footprint) {
        Place own = place;
        if (own == null) {
            own = queue.enter(footprint.get());
            place = own;
            if (!queue.awaitTurnBriefly(own)) {
                waitInQueue(own);
            }
        }
        return switch (wakeReason) {
            case PERMIT, RETRY -> own;
            case EXPIRED -> throw expiry();
            case REFUSED -> throw DatabaseException.tooManyWaits();
        };
    }

    /** Takes the call's turn, and also waits for older calls that append to its partitions. */
    private Place takeTurnInOrder(@Nullable Object batches) {
        Place own = takeTurn(otherRows);
        while (!queue.awaitOlder(own, batches)) {
            waitInQueue(own);
            own = takeTurn(otherRows);
        }
        return own;
    }

    private void waitInQueue(Place own) {
        if (mode == Mode.POSTPONE) {
            throw new PostponedException();
        }
        wakeReason = queue.await(own, mode == Mode.BLOCK_REQUEST, 0).join();
    }

    private <T> T repeat(Supplier<T> transaction) {
        while (true) {
            Place own = takeTurnInOrder(null);
            try {
                return attempt(own, transaction);
            } catch (RuntimeException e) {
                if (!DatabaseFailure.isLockTimeout(e)) {
                    throw e;
                }
                if (waited().compareTo(queue.maxWait()) >= 0) {
                    throw expiry();
                }
                if (!isShort || mode == Mode.FAIL) {
                    throw e;
                }
            }
            queue.noteLock(own);
            waitInQueue(own);
        }
    }

    /** A permit that the call has waited for stays with its place. */
    private <T> T attempt(Place own, Supplier<T> transaction) {
        boolean hasAcquired = wakeReason != WakeReason.PERMIT && queue.tryAcquire(own);
        boolean gotLocks = true;
        try {
            isAttempting = true;
            isShort = wakeReason != WakeReason.PERMIT && !hasAcquired;
            timeout = isShort ? queue.shortTimeout(own) : timeLeft();
            return transaction.get();
        } catch (RuntimeException e) {
            gotLocks = !isTimeout(e);
            throw e;
        } finally {
            isAttempting = false;
            timeout = null;
            if (hasAcquired) {
                queue.release(own, gotLocks);
            }
        }
    }

    /** In whole seconds, because each value makes another statement to prepare. */
    private @Nullable Duration timeLeft() {
        long seconds = waited().toSeconds();
        return seconds == 0 ? null : Duration.ofMillis(Math.max(1, queue.maxWait().minusSeconds(seconds).toMillis()));
    }

    /** What the database would have reported, had the call waited there. */
    private DatabaseException expiry() {
        return queue.maxWait().compareTo(SESSION_TIMEOUT) < 0 ? DatabaseException.statementTimeout() : DatabaseException.lockTimeout();
    }

    private static boolean isTimeout(RuntimeException thrown) {
        DatabaseFailure failure = DatabaseFailure.of(thrown);
        return failure == DatabaseFailure.LOCKED || failure == DatabaseFailure.DEADLINE;
    }

    private void leave(boolean gotLocks) {
        Place own = place;
        isPlaceOfWrite = false;
        if (own != null) {
            place = null;
            wakeReason = WakeReason.RETRY;
            queue.leave(own, gotLocks);
        }
    }
}
