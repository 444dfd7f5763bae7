package dev.lockstep.kv;

import dev.lockstep.platform.configuration.Settings;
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
import java.util.UUID;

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
        return apply(caller, operations, false);
    }

    /** @param keepsExpiry whether a put leaves the expiry of an existing key as it is */
    public List<KeyResult> apply(Caller caller, List<KeyOperation> operations, boolean keepsExpiry) {
        KvLimits.ofRoutes(settings).check(operations);
        if (operations.isEmpty()) {
            return List.of();
        }
        UUID tenant = caller.tenant();
        KvState state = repository.runAlone(load -> repository.lockAndLoad(load, tenant, operations)).get();
        KvDecision decision = new KvDecision(operations, state, keepsExpiry);
        decision.failedPrecondition().ifPresent(failed -> {
            throw new StepRefusedException(ErrorCode.KV_PRECONDITION.wireName(), "a required KV precondition failed", failed);
        });
        repository.run(write -> repository.write(write, tenant, state, List.of(decision)));
        return decision.results(state.versions());
    }
}
