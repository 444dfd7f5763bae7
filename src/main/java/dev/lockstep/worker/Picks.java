package dev.lockstep.worker;

import dev.lockstep.hold.HeldMessage.LeasedBatch;
import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.pull.Pulls;
import dev.lockstep.queues.Head;
import dev.lockstep.queues.Picker;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Leases for a handler that selects its messages. No event tells which messages it wants, so one of its slots looks again and again. */
@NullMarked
final class Picks {
    private final Pulls pulls;
    private final HandlerPlan plan;
    private final Picker picker;

    Picks(Pulls pulls, HandlerPlan plan, Predicate<Head> wanted) {
        this.pulls = pulls;
        this.plan = plan;
        this.picker = new Picker(plan.queue(), page -> pulls.peek(Caller.ANONYMOUS, page), wanted);
    }

    Optional<LeasedBatch> next() {
        try {
            return picker.next((partition, offsets) -> pulls.take(Caller.ANONYMOUS, plan.queue(), partition, offsets, plan.leaseSeconds()),
                lease -> lease.messages().get(0).message().offset());
        } finally {
            CallMemory.release();
        }
    }
}
