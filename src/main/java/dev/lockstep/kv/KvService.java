package dev.lockstep.kv;

import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyResult;
import dev.lockstep.step.StepRefusedException;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

/** Applies key operations that are not part of a step. */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class KvService {
    @Inject
    private KvRepository repository;
    @Inject
    private Settings settings;

    /**
     * Applies all operations of a call or none, in the current transaction if there is one.
     *
     * @return one result for each operation, in order
     * @throws dev.lockstep.platform.error.Refusal if an operation is invalid
     * @throws StepRefusedException if a required write is not applied
     */
    public List<KeyResult> apply(Caller caller, List<KeyOperation> operations) {
        KvLimits.ofRoutes(settings).check(operations);
        if (operations.isEmpty()) {
            return List.of();
        }
        UUID tenant = caller.tenant();
        Pipeline load = new Pipeline();
        Supplier<KvState> state = repository.lockAndLoad(load, tenant, operations);
        repository.run(load);
        KvDecision decision = KvDecision.of(operations, state.get());
        decision.failedPrecondition().ifPresent(failed -> {
            throw new StepRefusedException(ErrorCode.KV_PRECONDITION.wireName(), "a required KV precondition failed", failed);
        });
        Pipeline write = new Pipeline();
        Supplier<Map<KvKey, Long>> versions = repository.write(write, write, tenant, List.of(decision));
        repository.run(write);
        return decision.results(versions.get());
    }
}
