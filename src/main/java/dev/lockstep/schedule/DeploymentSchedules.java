package dev.lockstep.schedule;

import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.LogText;
import dev.lockstep.platform.security.CallRights;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.schedule.DeclarationService.Renewal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** The schedules that one deployment declares on this node. Their leases keep other versions of the deployment from deleting them. */
@NullMarked
final class DeploymentSchedules {
    private static final System.Logger LOG = System.getLogger(DeploymentSchedules.class.getName());
    private static final UUID NODE = UUID.randomUUID();

    private final String deployment;
    /** This id survives a redeployment, so the new deployment takes over the leases. */
    private final UUID instance;
    private final List<ScheduleDefinition> definitions;
    private final DeclarationService service;
    private final Transactions transactions;
    private volatile boolean isUndeployed;
    private volatile long triedAt = System.nanoTime();
    private boolean isSaved;
    private volatile boolean mayHaveFormer = true;
    private volatile List<String> leased = List.of();

    DeploymentSchedules(String deployment, List<ScheduleDefinition> definitions, DeclarationService service, Transactions transactions) {
        this.deployment = deployment;
        this.instance = UUID.nameUUIDFromBytes((NODE + deployment).getBytes(StandardCharsets.UTF_8));
        this.definitions = definitions.stream().sorted(Comparator.comparing(ScheduleDefinition::name)).toList();
        this.service = service;
        this.transactions = transactions;
    }

    void markUndeployed() {
        isUndeployed = true;
    }

    /** Tells which schedules the next renewal will lease or delete. It is a snapshot of the current state. */
    Predicate<AbandonedSchedule> lookedAfter() {
        boolean all = mayHaveFormer;
        List<String> names = leased;
        return schedule -> deployment.equals(schedule.declaredBy()) && (all || names.contains(schedule.name()));
    }

    /** Returns zero if the renewal is due. */
    Duration untilRenewal() {
        Duration left = DeclarationService.RENEWAL.minusNanos(System.nanoTime() - triedAt);
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** Saves, renews or releases the schedules, whichever is due. Returns false when there will be nothing more to do. */
    synchronized boolean maintain() {
        boolean isDue = untilRenewal().isZero();
        if (isDue) {
            triedAt = System.nanoTime();
        }
        if (!isSaved || isDue && !isUndeployed) {
            Renewal renewal = transactions.retry(this::declare);
            leased = renewal.declared().stream().map(one -> one.schedule().name()).toList();
            mayHaveFormer = renewal.hasFormerLeft();
            isSaved = true;
            renewal.declared().forEach(one -> one.warnings().forEach(text -> LOG.log(System.Logger.Level.WARNING, LogText.of(text))));
        }
        if (isUndeployed) {
            return transactions.retry(() -> {
                service.release(leased, instance);
                return false;
            });
        }
        return mayHaveFormer || !definitions.isEmpty();
    }

    private Renewal declare() {
        List<String> names = definitions.stream().map(ScheduleDefinition::name).toList();
        List<Declaration> declarations = definitions.stream().map(one -> new Declaration(one, deployment, instance, !isSaved)).toList();
        if (!isSaved && !names.isEmpty() && service.hasPausedFormer(deployment, names)) {
            return service.replaceFormer(deployment, declarations, instance);
        }
        boolean hasFormerLeft = mayHaveFormer && service.deleteFormer(deployment, names, instance);
        return new Renewal(hasFormerLeft,
            declarations.stream().map(one -> service.declare(Caller.ANONYMOUS, CallRights.UNRESTRICTED, one, List.of())).toList());
    }
}
