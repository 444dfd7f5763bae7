package dev.lockstep.platform.contention;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * The permits to wait in the database, and the calls that wait for one. The oldest call gets the next permit. Its lock may be free long
 * before that, so a few calls at a time also try again without a permit.
 */
@NullMarked
final class LockWaitQueue {
    /** Longer than the waits at a row that is merely busy. The queue is stalled if no permit has come back for so long. */
    static final Duration USUAL_TIMEOUT = Duration.ofMillis(250);
    static final Duration STALLED_TIMEOUT = Duration.ofMillis(10);
    private static final long FIRST_PAUSE_NANOS = Duration.ofMillis(20).toNanos();
    private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(2).toNanos();

    /** Why a call leaves the queue. */
    enum WakeReason { PERMIT, RETRY, EXPIRED, REFUSED }

    /**
     * The most that waiting may take.
     *
     * @param threads of requests that cannot give their thread back
     * @param bytes of the bodies of those that can
     */
    record Limits(int permits, int calls, int threads, long bytes, Duration time) {
    }

    /** A call's place, which it keeps over its attempts. */
    final class Place {
        private final long number = numbers.incrementAndGet();
        private final long since;
        private CompletableFuture<WakeReason> wakeReason = new CompletableFuture<>();
        private long queuedAt;
        private int attempts;
        private boolean holdsThread;
        private long bytes;
        private boolean hasPermit;

        private Place(long since) {
            this.since = since;
        }

        Duration waited() {
            return Duration.ofNanos(now() - since);
        }
    }

    private final Limits limits;
    private final LongSupplier clock;
    private final Executor nextTick;
    private final AtomicLong numbers = new AtomicLong();
    private final NavigableSet<Place> queued =
        new TreeSet<>(Comparator.<Place>comparingLong(place -> place.since).thenComparingLong(place -> place.number));
    private final Set<Place> retrying = new HashSet<>();
    /** Calls are woken outside the monitor. */
    private final List<Runnable> wakeUps = new ArrayList<>();
    private int freePermits;
    private int threads;
    private long bytes;
    private long movedAt;
    private boolean isTicking;
    private boolean isClosed;

    /** The clock counts nanoseconds, and the executor runs a task some milliseconds later. */
    LockWaitQueue(Limits limits, LongSupplier clock, Executor nextTick) {
        this.limits = limits;
        this.clock = clock;
        this.nextTick = nextTick;
        this.freePermits = limits.permits();
    }

    long now() {
        return clock.getAsLong();
    }

    Duration maxWait() {
        return limits.time();
    }

    synchronized int size() {
        return queued.size() + retrying.size();
    }

    /** Passes no waiting call, because a permit is free only while none waits. */
    synchronized boolean tryAcquire() {
        if (freePermits == 0) {
            return false;
        }
        freePermits--;
        movedAt = now();
        return true;
    }

    /** Returns the permit of {@link #tryAcquire}. */
    void release(boolean gotLocks) {
        change(() -> takeBack(gotLocks));
    }

    /** How long a transaction without a permit waits for a lock. */
    synchronized Duration shortTimeout() {
        return isStalled() ? STALLED_TIMEOUT : USUAL_TIMEOUT;
    }

    Place placeFrom(long since) {
        return new Place(since);
    }

    /** Queues a call. Beyond a limit the oldest is refused, so that one held row cannot shut out the calls that want others. */
    CompletableFuture<WakeReason> await(Place place, boolean holdsThread, long bodyBytes) {
        CompletableFuture<WakeReason> wakeReason = new CompletableFuture<>();
        change(() -> {
            retrying.remove(place);
            place.wakeReason = wakeReason;
            place.queuedAt = now();
            place.attempts++;
            place.holdsThread = holdsThread;
            place.bytes = bodyBytes;
            queued.add(place);
            threads += holdsThread ? 1 : 0;
            bytes += bodyBytes;
            if (isClosed) {
                wake(place, WakeReason.EXPIRED);
            }
            grantPermits();
            refuseExcess();
            keepTicking();
        });
        return wakeReason;
    }

    /** Gives up a place, and its permit if it has one. May be repeated. */
    void leave(Place place, boolean gotLocks) {
        change(() -> {
            dequeue(place);
            retrying.remove(place);
            if (place.hasPermit) {
                place.hasPermit = false;
                takeBack(gotLocks);
            }
        });
    }

    /** Ends all waits, and later ones at once. */
    void close() {
        change(() -> {
            isClosed = true;
            List.copyOf(queued).forEach(place -> wake(place, WakeReason.EXPIRED));
        });
    }

    private void change(Runnable step) {
        List<Runnable> due;
        synchronized (this) {
            step.run();
            due = List.copyOf(wakeUps);
            wakeUps.clear();
        }
        due.forEach(Runnable::run);
    }

    private boolean isStalled() {
        return now() - movedAt >= USUAL_TIMEOUT.toNanos();
    }

    private void takeBack(boolean gotLocks) {
        if (gotLocks) {
            movedAt = now();
        }
        freePermits++;
        grantPermits();
    }

    private void grantPermits() {
        while (freePermits > 0 && !queued.isEmpty()) {
            freePermits--;
            queued.first().hasPermit = true;
            wake(queued.first(), WakeReason.PERMIT);
        }
    }

    private void refuseExcess() {
        for (Place place = queued.isEmpty() ? null : queued.first(); place != null; place = queued.higher(place)) {
            if (size() <= limits.calls() && threads <= limits.threads() && bytes <= limits.bytes()) {
                return;
            }
            if (size() > limits.calls() || (threads > limits.threads() && place.holdsThread)
                || (bytes > limits.bytes() && place.bytes > limits.bytes() / limits.calls())) {
                wake(place, WakeReason.REFUSED);
            }
        }
    }

    private void keepTicking() {
        if (!isTicking && !queued.isEmpty()) {
            nextTick.execute(() -> change(this::tick));
            isTicking = true;
        }
    }

    /** Calls with few attempts go first: most locks are held only briefly. */
    private void tick() {
        isTicking = false;
        keepTicking();
        while (!queued.isEmpty() && queued.first().waited().compareTo(limits.time()) >= 0) {
            wake(queued.first(), WakeReason.EXPIRED);
        }
        List<Place> due = queued.stream().filter(this::isDue).sorted(Comparator.comparingInt(place -> place.attempts))
            .limit(Math.max(1, limits.permits() / 2) - retrying.size()).toList();
        retrying.addAll(due);
        due.forEach(place -> wake(place, WakeReason.RETRY));
    }

    /** A queue that moves will soon have a permit for the call. */
    private boolean isDue(Place place) {
        long pause = isStalled() ? Math.max(FIRST_PAUSE_NANOS, place.queuedAt - place.since) : MAX_PAUSE_NANOS;
        return now() - place.queuedAt >= Math.min(pause, MAX_PAUSE_NANOS);
    }

    private void wake(Place place, WakeReason why) {
        dequeue(place);
        CompletableFuture<WakeReason> wakeReason = place.wakeReason;
        wakeUps.add(() -> wakeReason.complete(why));
    }

    private void dequeue(Place place) {
        if (queued.remove(place)) {
            threads -= place.holdsThread ? 1 : 0;
            bytes -= place.bytes;
        }
    }
}
