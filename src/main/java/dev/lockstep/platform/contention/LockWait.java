package dev.lockstep.platform.contention;

import dev.lockstep.platform.contention.LockWaitQueue.Place;
import dev.lockstep.platform.contention.LockWaitQueue.WakeReason;
import dev.lockstep.platform.database.DatabaseException;
import dev.lockstep.platform.database.DatabaseFailure;
import java.time.Duration;
import java.util.Objects;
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
    private byte @Nullable [] body;
    private @Nullable Place place;
    private WakeReason wakeReason = WakeReason.RETRY;
    private boolean isPostponed;
    private boolean hasCommitted;

    private boolean isAttempting;
    private boolean isShort;
    private @Nullable Duration timeout;

    LockWait(LockWaitQueue queue, Mode mode, boolean isGet) {
        this.queue = queue;
        this.mode = mode;
        this.isGet = isGet;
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

    /** Whether the call has met a held lock. A batch would meet it again. */
    public static boolean isRetry() {
        return !waited().isZero();
    }

    /** The time since the first attempt that met a held lock; zero if none has. */
    public static Duration waited() {
        LockWait call = CURRENT.get();
        return call == null || call.place == null ? Duration.ZERO : call.place.waited();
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

    /** Says that a statement has run into a timeout of its own. If that is the longer one, the failure is final. */
    public static void exceeded(Duration own) {
        LockWait call = CURRENT.get();
        if (call != null && call.timeout != null && own.compareTo(call.timeout) > 0) {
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

    private <T> T run(Supplier<T> transaction, boolean isRepeatable) {
        // a request that runs again needs its place for the transaction that it was postponed at
        boolean keepsPlace = isRepeatable && place != null;
        boolean gotLocks = false;
        boolean postpones = false;
        try {
            T result = repeat(transaction);
            gotLocks = true;
            hasCommitted |= !isRepeatable;
            return result;
        } catch (RuntimeException e) {
            postpones = e instanceof PostponedException;
            gotLocks = !isTimeout(e);
            throw e;
        } finally {
            if (!postpones && !keepsPlace) {
                leave(gotLocks);
            }
            if (!postpones && !isRepeatable) {
                keepThread();
            }
        }
    }

    private <T> T repeat(Supplier<T> transaction) {
        while (wakeReason == WakeReason.RETRY || wakeReason == WakeReason.PERMIT) {
            long start = queue.now();
            try {
                return attempt(transaction);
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
            Place own = place == null ? queue.placeFrom(start) : place;
            place = own;
            if (mode == Mode.POSTPONE) {
                throw new PostponedException();
            }
            wakeReason = queue.await(own, mode == Mode.BLOCK_REQUEST, 0).join();
        }
        throw wakeReason == WakeReason.EXPIRED ? expiry() : DatabaseException.tooManyWaits();
    }

    private <T> T attempt(Supplier<T> transaction) {
        boolean hasAcquired = wakeReason != WakeReason.PERMIT && queue.tryAcquire();
        boolean gotLocks = true;
        try {
            isAttempting = true;
            isShort = wakeReason != WakeReason.PERMIT && !hasAcquired;
            timeout = isShort ? queue.shortTimeout() : timeLeft();
            return transaction.get();
        } catch (RuntimeException e) {
            gotLocks = !isTimeout(e);
            throw e;
        } finally {
            isAttempting = false;
            timeout = null;
            if (hasAcquired) {
                queue.release(gotLocks);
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
        if (own != null) {
            place = null;
            wakeReason = WakeReason.RETRY;
            queue.leave(own, gotLocks);
        }
    }
}
