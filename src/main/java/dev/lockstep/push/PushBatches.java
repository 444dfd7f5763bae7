package dev.lockstep.push;

import dev.lockstep.append.Origin;
import dev.lockstep.platform.batch.BatchCommitter;
import dev.lockstep.platform.batch.Lanes;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.idempotency.IdempotencyKey;
import dev.lockstep.platform.idempotency.IdempotentCalls;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.trace.TraceContext;
import dev.lockstep.push.PushResponses.ItemResponse;
import dev.lockstep.step.Push;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Stores small pushes in batches. A batch waits for no lock: a push whose partition is locked or new gets its own transaction. */
@ApplicationScoped
public class PushBatches {
    private BatchCommitter<PushCall, List<ItemResponse>> batches;

    @Inject
    private Lanes lanes;
    @Inject
    private PushService pushes;
    @Inject
    private KnownPartitions known;
    @Inject
    private IdempotentCalls calls;
    @Inject
    private Settings settings;

    @PostConstruct
    void start() {
        batches = new BatchCommitter<>(this::pushTogether, lanes);
    }

    /**
     * The result of each item, in order. Must not be called inside a transaction.
     *
     * @param key null if the call has none
     */
    public List<ItemResponse> push(Caller caller, TraceContext trace, List<Push> items, IdempotencyKey key) {
        PushCall call = PushCall.of(caller, trace, items, settings.number(Setting.ENTRY_MAX_BYTES)).with(key);
        return LockWait.inLine(call.footprint(), () -> commit(call));
    }

    private List<ItemResponse> commit(PushCall call) {
        Optional<List<ItemResponse>> responses = call.fitsBatch() && known.holdsAllOf(call.tenant(), call.fitting())
            ? batches.commit(call) : Optional.empty();
        return responses.orElseGet(() -> alone(call));
    }

    private List<Optional<List<ItemResponse>>> pushTogether(List<PushCall> together) {
        return calls.commitTogether(together, pushes::pushTogether);
    }

    private List<ItemResponse> alone(PushCall call) {
        List<ItemResponse> responses = calls.commit(call, () -> pushes.push(Origin.PUSH, call));
        known.add(call.tenant(), call.fitting());
        return responses;
    }
}
