package dev.lockstep.transaction;

import dev.lockstep.platform.contention.LockWaits;
import dev.lockstep.platform.database.Planner;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Runs steps in the transaction of a Java caller, under the node's limit on those that wait for one row. */
@NullMarked
@ApplicationScoped
public class JoinedSteps {
    @Inject
    private LockWaits lockWaits;
    @Inject
    private StepService service;
    @Inject
    private Planner planner;
    @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
    private TransactionSynchronizationRegistry transaction;

    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        // creates the bean in Lockstep's naming context; a caller commits in that of its own deployment
    }

    /** @param apply applies the steps */
    <T> T run(List<StepCall> steps, Supplier<T> apply) {
        boolean hasEarlierSteps = transaction.getResource(JoinedSteps.class) != null;
        boolean isOfHandler = !hasEarlierSteps && planner.isShared();
        planner.share();
        if (isOfHandler) {
            // the pool has a connection for each slot of a handler
            return apply.get();
        }
        transaction.putResource(JoinedSteps.class, true);
        return lockWaits.inCallersTransaction(steps.stream().map(StepCall::footprint).toList(), hasEarlierSteps,
            timeout -> timeout.map(limit -> within(limit, apply)).orElseGet(apply));
    }

    private <T> T within(Duration limit, Supplier<T> apply) {
        Duration callers = service.replaceLockTimeout(limit);
        T result = apply.get();
        service.replaceLockTimeout(callers);
        return result;
    }
}
