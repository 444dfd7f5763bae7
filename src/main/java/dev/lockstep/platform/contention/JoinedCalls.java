package dev.lockstep.platform.contention;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Limits how many calls wait in the database for one row inside the transactions of applications. Such a call cannot be repeated, and its
 * transaction may have a connection that it cannot give back.
 *
 * <p>Beyond the limit, a call that needs the same rows as running ones waits here. If those are stuck and the pool runs short, it gets a
 * short {@code lock_timeout} instead. So only the database makes a call fail, and only for a lock that is in fact held.
 */
@NullMarked
final class JoinedCalls {
    /** Calls whose rows have not changed hands for so long are stuck. It is less than others wait for a connection. */
    static final Duration PATIENCE = Duration.ofSeconds(2);

    private final int limit;
    private final Duration maxWait;
    private final IntPredicate poolHasRoom;
    private final LongSupplier clock;
    /** Oldest first. */
    private final Set<Call> running = new LinkedHashSet<>();
    private final Map<Object, Integer> runningByRow = new HashMap<>();
    private final Set<Call> waiting = new LinkedHashSet<>();

    private static final class Call {
        final Set<Object> rows;
        final CompletableFuture<Boolean> admitted = new CompletableFuture<>();
        /** When it started, or another call got one of its rows. */
        long movedAt;

        Call(Set<Object> rows) {
            this.rows = rows;
        }
    }

    /** @param poolHasRoom is told how many calls run or wait */
    JoinedCalls(int limit, Duration maxWait, IntPredicate poolHasRoom, LongSupplier clock) {
        this.limit = limit;
        this.maxWait = maxWait;
        this.poolHasRoom = poolHasRoom;
        this.clock = clock;
    }

    synchronized int waiting() {
        return waiting.size();
    }

    /**
     * @param mayHoldRows whether the transaction may hold the very row that the others wait for. Then it must not wait for them
     * @param work is given the {@code lock_timeout} that it has to set, if any
     */
    <T> T run(Set<Object> rows, boolean mayHoldRows, Function<Optional<Duration>, T> work) {
        Call call = new Call(rows);
        try {
            T result = work.apply(mayHoldRows ? enterAtOnce(call) : enterInTurn(call));
            noteProgress(call);
            return result;
        } finally {
            leave(call);
        }
    }

    /** A call beyond the limit does not count, because it may be a further step of the transaction that holds the row. */
    private synchronized void noteProgress(Call served) {
        if (running.contains(served)) {
            long now = clock.getAsLong();
            running.stream().filter(other -> !Collections.disjoint(other.rows, served.rows)).forEach(other -> other.movedAt = now);
        }
    }

    private synchronized Optional<Duration> enterAtOnce(Call call) {
        Optional<Duration> timeout = ageOfRivals(call).filter(_ -> !poolHasRoom.test(running.size() + waiting.size() + 1))
            .map(age -> age.compareTo(PATIENCE) < 0 ? PATIENCE : LockWaitQueue.USUAL_TIMEOUT);
        if (timeout.isEmpty()) {
            start(call);
        }
        return timeout;
    }

    private Optional<Duration> enterInTurn(Call call) {
        long start = clock.getAsLong();
        while (true) {
            boolean isStuck;
            int calls;
            synchronized (this) {
                Optional<Duration> age = running.contains(call) ? Optional.empty() : ageOfRivals(call);
                if (age.isEmpty()) {
                    start(call);
                    return Optional.empty();
                }
                waiting.add(call);
                isStuck = age.get().compareTo(PATIENCE) >= 0;
                calls = running.size() + waiting.size();
            }
            if ((isStuck && !poolHasRoom.test(calls) || clock.getAsLong() - start >= maxWait.toNanos()) && stopWaiting(call)) {
                return Optional.of(LockWaitQueue.STALLED_TIMEOUT);
            }
            call.admitted.copy().completeOnTimeout(false, LockWaitQueue.USUAL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
        }
    }

    /** False if the call was admitted meanwhile. */
    private synchronized boolean stopWaiting(Call call) {
        return waiting.remove(call);
    }

    /** How long the oldest running call whose contended rows this one needs has stood still. Empty without one, or below the limit. */
    private Optional<Duration> ageOfRivals(Call call) {
        if (running.size() < limit) {
            return Optional.empty();
        }
        return running.stream().filter(other -> {
            List<Object> contended = other.rows.stream().filter(row -> runningByRow.getOrDefault(row, 0) > 1).toList();
            return !contended.isEmpty() && call.rows.containsAll(contended);
        }).findFirst().map(rival -> Duration.ofNanos(clock.getAsLong() - rival.movedAt));
    }

    private void start(Call call) {
        waiting.remove(call);
        if (running.add(call)) {
            call.movedAt = clock.getAsLong();
            call.rows.forEach(row -> runningByRow.merge(row, 1, Integer::sum));
        }
    }

    private void leave(Call call) {
        List<Call> admitted = new ArrayList<>();
        synchronized (this) {
            waiting.remove(call);
            if (running.remove(call)) {
                call.rows.forEach(row -> runningByRow.computeIfPresent(row, (_, calls) -> calls == 1 ? null : calls - 1));
                for (Call next : List.copyOf(waiting)) {
                    if (ageOfRivals(next).isEmpty()) {
                        start(next);
                        admitted.add(next);
                    }
                }
            }
        }
        admitted.forEach(next -> next.admitted.complete(true));
    }
}
