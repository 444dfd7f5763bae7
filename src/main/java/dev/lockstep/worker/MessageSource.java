package dev.lockstep.worker;

import dev.lockstep.hold.HeldMessages;
import dev.lockstep.hold.LeaseRenewals;
import dev.lockstep.hold.LeaseService;
import dev.lockstep.hold.Recheck;
import dev.lockstep.pop.ReleaseRetries;
import dev.lockstep.pull.Pulls;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A way for a handler to take messages from a partition: by locking or by leasing. {@link MessageDispatcher} chooses one. */
@NullMarked
interface MessageSource {
    /** The delay before a message is delivered again after an attempt that does not count. */
    Duration PAUSE = Duration.ofMillis(200);

    /** The beans that the sources of all handlers use. */
    record Services(HeldMessages messages, LeaseService leases, LeaseRenewals renewals, ReleaseRetries releases,
                    WorkerTransactionService transaction, Pulls pulls) {
    }

    /** The work for the calling slot, if there is any, and when the partition may have more. */
    record Poll(Optional<Assignment> assignment, Recheck recheck) {
        static Poll nothing(Recheck recheck) {
            return new Poll(Optional.empty(), recheck);
        }
    }

    /**
     * Polls a partition that the caller has taken from the readiness index. In transactional mode, an assignment comes with its
     * transaction begun, and returns the partition to the index when it ends.
     */
    Poll poll(long partitionId);
}
