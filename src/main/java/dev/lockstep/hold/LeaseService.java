package dev.lockstep.hold;

import dev.lockstep.cursor.LeaseRepository;
import dev.lockstep.hold.HeldMessage.LeasedBatch;
import dev.lockstep.platform.wake.AfterCommit;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Renews and releases the leases of this server's workers. */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class LeaseService {
    @Inject
    private HeldRepository held;
    @Inject
    private AfterCommit afterCommit;

    /** Renews leases. A lease whose cursor is locked is missing in the result. */
    public Map<UUID, Renewal> renew(List<RunningLease> leases) {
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

    /** Releases the messages behind this one in its ordered partition. */
    public void shorten(HeldMessage last) {
        held.run(pipeline -> LeaseRepository.shorten(pipeline, last.token(), last.taken().cursor(), last.message().offset()));
    }
}
