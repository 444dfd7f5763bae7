package dev.lockstep.stream;

import dev.lockstep.ack.AckDecision;
import dev.lockstep.ack.AckOutcomes;
import dev.lockstep.ack.AckOutcomes.Outcome;
import dev.lockstep.ack.AckState;
import dev.lockstep.ack.CursorChanges;
import dev.lockstep.ack.PrefixAck;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.CursorState;
import dev.lockstep.cursor.CursorState.Lease;
import dev.lockstep.cursor.LeaseId;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.step.Ack;
import dev.lockstep.stream.CycleResponses.AckResponse;
import dev.lockstep.stream.StreamParser.Cycle;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Whether a cycle applies, and what it makes of the cursor (stream contract sections 4.3 and 4.4).
 *
 * @param applies false for a flush that came too early or too late; nothing of it is written then
 * @param acks the ack, if it was decided like one of the ack routes; otherwise empty
 * @param response null if the cycle has no ack
 */
record CycleDecision(boolean applies, CursorChanges cursors, List<AckDecision> acks, AckResponse response) {
    private static final String AGAIN = "; if this is a repetition, the first attempt may have been applied";

    /**
     * Decides a cycle on what was loaded under its locks.
     *
     * @param closable whether all keys that it deletes exist, unchanged since they were offered; only a flush needs it
     * @throws Refusal rejected_ack or state_changed if the cycle does not have the lease of the partition
     */
    static CycleDecision of(UUID tenant, Cycle cycle, AckState state, boolean closable) {
        CursorState cursor = state.cursors().get(CursorKey.of(cycle.ack()));
        Lease live = cursor == null || cursor.lease() == null || !cursor.lease().isLive(state.now()) ? null : cursor.lease();
        CursorChanges changes = state.changesOf(List.of(cycle.ack()));
        if (cycle.isFlush()) {
            return new CycleDecision(live == null && closable, changes, List.of(), null);
        }
        boolean fenced = cycle.acks() && cycle.ack().leaseId() != null;
        if (fenced && (live == null || !LeaseId.parse(cycle.ack().leaseId()).map(LeaseId::token).equals(Optional.of(live.token())))) {
            throw new Refusal(ErrorCode.REJECTED_ACK, "the lease on partition " + cycle.partitionId() + " has expired or was released" + AGAIN);
        }
        if (!fenced && live != null) {
            throw new Refusal(ErrorCode.STATE_CHANGED, "a worker holds partition " + cycle.partitionId() + ", and the cycle names no lease");
        }
        if (!cycle.acks()) {
            return new CycleDecision(true, changes, List.of(), null);
        }
        return fenced && cycle.ack().status() == Ack.Status.COMPLETED ? settlePrefix(cycle, state, changes) : ack(tenant, cycle, state, changes);
    }

    private static CycleDecision settlePrefix(Cycle cycle, AckState state, CursorChanges changes) {
        PrefixAck ack = PrefixAck.of(cycle.ack(), cycle.count(), cycle.releaseLease(), state).orElseThrow(() -> notInBatch(cycle));
        changes.put(CursorKey.of(cycle.ack()), ack.cursor());
        return new CycleDecision(true, changes, List.of(), new AckResponse(true, ack.settled(), ack.cursor().lease() == null, false));
    }

    /** Acks one message, as the ack routes do. */
    private static CycleDecision ack(UUID tenant, Cycle cycle, AckState state, CursorChanges changes) {
        if (cycle.ack().transactionId().isEmpty()) {
            // a count means nothing without a leased batch
            return new CycleDecision(true, changes, List.of(), new AckResponse(true, 0, false, false));
        }
        CursorKey key = CursorKey.of(cycle.ack());
        CursorState before = changes.get(key);
        AckDecision decision = AckDecision.of(tenant, List.of(cycle.ack()), state, changes);
        AckOutcomes.Result result = decision.results().get(0);
        if (result.outcome() != Outcome.SETTLED && result.outcome() != Outcome.NOOP) {
            throw notInBatch(cycle);
        }
        long first = Math.max(before.committed() + 1, state.partitions().get(cycle.partitionId()).logStart());
        long settled = Math.max(0, changes.get(key).committed() + 1 - first);
        return new CycleDecision(true, changes, List.of(decision), new AckResponse(true, settled, result.leaseReleased(), result.deadLettered()));
    }

    private static Refusal notInBatch(Cycle cycle) {
        return new Refusal(ErrorCode.REJECTED_ACK,
            "the acked message is not in the leased batch of partition " + cycle.partitionId() + ", or is settled already" + AGAIN);
    }
}
