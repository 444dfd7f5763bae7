package dev.lockstep.platform.contention;

import dev.lockstep.platform.contention.Place.Stage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The permits to wait in the database, and the calls that wait for one or for their turn in the {@link Lines}. Of the calls that need a
 * row, one at most has a permit. The oldest call that follows no other gets the next one. Its lock may be free long before that, so a few
 * such calls at a time also try again without a permit.
 */
@NullMarked
final class LockWaitQueue {
    /** Longer than the waits at a row that is merely busy. The permits, or a line, are stalled if they have not moved for so long. */
    static final Duration USUAL_TIMEOUT = Duration.ofMillis(250);
    static final Duration STALLED_TIMEOUT = Duration.ofMillis(10);
    /** Longer than a slow commit. */
    private static final long STUCK_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long FIRST_PAUSE_NANOS = Duration.ofMillis(20).toNanos();
    private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(2).toNanos();

    /**
     * The most that waiting may take.
     *
     * @param threads of requests that cannot give their thread back
     * @param bytes of the bodies of those that can
     */
    record Limits(int permits, int calls, int threads, long bytes, Duration time) {
    }

    private final Limits limits;
    private final LongSupplier clock;
    private final Executor nextTick;
    private final Lines lines = new Lines();
    private final AppendOrder order = new AppendOrder(lines, USUAL_TIMEOUT);
    private final NavigableSet<Place> queued = new TreeSet<>(Lines.BY_ARRIVAL);
    private final Set<Place> retrying = new HashSet<>();
    /** Calls are woken outside the monitor. */
    private final List<Runnable> wakeUps = new ArrayList<>();
    private long arrivals;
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

    /** Puts a call at the end of its lines. It must {@link #leave}. */
    synchronized Place enter(Footprint footprint) {
        Place place = new Place(++arrivals, now(), footprint);
        lines.add(place);
        return place;
    }

    /** The same for a call that joins a batch at once, or else gives up. No later call passes it in a batch. */
    synchronized Optional<Place> enterUnlessBehind(Footprint footprint) {
        Place place = enter(footprint);
        if (lines.ahead(place).isPresent() || order.hasOlder(place)) {
            lines.remove(place, false, now());
            return Optional.empty();
        }
        place.stage = Stage.BATCHED;
        return Optional.of(place);
    }

