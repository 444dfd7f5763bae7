package dev.lockstep.client;

import dev.lockstep.client.PopSizer.Sizes;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The messages that a consumer has leased, from their pop until they are settled or released. A thread takes a whole
 * {@linkplain PoppedBatch#runs run} at a time.
 *
 * <p>Any allocation may fail on a full heap. So the buffer records which thread has which messages, and {@link #leave} can always clean up.
 */
@NullMarked
final class PrefetchBuffer {
    private final Lock lock = new ReentrantLock();
    private final Condition hasWork = lock.newCondition();
    private final Condition isLow = lock.newCondition();
    private final ConsumerContext context;
    private final PopSizer sizer;
    @SuppressWarnings("JdkObsolete") // an ArrayDeque loses its content if it cannot grow
    private final Deque<List<Leased>> runs = new LinkedList<>();
    /** The busy threads, and their unsettled messages. */
    private final Map<Thread, Map<UUID, Leased>> busy = new HashMap<>();
    /** A message whose lease has expired may be popped again while a thread still has it. The new delivery then waits in the buffer. */
    private final Set<UUID> inWork = new HashSet<>();
    private int waiting;
    private boolean isClosed;

    PrefetchBuffer(ConsumerContext context, boolean takesLists) {
        this.context = context;
        this.sizer = new PopSizer(context.subscription(), takesLists, context.prefetch());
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
        return sizer.next(Math.max(0, context.subscription().concurrency() - busy.size() - runs.size()), waiting);
    }

    /** Returns false if it refuses the messages, because an old server has not said which of them are in order. */
    boolean add(PoppedBatch popped) {
        List<List<Leased>> added = popped.runs();
        return locked(() -> {
            sizer.notePop(popped.prefetch());
            if (popped.prefetch() == null && popped.messages().size() > 1) {
                return false;
            }
            for (List<Leased> run : added) {
                runs.add(run);
                waiting += run.size();
                hasWork.signal();
            }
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
                        return taken(run);
                    }
                }
                hasWork.awaitUninterruptibly();
            }
            return List.of();
        });
    }

    /** One more message of a work queue for the transaction of a busy thread. Redelivered messages never share one. */
    @Nullable Leased takeAnother() {
        return locked(() -> {
            List<Leased> run = runs.peek();
            boolean fits = run != null && run.size() == 1 && !run.get(0).lease().isOrdered() && run.get(0).received().attempt() == 1
                && !inWork.contains(run.get(0).id()) && !run.get(0).hasExpired();
            return fits ? taken(runs.remove()).get(0) : null;
        });
    }

    private List<Leased> taken(List<Leased> run) {
        waiting -= run.size();
        Map<UUID, Leased> own = ownMessages();
        for (Leased one : run) {
            own.put(one.id(), one);
            inWork.add(one.id());
        }
        return run;
    }

    private Map<UUID, Leased> ownMessages() {
        return busy.computeIfAbsent(Thread.currentThread(), thread -> new HashMap<>());
    }

    /** This thread has settled the messages, which took the given nanoseconds. */
    void settled(List<Leased> messages, long took) {
        change(() -> {
            context.prefetch().recordCompleted(messages.size(), took);
            forget(messages);
        });
    }

    /** This thread has released the messages, or lost their lease. */
    void drop(List<Leased> messages) {
        change(() -> forget(messages));
    }

    private void forget(List<Leased> messages) {
        Map<UUID, Leased> own = ownMessages();
        for (Leased one : messages) {
            own.remove(one.id());
            inWork.remove(one.id());
        }
        wakeFetcher();
    }

    /** This thread is no longer busy. Messages that it still has after an error are released. It is safe to call this again. */
    void leave() {
        change(() -> {
            Map<UUID, Leased> own = busy.get(Thread.currentThread());
            if (own != null && !own.isEmpty()) {
                context.releases().releaseLater(own.values());
                forget(List.copyOf(own.values()));
            }
            busy.remove(Thread.currentThread());
            wakeFetcher();
        });
    }

    private void wakeFetcher() {
        if (wanted().isPresent()) {
            isLow.signal();
        }
    }

    boolean isIdle() {
        return locked(busy::isEmpty);
    }

    /** Hands the messages that have waited too long to {@link Releases}, or all once the buffer is closed. */
    void evictStale() {
        change(() -> {
            List<Leased> stale = new ArrayList<>();
            while (!runs.isEmpty() && (isClosed || runs.getFirst().get(0).lease().isStale())) {
                waiting -= runs.getFirst().size();
                stale.addAll(runs.remove());
            }
            context.releases().releaseLater(stale);
            wakeFetcher();
        });
    }

    /** The leases that have to be renewed. */
    List<Lease> leases() {
        return locked(() -> Stream.concat(runs.stream().map(run -> run.get(0)),
            busy.values().stream().flatMap(own -> own.values().stream())).map(Leased::lease).distinct().toList());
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
