package dev.lockstep.ack;

import dev.lockstep.ack.AckResponses.ItemResponse;
import dev.lockstep.platform.batch.BatchCommitter;
import dev.lockstep.platform.batch.Lanes;
import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.idempotency.IdempotencyKey;
import dev.lockstep.platform.idempotency.IdempotentCalls;
import dev.lockstep.platform.security.CallRights;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.step.Ack;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/**
 * Commits small ack calls in batches. A batch of failed acks waits for a work queue's cursor. Any other call whose cursor is locked or
 * missing gets its own transaction.
 */
@ApplicationScoped
public class AckBatches {
    private BatchCommitter<AckCall, List<ItemResponse>> batches;
    private BatchCommitter<AckCall, List<ItemResponse>> patientBatches;

    @Inject
    private Lanes lanes;
    @Inject
    private AckService acks;
    @Inject
    private IdempotentCalls calls;

    @PostConstruct
    void start() {
        batches = new BatchCommitter<>(this::ackTogether, lanes);
        patientBatches = new BatchCommitter<>(this::ackTogether, lanes);
    }

    /**
     * The result of each item, in order. Must not be called inside a transaction.
     *
     * @param key null if the call has none
     */
    public List<ItemResponse> ack(Caller caller, CallRights rights, List<Ack> items, IdempotencyKey key) {
        AckCall call = AckCall.of(caller, rights, items).with(key);
        if (call.acks().isEmpty()) {
            return call.responses(List.of());
        }
        return LockWait.inLine(call.footprint(), () -> commit(call));
    }

    private List<ItemResponse> commit(AckCall call) {
        Optional<List<ItemResponse>> responses = call.fitsBatch() ? (call.isPatient() ? patientBatches : batches).commit(call)
            : Optional.empty();
        return responses.orElseGet(() -> calls.commit(call, () -> acks.ack(call)));
    }

    private List<Optional<List<ItemResponse>>> ackTogether(List<AckCall> together) {
        return calls.commitTogether(together, acks::ackTogether);
    }
}
