package dev.lockstep.client;

import dev.lockstep.client.Demand.Sizes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The messages that a consumer has leased, from their pop until they are settled or given back. Threads take them as whole runs. */
@NullMarked
final class PrefetchBuffer {
    private final Lock lock = new ReentrantLock();
    private final Condition hasWork = lock.newCondition();
    private final Condition isLow = lock.newCondition();
    private final int threads;
    private final Demand demand;
    private final Deque<List<Leased>> runs = new ArrayDeque<>();
    /** Each with the number of its messages that are still here. */
    private final Map<Lease, Integer> leases = new HashMap<>();
    /** A message whose lease has ended may be popped again before its failure has counted. It waits for that. */
    private final Set<UUID> inWork = new HashSet<>();
    private int waiting;
    private int busy;
    private boolean isClosed;

    PrefetchBuffer(int threads, Demand demand) {
        this.threads = threads;
        this.demand = demand;
    }

    /** Waits until it is time for a pop. Empty once the buffer is closed. */
    Optional<Sizes> awaitDemand() {
        return locked(() -> {
            while (!isClosed) {
                Optional<Sizes> sizes = wanted();
                if (sizes.isPresent()) {
                    return sizes;
                }
                isLow.awaitUninterruptibly();
            }
            return Optional.empty();
        });
    }

    private Optional<Sizes> wanted() {
        return demand.next(Math.max(0, threads - busy - runs.size()), waiting, System.nanoTime());
    }

    /** Returns false if it refuses the messages, because an old server has not said which of them are in order. */
    boolean add(PoppedBatch popped) {
        List<List<Leased>> added = popped.runs();
        return locked(() -> {
            demand.notePop(popped.prefetch());
            if (popped.prefetch() == null && popped.messages().size() > 1) {
                return false;
            }
            leases.put(popped.lease(), popped.messages().size());
            waiting += popped.messages().size();
            runs.addAll(added);
            added.forEach(run -> hasWork.signal());
            return true;
        });
    }

    /** Waits for a run, and counts the thread as busy until {@link #leave}. Empty once the buffer is closed. */
    List<Leased> take() {
        return locked(() -> {
            while (!isClosed) {
                for (Iterator<List<Leased>> all = runs.iterator(); all.hasNext();) {
                    List<Leased> run = all.next();
                    if (!inWork.contains(run.get(0).id())) {
                        all.remove();
                        busy++;
                        return taken(run);
                    }
                }
                hasWork.awaitUninterruptibly();
            }
            return List.of();
        });
    }

    /** One more message of a work queue for the transaction of a busy thread. One that was delivered before gets its own. */
    @Nullable Leased takeAnother() {
        return locked(() -> {
            List<Leased> run = runs.peek();
            boolean fits = run != null && run.size() == 1 && !run.get(0).lease().isOrdered() && run.get(0).received().attempt() == 1
                && !inWork.contains(run.get(0).id());
            return fits ? taken(runs.remove()).get(0) : null;
        });
    }

    private List<Leased> taken(List<Leased> run) {
        waiting -= run.size();
        run.forEach(one -> inWork.add(one.id()));
        return run;
    }

    /** A thread has settled messages in so many nanoseconds. */
    void settled(List<Leased> messages, long took) {
        change(() -> {
            demand.noteDone(messages.size(), took, System.nanoTime());
            forget(messages);
        });
    }

    /** A thread has no more use for messages that it has taken. */
    void drop(List<Leased> messages) {
        change(() -> forget(messages));
    }

    private void forget(List<Leased> messages) {
        messages.forEach(one -> inWork.remove(one.id()));
        endLeases(messages);
    }

    private void endLeases(List<Leased> messages) {
        messages.forEach(one -> leases.computeIfPresent(one.lease(), (lease, left) -> left == 1 ? null : left - 1));
        wakeFetcher();
    }

    /** A thread is no longer busy. */
    void leave() {
        change(() -> {
            busy--;
            wakeFetcher();
        });
    }

    private void wakeFetcher() {
        if (wanted().isPresent()) {
            isLow.signal();
        }
    }

    boolean isIdle() {
        return locked(() -> busy == 0);
    }

    /** Removes the messages that have waited too long, or all once the buffer is closed. They have to be given back. */
    List<Leased> removeStale() {
        return locked(() -> {
            List<Leased> stale = new ArrayList<>();
            while (!runs.isEmpty() && (isClosed || runs.getFirst().get(0).lease().isStale())) {
                stale.addAll(runs.remove());
            }
            waiting -= stale.size();
            endLeases(stale);
            return stale;
        });
    }

    /** Those that have to be renewed. */
    List<Lease> leases() {
        return locked(() -> List.copyOf(leases.keySet()));
    }

    void close() {
        change(() -> {
            isClosed = true;
            hasWork.signalAll();
            isLow.signalAll();
        });
    }

    private void change(Runnable work) {
        locked(() -> {
            work.run();
            return true;
        });
    }

    private <T extends @Nullable Object> T locked(Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }
}
