package dev.lockstep.schedule;

import dev.lockstep.platform.database.Transactions;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The schedules that one deployment declares on this node. Their leases keep other versions of the deployment from deleting them. */
@NullMarked
final class DeploymentSchedules {
    /** {@link ScheduleJob} runs at least once a minute. */
    private static final Duration LEASE = Duration.ofMinutes(5);
    private static final long RENEWAL_NANOS = Duration.ofSeconds(30).toNanos();
    private static final UUID NODE = UUID.randomUUID();

    private final String deployment;
    private final List<ScheduleDefinition> definitions;
    private final ScheduleService service;
    private final Transactions transactions;
    private volatile boolean isUndeployed;
    private boolean isSaved;
    private boolean mayHaveFormer = true;
    private long renewedAt;

    DeploymentSchedules(String deployment, List<ScheduleDefinition> definitions, ScheduleService service, Transactions transactions) {
        this.deployment = deployment;
        this.definitions = definitions;
        this.service = service;
        this.transactions = transactions;
    }

    void markUndeployed() {
        isUndeployed = true;
    }

    /** Saves, renews or releases the schedules, whichever is due. Returns false when there will be nothing more to do. */
    synchronized boolean maintain() {
        if (!isSaved || !isUndeployed && System.nanoTime() - renewedAt > RENEWAL_NANOS) {
            mayHaveFormer = transactions.retry(() -> {
                boolean areLeft = mayHaveFormer && service.deleteFormer(deployment, definitions, NODE);
                service.declare(deployment, definitions, !isSaved, NODE, LEASE);
                return areLeft;
            });
            isSaved = true;
            renewedAt = System.nanoTime();
        }
        if (isUndeployed) {
            return transactions.retry(() -> {
                service.release(deployment, NODE);
                return false;
            });
        }
        return mayHaveFormer || !definitions.isEmpty();
    }
}
