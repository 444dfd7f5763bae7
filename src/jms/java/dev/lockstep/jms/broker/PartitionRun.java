package dev.lockstep.jms.broker;

import dev.lockstep.client.internal.SqlAcks;
import dev.lockstep.client.internal.SqlAcks.Fetched;
import dev.lockstep.internal.PrefetchPolicy;
import dev.lockstep.jms.message.Failures;
import dev.lockstep.queues.Queues.Leased;
import jakarta.jms.JMSException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Messages of an ordered partition that one consumer has under one lease. An ack there also settles the messages before it, and a failure
 * or a release ends the whole lease. So a message is handed over only when the one before it is acknowledged, or its session has begun to
 * do that in the background, and nothing goes back before those acks have ended.
 */
@NullMarked
public final class PartitionRun {
    private final Provider provider;
    private final TaskGroup tasks;
    private final Object source;
    private final int size;
    private final long since = System.nanoTime();
    /** Held during a call that gives the rest back. */
    private final Object releasing = new Object();
    /** What is leased, and was not handed over. */
    private final Deque<Fetched> rest;
    /** The offsets whose acks are under way in the background. */
    private final Set<Long> unconfirmed = new HashSet<>();
    private CompletableFuture<Boolean> acksEnded = CompletableFuture.completedFuture(true);
    /** The message that the application has, and may yet give back. */
    private Optional<Leased> open;
    private int handedOver = 1;
    private boolean isStopped;
    private boolean isShortened;
    private boolean isAbandoned;
    /** Whether the open message has joined a transaction of the application, which ends the run. */
    private volatile boolean hasSqlAck;
    /** Whether the transaction of a framework may have locked the lease. A call that shortens it would wait for that. */
    private boolean isLocked;
    /** Whether the last settled message was acknowledged in SQL, and no later ack in SQL has shown that this was committed. */
    private boolean hasUncheckedAck;

    /** Begins with the first message handed over. */
    PartitionRun(Provider provider, TaskGroup tasks, Object source, List<Fetched> popped) {
        this.provider = provider;
        this.tasks = tasks;
        this.source = source;
        this.size = popped.size();
        this.rest = new ArrayDeque<>(popped);
        this.open = Optional.of(rest.remove().leased());
    }

    int size() {
        return size;
    }

    /** When it was leased, by {@link System#nanoTime}. */
    long since() {
        return since;
    }

    synchronized int handedOver() {
        return handedOver;
    }

    synchronized boolean hasOpenMessage() {
        return open.isPresent();
    }

    synchronized boolean isOpen(Leased message) {
        return open.filter(message::equals).isPresent();
    }

    /** Hands the next message over, if it is its turn, it fits, and it has not waited too long. */
    synchronized Optional<Fetched> poll(Predicate<Fetched> fits) {
        long waited = System.nanoTime() - since;
        Fetched next = rest.peek();
        if (next == null || isStopped || open.isPresent() || waited > Prefetch.MAX_WAIT.toNanos()
            || PrefetchPolicy.hasExpired(waited, next.ttlMillis()) || !fits.test(next)) {
            return Optional.empty();
        }
        open = Optional.of(next.leased());
        handedOver++;
        return Optional.of(rest.remove());
    }

    /** Undoes a {@link #poll}. */
    synchronized void putBack(Fetched message) {
        open = Optional.empty();
        handedOver--;
        rest.addFirst(message);
    }

    /** The session has begun to acknowledge the open message in the background. */
    synchronized void noteBackgroundAck(Leased message) {
        open = Optional.empty();
        if (unconfirmed.isEmpty()) {
            acksEnded = new CompletableFuture<>();
        }
        unconfirmed.add(message.head().offset());
    }

    /** The ack of a message has ended, or it has gone back. After the last one, a stopped run releases its rest. */
    void noteSettled(Leased message) {
        if (settle(message)) {
            startRelease().ifPresent(tasks::await);
        }
    }

    private synchronized boolean settle(Leased message) {
        open = open.filter(one -> one.head().offset() != message.head().offset());
        hasUncheckedAck |= isLocked;
        isLocked = false;
        unconfirmed.remove(message.head().offset());
        if (unconfirmed.isEmpty()) {
            acksEnded.complete(true);
        }
        return isStopped && open.isEmpty() && unconfirmed.isEmpty();
    }

    /** An ack has failed. The lease is lost, or is left to expire: a release would undo a delivery that has taken place. */
    synchronized void abandon() {
        isAbandoned = true;
        rest.clear();
    }

    synchronized boolean isAbandoned() {
        return isAbandoned;
    }

    /** Hands nothing more over, and waits for the acks in the background. Call this before a message goes back. */
    void stop() {
        CompletableFuture<Boolean> earlier;
        synchronized (this) {
            isStopped = true;
            earlier = acksEnded;
        }
        earlier.join();
    }

    /** As {@link #release}, in the background. Empty if nothing is left to release. */
    synchronized Optional<BackgroundTask> startRelease() {
        return rest.isEmpty() ? Optional.empty() : Optional.of(tasks.lateMessages().watch(tasks.start(this::release), List.of(source)));
    }

    /**
     * Stops, and undoes the deliveries that have not begun. It returns after any release that is running. An open message keeps the lease,
     * which is shortened. That has no effect if the message's ack comes first, so the rest is released once more when that is settled.
     */
    void release() {
        stop();
        synchronized (releasing) {
            takeLastToKeep().ifPresent(last -> Provider.attempt(() -> provider.run(queues -> ((SqlAcks) queues).shorten(last))));
            List<Leased> unwanted = takeRest();
            if (!unwanted.isEmpty()) {
                Provider.attempt(() -> Releases.send(provider, unwanted));
            }
        }
    }

    private synchronized Optional<Leased> takeLastToKeep() {
        Optional<Leased> last = isShortened || isLocked || rest.isEmpty() ? Optional.empty() : open;
        isShortened |= last.isPresent();
        return last;
    }

    private synchronized List<Leased> takeRest() {
        if (open.isPresent() || !unconfirmed.isEmpty()) {
            return List.of();
        }
        List<Leased> all = rest.stream().map(Fetched::leased).toList();
        rest.clear();
        return all;
    }

    /** Call this before the open message is acknowledged in SQL. Its transaction locks the lease, so the rest goes back first. */
    void beforeSqlAck() {
        hasSqlAck = true;
        release();
    }

    boolean hasSqlAck() {
        return hasSqlAck;
    }

    /** Runs the ack of a framework that acknowledges every message of the consumer in SQL. The run goes on. */
    void acknowledgeInSql(Failures.Action ack) throws JMSException {
        synchronized (releasing) {
            synchronized (this) {
                isLocked = true;
            }
        }
        ack.run();
        synchronized (this) {
            hasUncheckedAck = false;
        }
    }

    /**
     * If so, the open message may only be acknowledged in SQL, or released. The application may have rolled the last ack back unnoticed.
     * The database rejects the next ack then, but a call over HTTP would settle both messages.
     */
    synchronized boolean hasUncheckedAck() {
        return hasUncheckedAck;
    }
}
