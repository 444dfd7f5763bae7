package dev.lockstep.ack;

import dev.lockstep.ack.AckState.AckedPartition;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.platform.metrics.Metrics;
import dev.lockstep.platform.metrics.Metrics.EnumCounter;
import dev.lockstep.platform.wake.AfterCommit;
import dev.lockstep.platform.wake.PartitionsReady;
import io.micrometer.core.instrument.Counter;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Counts acks and dead letters, and fires {@link PartitionsReady} for released partitions, once they are committed. */
@ApplicationScoped
public class AckNotifier {
    /** The values of the metric's label: the status of an ack that settled its message, otherwise its outcome. */
    private enum Outcome { COMPLETED, RETRY, FAILED, DLQ, NOOP, REPEATED, INVALID_LEASE, STALE, UNKNOWN_PARTITION, FOREIGN_PARTITION }

    /** CDI event: a group has settled some messages of its leases on these partitions. The limits of the queue may allow others. */
    public record LeaseReduced(PartitionsReady partitions) {
    }

    @Inject
    private AfterCommit afterCommit;
    @Inject
    private Metrics metrics;
    private EnumCounter<Outcome> acks;
    private Counter deadLetters;
    private Counter outlived;

    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        // creates the bean, so that the metrics exist before the first ack
    }

    @PostConstruct
    void register() {
        acks = metrics.counter("lockstep.acks", "Acks", "outcome", Outcome.class);
        deadLetters = metrics.counter("lockstep.messages.dead.lettered", "Messages that became dead letters");
        outlived = metrics.counter("lockstep.messages.expired", "Messages that a group did not get, because their ttlMs had ended");
    }

    /** Counts and notifies when the current transaction has committed. Fires one event for each queue and group. */
    public void notifyAfterCommit(List<AckDecision> decisions, List<CursorChanges> changes, Map<Long, AckedPartition> partitions) {
        notifyAfterCommit(decisions, changes, partitions, Set.of());
    }

    /** Notifies after the commit, but fires no events for the cursors that this transaction has leased again. */
    public void notifyAfterCommit(List<AckDecision> decisions, List<CursorChanges> changes, Map<Long, AckedPartition> partitions,
                                  Set<CursorKey> leasedAgain) {
        afterCommit.run(() -> decisions.forEach(this::count));
        afterCommit.fire(events(Stream.concat(changes.stream().flatMap(one -> one.released().stream()),
            decisions.stream().flatMap(one -> one.open().released())).filter(key -> !leasedAgain.contains(key)), partitions));
        afterCommit.fire(events(changes.stream().flatMap(one -> one.reduced().stream()), partitions).stream().map(LeaseReduced::new).toList());
    }

    private static List<PartitionsReady> events(Stream<CursorKey> cursors, Map<Long, AckedPartition> partitions) {
        return PartitionsReady.merged(cursors.flatMap(cursor -> Stream.ofNullable(partitions.get(cursor.partitionId()))
            .map(own -> new PartitionsReady(own.tenant(), own.queue(), own.queueId(), cursor.group(), List.of(own.id())))));
    }

    /** Notifies that one group may claim messages of a partition, when the current transaction has committed. */
    void notifyAfterCommit(CursorKey cursor, Map<Long, AckedPartition> partitions) {
        afterCommit.fire(events(Stream.of(cursor), partitions));
    }

    /** Counts messages that were completed in SQL, and notifies when the current transaction has committed. */
    public void notifyOfCompleted(List<PartitionsReady> settled, int messages) {
        afterCommit.fire(PartitionsReady.merged(settled.stream()));
        countCompletedAfterCommit(messages);
    }

    /** Counts the messages that pops have given up, when the current transaction has committed. */
    public void countDeadLettersAfterCommit(long givenUp) {
        if (givenUp > 0) {
            afterCommit.run(() -> deadLetters.increment(givenUp));
        }
    }

    public void countExpiredAfterCommit(long messages) {
        if (messages > 0) {
            afterCommit.run(() -> outlived.increment(messages));
        }
    }

    private void count(AckDecision decision) {
        decision.results().forEach(result -> acks.add(outcome(result)));
        deadLetters.increment(decision.deadLetters().size());
    }

    /** Counts what a handler, a stream's cycle or an ack in SQL has completed, when the current transaction has committed. */
    public void countCompletedAfterCommit(int acked) {
        afterCommit.run(() -> acks.add(Outcome.COMPLETED, acked));
    }

    private static Outcome outcome(AckOutcomes.Result result) {
        return switch (result.outcome()) {
            case SETTLED -> switch (result.ack().status()) {
                case COMPLETED -> Outcome.COMPLETED;
                case RETRY -> Outcome.RETRY;
                case FAILED -> Outcome.FAILED;
                case DEAD_LETTER -> Outcome.DLQ;
            };
            case NOOP -> Outcome.NOOP;
            case REPEATED -> Outcome.REPEATED;
            case INVALID_LEASE -> Outcome.INVALID_LEASE;
            case STALE -> Outcome.STALE;
            case UNKNOWN_PARTITION -> Outcome.UNKNOWN_PARTITION;
            case FOREIGN_PARTITION -> Outcome.FOREIGN_PARTITION;
        };
    }
}
