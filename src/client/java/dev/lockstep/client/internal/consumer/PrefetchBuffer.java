package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.internal.consumer.PopSizer.Sizes;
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
 * The messages that a consumer has leased, from their pop until they are settled or released. A {@link Slot} takes a whole
 * {@linkplain PoppedBatch#runs run} at a time.
 *
 * <p>Any allocation may fail on a full heap. So the buffer records which slot has which messages, and {@link #leave} can always clean up.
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
    /** The busy slots, and their unsettled messages. */
    private final Map<Slot, Map<UUID, Leased>> busy = new HashMap<>();
    /** A message whose lease has expired may be popped again while a thread still has it. The new delivery then waits in the buffer. */
    private final Set<UUID> inWork = new HashSet<>();
    private int waiting;
    /** Whether a slot has skipped a run because its first message is still in {@link #inWork}. */
    private boolean hasBlockedRun;
    private boolean isClosed;

    PrefetchBuffer(ConsumerContext context) {
        this.context = context;
        this.sizer = new PopSizer(context.subscription(), context.isTransactional(), context.prefetch());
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
        if (context.timedOutCalls().areTooMany()) {
            return Optional.empty();
        }
        return sizer.next(Math.max(0, context.subscription().concurrency() - suppliedSlots()), waiting);
    }

    /** The slots that are busy, and those for which there is work. */
    private int suppliedSlots() {
        return busy.size() + sizer.slotsFor(runs.size());
    }

    void add(PoppedBatch popped) {
        List<List<Leased>> added = popped.runs();
        change(() -> {
            sizer.notePop(popped.prefetch(), popped.lease().backgroundAcks(), popped.messages().size(), popped.largestPayload());
            for (List<Leased> run : added) {
                runs.add(run);
                waiting += run.size();
                hasWork.signal();
            }
        });
    }

    /** Waits for a run, and counts the slot as busy until {@link #leave}. Empty once the buffer is closed. */
    List<Leased> take(Slot slot) {
        return locked(() -> {
            while (!isClosed) {
                for (Iterator<List<Leased>> all = runs.iterator(); all.hasNext();) {
                    List<Leased> run = all.next();
                    if (!inWork.contains(run.getFirst().id())) {
                        all.remove();
                        return taken(slot, run);
                    }
                    hasBlockedRun = true;
                }
                hasWork.awaitUninterruptibly();
            }
            return List.of();
        });
    }

    /** One more message of a work queue for the list of a busy slot. A redelivered message never joins a list. */
    Optional<Leased> takeAnother(Slot slot) {
        return locked(() -> {
            List<Leased> run = runs.peek();
            boolean fits = run != null && run.size() == 1 && !run.getFirst().lease().isOrdered() && run.getFirst().received().attempt() == 1
                && !inWork.contains(run.getFirst().id()) && !run.getFirst().hasExpired();
            return fits ? Optional.of(taken(slot, runs.remove()).getFirst()) : Optional.empty();
        });
    }

    private List<Leased> taken(Slot slot, List<Leased> run) {
        waiting -= run.size();
        Map<UUID, Leased> own = messagesOf(slot);
        for (Leased one : run) {
            own.put(one.id(), one);
            inWork.add(one.id());
        }
        return run;
    }

    private Map<UUID, Leased> messagesOf(Slot slot) {
        return busy.computeIfAbsent(slot, _ -> new HashMap<>());
    }

    /** The slot has settled the messages, which took the given nanoseconds. */
    void settled(Slot slot, List<Leased> messages, long took) {
        change(() -> {
            context.prefetch().recordCompleted(messages.size(), took);
            forget(slot, messages);
        });
    }

    void noteEndOfRun(int handled, int popped, long took) {
        change(() -> context.prefetch().recordRun(handled, popped, took));
    }

    /** The slot has released the messages, or lost their lease. */
    void drop(Slot slot, List<Leased> messages) {
        change(() -> forget(slot, messages));
    }

    private void forget(Slot slot, List<Leased> messages) {
        Map<UUID, Leased> own = messagesOf(slot);
        for (Leased one : messages) {
            if (own.remove(one.id()) != null) {
                inWork.remove(one.id());
            }
        }
        if (hasBlockedRun) {
            hasBlockedRun = false;
            hasWork.signalAll();
        }
        wakeFetcher();
    }

    /** The slot is no longer busy. Messages that it still has after an error are released. It is safe to call this again. */
    void leave(Slot slot) {
        change(() -> {
            Map<UUID, Leased> own = busy.get(slot);
            if (own != null && !own.isEmpty()) {
                context.releases().releaseLater(own.values());
                forget(slot, List.copyOf(own.values()));
            }
            busy.remove(slot);
            wakeFetcher();
        });
    }

    /** Call this when a call that had timed out has returned. */
    void checkDemand() {
        change(this::wakeFetcher);
    }

    private void wakeFetcher() {
        if (wanted().isPresent()) {
            isLow.signal();
        }
    }

    boolean isIdle() {
        return locked(busy::isEmpty);
    }

    /** Sizes a pop for the given number of slots, which are about to be free. */
    Optional<Sizes> demandOf(int slots) {
        return locked(() -> sizer.forSlots(slots - Math.max(0, suppliedSlots() - context.subscription().concurrency())));
    }

    /** Counts the slots that are busy, or for which a run is waiting. */
    int engagedSlots() {
        return locked(() -> Math.min(context.subscription().concurrency(), suppliedSlots()));
    }

    /** Hands the messages that have waited too long to {@link Releases}, or all once the buffer is closed. */
    void evictStale() {
        change(() -> {
            List<Leased> stale = new ArrayList<>();
            while (!runs.isEmpty() && (isClosed || runs.getFirst().getFirst().lease().isStale())) {
                waiting -= runs.getFirst().size();
                stale.addAll(runs.remove());
            }
            context.releases().releaseLater(stale);
            wakeFetcher();
        });
    }

    /** The leases that have to be renewed. */
    List<Lease> leases() {
        return locked(() -> Stream.concat(runs.stream().map(run -> run.getFirst()),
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
