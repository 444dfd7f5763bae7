package dev.lockstep.jms.broker;

import dev.lockstep.client.internal.SqlAcks.Fetched;
import dev.lockstep.internal.PrefetchPolicy;
import dev.lockstep.queues.Queues.Leased;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Decides how long the next {@link PartitionRun} of a consumer is, and keeps the current one. A run is no longer than the
 * {@link PrefetchPolicy} allows, nor than the number of messages that the consumer has lately settled one by one. So a consumer that lives
 * for a single receive, takes several messages for a commit, or receives inside a transaction leases none in vain.
 *
 * <p>Any thread may release. The other methods are called by one thread at a time.
 */
@NullMarked
public final class PartitionRuns {
    private final Provider provider;
    private final TaskGroup tasks;
    private final Object source;
    private volatile Optional<PartitionRun> current = Optional.empty();
    private PrefetchPolicy policy = Prefetch.newPolicy();
    private int settledInTurn;
    /** Whether the messages of the last ordered pop may wait. */
    private boolean isAllowed;
    /** When the consumer first asked in vain for another message of the run. */
    private OptionalLong doneAt = OptionalLong.empty();

    /** @param tasks of the consumer */
    public PartitionRuns(Provider provider, TaskGroup tasks, Object source) {
        this.provider = provider;
        this.tasks = tasks;
        this.source = source;
    }

    /** Takes the next message of the run, unless it does not fit or the caller has to call the server. It never waits. */
    Optional<Fetched> poll(Predicate<Fetched> fits) {
        Optional<Fetched> next = current.flatMap(run -> run.poll(fits));
        doneAt = next.isPresent() ? OptionalLong.empty() : OptionalLong.of(doneAt.orElseGet(System::nanoTime));
        return next;
    }

    /** Undoes a {@link #poll}. */
    void putBack(Fetched message) {
        current.orElseThrow().putBack(message);
    }

    /** The next message of the run. Without one the run ends, so that a pop finds what is left of it. */
    Optional<Fetched> next() {
        Optional<Fetched> next = poll(_ -> true);
        if (next.isEmpty()) {
            current.ifPresent(this::finish);
        }
        return next;
    }

    private void finish(PartitionRun run) {
        long took = doneAt.orElseThrow() - run.since();
        if (run.hasOpenMessage() || run.hasSqlAck() || took / run.handedOver() > Prefetch.MAX_WAIT.toNanos()) {
            policy = Prefetch.newPolicy();
            settledInTurn = 0;
        } else {
            policy.recordRun(run.handedOver(), run.size(), took);
            settledInTurn = Math.min(settledInTurn + run.handedOver(), PrefetchPolicy.MAX_MESSAGES);
        }
        run.release();
        current = Optional.empty();
    }

    /** How many messages of an ordered partition the next pop may lease. */
    int length() {
        return isAllowed ? Math.clamp(settledInTurn, 1, policy.runLength()) : 1;
    }

    /** Begins a run if the messages of a pop are ordered. Returns those that it does not keep. */
    @SuppressWarnings("FutureReturnValueIgnored")
    List<Fetched> keepRest(List<Fetched> popped) {
        if (popped.isEmpty() || !popped.getFirst().isOrdered()) {
            return popped;
        }
        PartitionRun run = new PartitionRun(provider, tasks, source, popped);
        current = Optional.of(run);
        doneAt = OptionalLong.empty();
        isAllowed = popped.getFirst().mayWait();
        if (!isAllowed) {
            // there are several only if the queue has just got a limit
            run.release();
        } else if (popped.size() > 1) {
            provider.runAfter(Prefetch.MAX_WAIT, run::startRelease);
        }
        return popped.subList(0, 1);
    }

    /** The run of the message that was taken last; empty if it has none. */
    Optional<PartitionRun> of(Leased message) {
        return current.filter(run -> run.isOpen(message));
    }

    /** Undoes the deliveries that have not begun. */
    public void release() {
        current.ifPresent(PartitionRun::release);
    }

    /** The same in the background. */
    public void startRelease() {
        current.ifPresent(PartitionRun::startRelease);
    }
}
