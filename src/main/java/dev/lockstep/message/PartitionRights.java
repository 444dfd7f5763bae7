package dev.lockstep.message;

import dev.lockstep.message.PartitionQueueRepository.Owner;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.Polled;
import dev.lockstep.platform.security.CallRights;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.Right;
import dev.lockstep.step.Ack;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Checks the caller's rights on partitions that it names by their ids. Must not be called inside a transaction.
 *
 * <p>A partition stays in its queue, so each cell remembers the queues for acks and leases. Only a restore or a failover can give an id to
 * another partition, and the node learns of that a moment later. So memory refuses no call, and allows only those that name a lease: no
 * lease of the former partition fits the new one.
 */
@NullMarked
@ApplicationScoped
public class PartitionRights implements Polled {
    /** No partition has an id with this bit. */
    private static final long ABSENT = 1L << 62;

    @Inject
    private PartitionQueueRepository repository;
    @Inject
    private Transactions transactions;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Settings settings;

    private final KnownOwners known = new KnownOwners();

    /** The id if the caller has the right on its queue. Empty if there is no such partition, unless that makes no difference. */
    public OptionalLong require(Right right, OptionalLong partitionId) {
        CallRights rights = caller.rights();
        if (!rights.isRestricted() || partitionId.isEmpty()) {
            return partitionId;
        }
        Collection<Owner> found = transactions.call(() -> repository.owners(List.of(partitionId.getAsLong())));
        require(right, found, "partition");
        return found.isEmpty() && !rights.hasEverywhere(right) ? OptionalLong.empty() : partitionId;
    }

    /**
     * Requires the right to consume for each ack. Returns the acks to apply: one whose partition does not exist gets an id that none will
     * have, because another queue could create it before the ack is applied.
     */
    public List<Ack> requireForAcks(List<Ack> acks) {
        if (caller.rights().hasEverywhere(Right.CONSUME)) {
            return acks;
        }
        Set<Long> withoutLease = acks.stream().filter(ack -> ack.leaseId() == null).map(Ack::partitionId).collect(Collectors.toSet());
        Map<Long, Owner> owners = owners(acks.stream().map(Ack::partitionId).filter(id -> id >= 0).distinct().toList(),
            owner -> !withoutLease.contains(owner.partitionId()) && mayConsume(owner));
        require(Right.CONSUME, owners.values(), "partition");
        return acks.stream().map(ack -> ack.partitionId() < 0 || owners.containsKey(ack.partitionId()) ? ack : absent(ack)).toList();
    }

    private static Ack absent(Ack ack) {
        return new Ack(ack.transactionId(), ack.partitionId() | ABSENT, ack.consumerGroup(), ack.leaseId(), ack.status(), ack.error(),
            ack.delay());
    }

    /** The id that the client has sent for an ack of {@link #requireForAcks}. */
    public static long asSent(long partitionId) {
        return partitionId < 0 ? partitionId : partitionId & ~ABSENT;
    }

    /** Requires the right to consume the partitions of a lease. False if the caller lacks it, but the lease has ended anyway. */
    public boolean requireForLease(List<Long> partitionIds, BooleanSupplier isLive) {
        if (caller.rights().hasEverywhere(Right.CONSUME)) {
            return true;
        }
        Collection<Owner> owners = owners(partitionIds, this::mayConsume).values();
        if (!owners.stream().allMatch(this::mayConsume) && !isLive.getAsBoolean()) {
            return false;
        }
        require(Right.CONSUME, owners, "lease");
        return true;
    }

    /** Those of other tenants are left to the route, which finds nothing there. */
    private void require(Right right, Collection<Owner> owners, String what) {
        owners.stream().filter(this::isOfTenant).forEach(owner -> caller.rights().requireStored(right, owner.queue(), what));
    }

    private boolean isOfTenant(Owner owner) {
        return owner.tenant().equals(caller.get().tenant());
    }

    private boolean mayConsume(Owner owner) {
        return isOfTenant(owner) && caller.rights().has(Right.CONSUME, owner.queue());
    }

    private Map<Long, Owner> owners(List<Long> partitionIds, Predicate<Owner> isTrusted) {
        return known.find(partitionIds, isTrusted, missing -> transactions.call(() -> repository.owners(missing)));
    }

    @Override
    public Runnable read(Pipeline pipeline) {
        if (!settings.flag(Setting.JWT_QUEUE_ROLES)) {
            return () -> { };
        }
        Rows<String> read = repository.history(pipeline);
        return () -> known.noteHistory(read.first().orElseThrow());
    }
}
