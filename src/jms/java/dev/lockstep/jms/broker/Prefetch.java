package dev.lockstep.jms.broker;

import dev.lockstep.client.internal.SqlAcks.Fetched;
import dev.lockstep.internal.PrefetchPolicy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The unordered messages that a connection has leased for its busy consumers of one source, as the {@link PrefetchPolicy} allows. Only a
 * consumer that wants a message pops, so nothing is leased while all of them are idle or in long jobs.
 */
@NullMarked
public final class Prefetch {
    static final Duration MAX_WAIT = Duration.ofMillis(400);

    /** @param since when it was fetched, by the policy's clock */
    record Waiting(Fetched message, long since) {
    }

    private final Provider provider;
    private final TaskGroup tasks;
    private final Object source;
    private final Lock lock = new ReentrantLock();
    private final Condition callEnded = lock.newCondition();
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private PrefetchPolicy policy = newPolicy();
    private int consumers;
    /** Whether the messages of the last pop may wait. */
    private boolean isAllowed;
    /** Whether the last pop for several messages got them all. */
    private boolean hasBacklog;
    private boolean isFetching;
    private boolean isReleasing;
    private boolean hasTimer;

    /** @param tasks of the connection */
    public Prefetch(Provider provider, TaskGroup tasks, Object source) {
        this.provider = provider;
        this.tasks = tasks;
        this.source = source;
    }

    static PrefetchPolicy newPolicy() {
        return new PrefetchPolicy(MAX_WAIT, System::nanoTime);
    }

    /** Adds a consumer. */
    public Prefetch join() {
        change(() -> consumers++);
        return this;
    }

    /** Removes a consumer, and returns whether others remain. */
    public boolean leave() {
        return locked(() -> --consumers > 0);
    }

    /** A consumer wants a message, so many nanoseconds after it got its last one. */
    void noteDone(long took) {
        change(() -> {
            if (took < MAX_WAIT.toNanos()) {
                policy.recordCompleted(1, took);
            } else {
                policy = newPolicy();
            }
        });
    }

    /** Takes the first message, unless it does not fit or the caller has to call the server. It never waits. */
    Optional<Waiting> poll(Predicate<Fetched> fits) {
        return locked(() -> waiting.isEmpty() || isOutdated() || needsRefill() || !fits.test(waiting.getFirst().message())
            ? Optional.empty() : Optional.of(waiting.remove()));
    }

    /** Undoes a {@link #poll}. */
    void putBack(Waiting first) {
        change(() -> {
            waiting.addFirst(first);
            watch();
        });
    }

    /**
     * The next message. Waits for it at most so long, and for a running release, which a pop would overtake.
     *
     * @param pop leases up to so many unordered messages or an ordered one, and waits so long for the first
     */
    Optional<Fetched> next(Duration wait, BiFunction<Integer, Duration, List<Fetched>> pop) {
        long end = System.nanoTime() + wait.toNanos();
        if (locked(this::isOutdated)) {
            release();
        }
        int ahead;
        Duration left;
        lock.lock();
        try {
            awaitCalls(end);
            if (!waiting.isEmpty() && !needsRefill()) {
                return Optional.of(waiting.remove().message());
            }
            ahead = isAllowed && !isFetching ? policy.prefetchCount(waiting.size(), consumers) : 0;
            left = Duration.ofNanos(waiting.isEmpty() ? Math.max(0, end - System.nanoTime()) : 0);
            isFetching |= ahead > 0;
        } finally {
            lock.unlock();
        }
        try {
            int most = Math.min(1 + ahead, PrefetchPolicy.MAX_MESSAGES);
            return exchange(pop.apply(most, left), most);
        } finally {
            if (ahead > 0) {
                change(() -> {
                    isFetching = false;
                    callEnded.signalAll();
                });
            }
        }
    }

    private void awaitCalls(long end) {
        try {
            while (isReleasing || (isFetching && waiting.isEmpty() && end - System.nanoTime() > 0)) {
                callEnded.awaitNanos(isReleasing ? Long.MAX_VALUE : end - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** One of several consumers pops early, so that the others need not wait for it. */
    private boolean needsRefill() {
        return consumers > 1 && isAllowed && hasBacklog && !isFetching && policy.prefetchCount(waiting.size(), consumers) > 0;
    }

    private boolean isOutdated() {
        Waiting first = waiting.peek();
        return first != null
            && (policy.isStale(first.since()) || PrefetchPolicy.hasExpired(policy.now() - first.since(), first.message().ttlMillis()));
    }

    /** Stores the messages of a pop, and takes the one whose turn it is. */
    private Optional<Fetched> exchange(List<Fetched> popped, int most) {
        if (!popped.isEmpty() && (popped.getFirst().isOrdered() || !popped.getFirst().mayWait())) {
            change(() -> isAllowed = false);
            // there are several only if the queue has just got a limit
            send(popped.subList(1, popped.size()));
            return Optional.of(popped.getFirst());
        }
        return locked(() -> {
            isAllowed |= !popped.isEmpty();
            hasBacklog = most > 1 ? popped.size() == most : hasBacklog;
            popped.forEach(one -> waiting.add(new Waiting(one, policy.now())));
            Optional<Fetched> first = Optional.ofNullable(waiting.poll()).map(Waiting::message);
            watch();
            return first;
        });
    }

    /** Looks again when the first message becomes stale. */
    @SuppressWarnings("FutureReturnValueIgnored")
    private void watch() {
        if (!hasTimer && !waiting.isEmpty()) {
            provider.runAfter(MAX_WAIT.minusNanos(policy.now() - waiting.getFirst().since()), () -> change(this::look));
            hasTimer = true;
        }
    }

    private void look() {
        hasTimer = false;
        if (isOutdated()) {
            startRelease();
        } else {
            watch();
        }
    }

    /** As {@link #release}, in the background. */
    public void startRelease() {
        if (!locked(waiting::isEmpty)) {
            tasks.lateMessages().watch(tasks.start(this::release), List.of(source));
        }
    }

    /** Undoes the deliveries that have not begun, and starts again with single pops. It returns after any release that is running. */
    public void release() {
        List<Fetched> rest = locked(() -> {
            while (isReleasing) {
                callEnded.awaitUninterruptibly();
            }
            List<Fetched> all = waiting.stream().map(Waiting::message).toList();
            waiting.clear();
            policy = newPolicy();
            isReleasing = !all.isEmpty();
            return all;
        });
        if (rest.isEmpty()) {
            return;
        }
        try {
            send(rest);
        } finally {
            change(() -> {
                isReleasing = false;
                callEnded.signalAll();
            });
        }
    }

    private void send(List<Fetched> released) {
        released.stream().map(Fetched::leased)
            .collect(Collectors.groupingBy(one -> one.ack().leaseId(), LinkedHashMap::new, Collectors.toList()))
            .forEach((lease, messages) -> Provider.attempt(() -> Releases.send(provider, messages)));
    }

    private void change(Runnable work) {
        locked(() -> {
            work.run();
            return true;
        });
    }

    private <T> T locked(Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }
}
