package dev.lockstep.jobs;

import dev.lockstep.append.DelayedMessageService;
import dev.lockstep.browse.DeliveryStatus;
import dev.lockstep.browse.DeliveryStatusRepository;
import dev.lockstep.cursor.CursorLockRepository.CursorRow;
import dev.lockstep.cursor.CursorState;
import dev.lockstep.cursor.CursorWriteRepository;
import dev.lockstep.cursor.CursorWrites.Move;
import dev.lockstep.cursor.OpenMessageWriteRepository;
import dev.lockstep.jobs.JobDecision.CursorChange;
import dev.lockstep.jobs.JobLockRepository.Locks;
import dev.lockstep.message.CancellationRepository;
import dev.lockstep.platform.database.ConcurrentChangeException;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.upgrade.OlderFormat;
import dev.lockstep.platform.upgrade.OlderNodes;
import dev.lockstep.platform.wake.AfterCommit;
import dev.lockstep.platform.wake.PartitionsReady;
import dev.lockstep.retention.RemovedMessageRepository;
import dev.lockstep.step.Cancellation;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The transactions that read and cancel a job. Pushes that have not reached their partition are left to {@link JobCalls}. */
@NullMarked
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class JobService {
    @Inject
    private JobRepository jobs;
    @Inject
    private JobLockRepository locking;
    @Inject
    private DeliveryStatusRepository standings;
    @Inject
    private DelayedMessageService delays;
    @Inject
    private OlderNodes olderNodes;
    @Inject
    private AfterCommit afterCommit;

    public JobView status(JobName name) {
        return read(name).view();
    }

    /**
     * Cancels a job unless it is finished, or runs and cannot be aborted.
     *
     * @throws ConcurrentChangeException if a new transaction has to decide
     */
    public Cancellation cancel(JobName name, Removal removal) {
        JobDecision seen = read(name);
        if (seen.job() instanceof Job.Appended appended && !seen.isOver(removal)) {
            return cancel(name, appended, removal);
        }
        if (seen.job() instanceof Job.Delayed delayed && !delays.cancel(name.tenant(), name.queue(), delayed.messageId())) {
            throw changed();
        }
        return seen.outcome(removal);
    }

    private Cancellation cancel(JobName name, Job.Appended job, Removal removal) {
        Locks locks = locking.lock(job, removal);
        JobDecision decision = read(name);
        if (decision.outcome(removal) != Cancellation.CANCELLED) {
            return decision.outcome(removal);
        }
        if (!locks.isComplete() || !decision.job().equals(job)) {
            throw changed();
        }
        olderNodes.requireNone(OlderFormat.SIX, "the cancellation of a job that is not delayed");
        Pipeline writing = new Pipeline();
        for (CursorRow cursor : locks.cursors()) {
            free(writing, cursor, decision.deliveries().stream().filter(one -> one.consumerGroup().equals(cursor.key().group())).toList());
        }
        OpenMessageWriteRepository.close(writing, locks.open());
        job.storedOffsets().forEach(offset -> CancellationRepository.cancel(writing, job.partitionId(), offset));
        if (!job.hasOriginal()) {
            RemovedMessageRepository.free(writing, job.partitionId(), name.transactionId());
        }
        jobs.run(writing);
        List<Long> partition = List.of(job.partitionId());
        // a place under a group's limits is freed only by an event that names the group
        afterCommit.fire(Stream.concat(Stream.of(new PartitionsReady(name.tenant(), name.queue(), job.queueId(), null, partition)),
            decision.running().stream()
                .map(one -> new PartitionsReady(name.tenant(), name.queue(), job.queueId(), one.consumerGroup(), partition))).toList());
        return Cancellation.CANCELLED;
    }

    private static void free(Pipeline writing, CursorRow cursor, List<DeliveryStatus> deliveries) {
        CursorState state = cursor.state();
        CursorChange change = deliveries.stream().map(one -> JobDecision.change(one, state)).min(Comparator.naturalOrder())
            .orElse(CursorChange.NONE);
        List<Long> causes = deliveries.stream().filter(one -> JobDecision.change(one, state) == change).map(DeliveryStatus::offset)
            .toList();
        switch (change) {
            case PASS -> CursorWriteRepository.move(writing, List.of(Move.to(cursor.key(), causes.get(0), 0)));
            case FORGIVE -> CursorWriteRepository.move(writing, List.of(Move.to(cursor.key(), state.committed(), 0)));
            case END_LEASE ->
                CursorWriteRepository.settle(writing, Map.of(cursor.key(), state.released(state.committed(), state.retriesUsed())));
            case END_OWN_DELAY -> causes.forEach(offset -> CursorWriteRepository.endDelay(writing, cursor.key(), offset));
            case NONE -> { }
        }
    }

    /** The standings have a snapshot of their own, so they count only if the job is the same before and after it. */
    private JobDecision read(JobName name) {
        Job job = jobs.find(name);
        while (job instanceof Job.Appended appended) {
            List<DeliveryStatus> ofGroups = standings.ofMessagesInAllGroups(appended.partitionId(), appended.storedOffsets());
            job = jobs.find(name);
            if (job.equals(appended)) {
                return JobDecision.of(job, ofGroups);
            }
        }
        return JobDecision.of(job, List.of());
    }

    private static ConcurrentChangeException changed() {
        return new ConcurrentChangeException("a job or its consumers changed while it was being cancelled");
    }
}
