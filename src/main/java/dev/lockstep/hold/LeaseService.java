package dev.lockstep.hold;

import dev.lockstep.claim.CandidateRepository;
import dev.lockstep.claim.PopRepository;
import dev.lockstep.cursor.LeaseId;
import dev.lockstep.hold.HeldMessage.LeasedBatch;
import dev.lockstep.platform.wake.AfterCommit;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** Renews and releases the leases of this server's workers. */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class LeaseService {
    @Inject
    private HeldRepository held;
    @Inject
    private ReleaseRepository releases;
    @Inject
    private CandidateRepository partitions;
    @Inject
    private AfterCommit afterCommit;

    /** Renews leases; whether each was live. A lease whose cursor is locked is missing. */
    public Map<UUID, Boolean> renew(List<RunningLease> leases) {
        return held.renew(leases);
    }

    /**
     * Releases a lease. What was not settled under it is delivered again, and the attempt does not count.
     *
     * @param messages on a work queue, the others keep the lease
     * @param delayMillis before that delivery
     */
    public void release(LeasedBatch batch, List<HeldMessage> messages, long delayMillis) {
        held.run(pipeline -> messages.get(0).undo(pipeline, messages, delayMillis));
        afterCommit.fire(List.of(batch.released()));
    }

    /** The same for a lease that a client names. The offsets matter only on a work queue. */
    public void release(UUID tenant, String group, LeaseId lease, List<Long> offsets) {
        afterCommit.fire(releases.release(tenant, group, lease, offsets));
    }

    /**
     * Creates the cursor of a group that is new on a partition, and on those that come next. Inside a handler's transaction nobody would see
     * the row, so other consumers would wait for it instead of skipping it.
     */
    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void createCursors(WorkQueue queue, long partitionId) {
        List<Long> ids = Stream.concat(Stream.of(partitionId), queue.upcoming(partitionId).stream()).distinct().toList();
        held.run(pipeline -> PopRepository.createCursors(pipeline, queue.request().group(),
            partitions.lockById(queue.caller().tenant(), List.of(queue.request()), ids).byId().values().stream()
                .filter(partition -> partition.registered() && !partition.hasCursor() && partition.nextRead() < partition.nextOffset())
                .toList()));
    }
}
