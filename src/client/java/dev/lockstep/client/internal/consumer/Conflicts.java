package dev.lockstep.client.internal.consumer;

import dev.lockstep.step.Ack;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyResult;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides what happens to a message when the server rejects its handler's step. */
@NullMarked
final class Conflicts {
    /** How often a handler runs again for one delivery. */
    static final int MAX_RERUNS = 100;

    /** What becomes of the message. */
    enum Verdict {
        /** An earlier delivery has committed the step, so the message is only acked. */
        APPLIED_BEFORE,
        /** Somebody else has changed a key that the handler had read. */
        RUN_AGAIN,
        /** It was settled before, or another consumer has it. */
        LEASE_LOST,
        /** The attempt counts. */
        FAILED
    }

    private record Lost(String namespace, String key, long expected, long found) {
    }

    private final Set<Lost> lost = new HashSet<>();
    private final Ack own;

    Conflicts(Ack own) {
        this.own = own;
    }

    Verdict judge(Step step, StepRefusedException refusal) {
        return switch (refusal.reason()) {
            case DUPLICATE -> Verdict.APPLIED_BEFORE;
            case PRECONDITION_FAILED -> judge(step.keys().get(refusal.precondition().index()), refusal.precondition().result());
            case REJECTED_ACK -> step.operations().stream().anyMatch(this::isOtherAck) ? Verdict.FAILED : Verdict.LEASE_LOST;
            default -> Verdict.FAILED;
        };
    }

    private Verdict judge(KeyOperation failed, KeyResult.Written found) {
        if (failed instanceof KeyOperation.PutIfAbsent) {
            return Verdict.APPLIED_BEFORE;
        }
        Long expected = expectedVersion(failed);
        // a handler that sends the same stale version twice does not read the key again, so another call would fail too
        boolean isNew = expected != null && lost.add(new Lost(failed.namespace(), found.key(), expected, found.version()));
        return isNew && lost.size() <= MAX_RERUNS ? Verdict.RUN_AGAIN : Verdict.FAILED;
    }

    private static @Nullable Long expectedVersion(KeyOperation operation) {
        return switch (operation) {
            case KeyOperation.Put put -> put.expectedVersion();
            case KeyOperation.Delete delete -> delete.expectedVersion();
            case KeyOperation.Check check -> Long.valueOf(check.expectedVersion());
            case KeyOperation.Get _, KeyOperation.GetMany _, KeyOperation.GetPrefix _, KeyOperation.PutIfAbsent _,
                KeyOperation.Increment _ -> null;
        };
    }

    /** Whether an operation acks the message, with any status. */
    boolean isOwnAck(Step.Operation operation) {
        return operation instanceof Ack ack && ack.partitionId() == own.partitionId() && ack.transactionId().equals(own.transactionId())
            && ack.consumerGroup().equals(own.consumerGroup());
    }

    private boolean isOtherAck(Step.Operation operation) {
        return operation instanceof Ack ack && !(isOwnAck(ack) && Objects.equals(ack.leaseId(), own.leaseId()));
    }
}