    /**
     * Whether the call follows no other. Behind calls that are running it waits briefly in its thread, which costs less than to be queued.
     * Behind a queued call it does not, because that one may need the thread.
     */
    boolean awaitTurnBriefly(Place place) {
        CompletableFuture<Boolean> timeout = null;
        try {
            while (true) {
                Optional<Place> ahead;
                synchronized (this) {
                    ahead = lines.ahead(place);
                    if (ahead.isEmpty() || lines.hasDelayed(place) || timeout != null && timeout.isDone()) {
                        return ahead.isEmpty();
                    }
                }
                if (timeout == null) {
                    timeout = new CompletableFuture<Boolean>().completeOnTimeout(true, USUAL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                }
                CompletableFuture.anyOf(ahead.get().left, timeout).join();
            }
        } finally {
            if (timeout != null) {
                timeout.complete(false);
            }
        }
    }

    /**
     * Whether the call may go on in the {@link AppendOrder}; if not, it must be queued. A call waits for a slow commit in its own thread,
     * so that the limits of this queue do not reject a burst. A call that waits for a locked row is queued.
     *
     * @param batches names the queue of batches that it is about to join; null for a transaction of its own
     */
    boolean awaitOlder(Place place, @Nullable Object batches) {
        while (!place.footprint.partitions().isEmpty()) {
            List<CompletableFuture<Boolean>> moved = new ArrayList<>(1);
            change(() -> {
                place.keepsOrder = true;
                place.batches = batches;
                follow(place).ifPresent(moved::add);
            });
            if (moved.isEmpty()) {
                break;
            }
            moved.getFirst().copy().completeOnTimeout(false, USUAL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
        }
        return place.footprint.partitions().isEmpty() || place.stage != Stage.QUEUED;
    }

    /** Moves the call to its next stage. Returns the future that its thread must wait for, if any. */
    private Optional<CompletableFuture<Boolean>> follow(Place place) {
        place.hadOlder = order.hasOlder(place);
        place.wasBehindSlowBatch = place.wasBehindSlowBatch || (place.hadOlder && order.isBehindSlowBatch(place, now()));
        Optional<Place> ahead = order.ahead(place);
        if (ahead.filter(this::isStuck).isPresent()) {
            move(place, Stage.QUEUED);
            return Optional.empty();
        }
        ahead = ahead.or(() -> order.runningAhead(place, now()));
        move(place, ahead.isEmpty() && place.batches == null ? Stage.ALONE : Stage.FOLLOWING);
        return ahead.map(Place::nextMove);
    }

    /** Notes that the call has joined its queue of batches, so that later calls can join behind it. */
    void noteBatched(Place place) {
        change(() -> {
            move(place, Stage.BATCHED);
            if (!queued.isEmpty() && lines.hasDelayed(place)) {
                advance();
            }
        });
    }

    private boolean isStuck(Place place) {
        return AppendOrder.waitsForLock(place, now() - (lines.isHeld(place) ? USUAL_TIMEOUT.toNanos() : STUCK_NANOS));
    }

    private void move(Place place, Stage stage) {
        if (place.stage != stage) {
            place.stage = stage;
            place.stageSince = now();
            wakeFollowers(place);
        }
    }

    private void wakeFollowers(Place place) {
        CompletableFuture<Boolean> moved = place.moved;
        if (moved != null) {
            place.moved = null;
            wakeUps.add(() -> moved.complete(true));
        }
    }

    synchronized boolean mayCommitAfter(Place place, List<Place> before) {
        return order.mayCommitAfter(place, before, now());
    }

    private boolean follows(Place place) {
        return lines.ahead(place).isPresent() || (place.keepsOrder && order.ahead(place).isPresent());
    }

    /** Whether the call has a permit now. It passes no waiting call, because a permit is free only while none of them may have it. */
    synchronized boolean tryAcquire(Place place) {
        if (!place.hasPermit && mayHavePermit(place)) {
            movedAt = now();
            grant(place);
        }
        return place.hasPermit;
    }

    /** Returns the call's permit, if it has one. */
    void release(Place place, boolean gotLocks) {
        change(() -> {
            if (takeBack(place, gotLocks) || lines.hasDelayed(place)) {
                advance();
            }
        });
    }

    /** How long a transaction without a permit waits for a lock. */
    synchronized Duration shortTimeout(Place place) {
        boolean isStalled = freePermits == 0 && isStalled() || lines.isStillSince(place, now() - USUAL_TIMEOUT.toNanos());
        return isStalled ? STALLED_TIMEOUT : USUAL_TIMEOUT;
    }

    /** Says that an attempt of the call has run into its short timeout. */
    synchronized void noteLock(Place place) {
        lines.noteLock(place);
    }

    /** Queues a call. Beyond a limit the oldest is refused, so that one held row cannot shut out the calls that want others. */
    CompletableFuture<WakeReason> await(Place place, boolean holdsThread, long bodyBytes) {
        CompletableFuture<WakeReason> wakeReason = new CompletableFuture<>();
        change(() -> {
            retrying.remove(place);
            place.wakeReason = wakeReason;
            place.queuedAt = now();
            place.holdsThread = holdsThread;
            place.bytes = bodyBytes;
            place.isFollowing = !place.hasMetLock || follows(place);
            move(place, Stage.QUEUED);
            lines.noteQueued(place);
            lines.holdUpIfStuck(place, now() - STUCK_NANOS);
            queued.add(place);
            threads += holdsThread ? 1 : 0;
            bytes += bodyBytes;
            if (isClosed) {
                wake(place, WakeReason.EXPIRED);
            } else {
                advance(place);
            }
            refuseExcess();
            keepTicking();
        });
        return wakeReason;
    }

    /** Gives up a place, and its permit if it has one. May be repeated. */
    void leave(Place place, boolean gotLocks) {
        change(() -> {
            if (place.hasLeft) {
                return;
            }
            place.hasLeft = true;
            wakeFollowers(place);
            dequeue(place);
            retrying.remove(place);
            boolean concernsOthers = takeBack(place, gotLocks) || !queued.isEmpty() && lines.hasDelayed(place);
            lines.remove(place, gotLocks, now());
            if (concernsOthers) {
                advance();
            }
        });
        place.left.complete(null);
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

    private boolean mayHavePermit(Place place) {
        return freePermits > 0 && !lines.hasPermit(place);
    }

    private void grant(Place place) {
        retrying.remove(place);
        freePermits--;
        lines.setPermit(place, true);
    }

    /** Returns whether that was the only permit to be had. */
    private boolean takeBack(Place place, boolean gotLocks) {
        if (!place.hasPermit) {
            return false;
        }
        if (gotLocks) {
            movedAt = now();
        }
        lines.setPermit(place, false);
        return ++freePermits == 1;
    }

    private void advance() {
        for (Place place = queued.isEmpty() ? null : queued.first(); place != null; place = queued.higher(place)) {
            advance(place);
        }
    }

    /** Wakes a queued call if it can have a permit, or if its turn has just come. */
    private void advance(Place place) {
        boolean wasFollowing = place.isFollowing;
        place.isFollowing = wasFollowing && follows(place);
        if (place.isFollowing) {
            return;
        }
        if (place.hasMetLock && mayHavePermit(place)) {
            grant(place);
            wake(place, WakeReason.PERMIT);
        } else if (wasFollowing) {
            wake(place, WakeReason.RETRY);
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
        long now = now();
        while (!queued.isEmpty() && now - queued.first().since >= limits.time().toNanos()) {
            wake(queued.first(), WakeReason.EXPIRED);
        }
        queued.forEach(place -> lines.holdUpIfStuck(place, now - STUCK_NANOS));
        List<Place> due = queued.stream().filter(this::isDue).sorted(Comparator.comparingInt(place -> place.waits))
            .limit(Math.max(1, limits.permits() / 2) - retrying.size()).toList();
        retrying.addAll(due);
        due.forEach(place -> wake(place, WakeReason.RETRY));
    }

    /** While all permits are taken and come back in turn, there will soon be one for the call. */
    private boolean isDue(Place place) {
        long pause = freePermits == 0 && !isStalled() ? MAX_PAUSE_NANOS : Math.max(FIRST_PAUSE_NANOS, place.queuedAt - place.since);
        return !place.isFollowing && now() - place.queuedAt >= Math.min(pause, MAX_PAUSE_NANOS);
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
