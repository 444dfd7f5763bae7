package dev.lockstep.ready;

import dev.lockstep.claim.Candidate;
import dev.lockstep.claim.Claim;
import dev.lockstep.claim.ClaimDecision;
import dev.lockstep.claim.ClaimDecision.Expired;
import dev.lockstep.claim.Delivery;
import dev.lockstep.claim.PopTarget;
import dev.lockstep.claim.Sharing;
import dev.lockstep.limit.Limits;
import dev.lockstep.limit.Uptime;
import dev.lockstep.platform.wake.PartitionsReady;
import dev.lockstep.platform.wake.ReadyPartitions;
import dev.lockstep.platform.wake.RemotePartitionsReady;
import dev.lockstep.ready.ReadinessRepository.Found;
import dev.lockstep.ready.ReadinessRepository.Page;
import dev.lockstep.ready.RoundRobin.Partition;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Applies what commits, refills and claims report to the partitions and limits of a {@link ReadinessIndex}, which guards it. */
@NullMarked
final class Reports {
    private final PopTarget target;
    private final String group;
    private final KnownPartitions partitions;
    private final LimitGates gates;
    private final Refill refill;
    private final BlockingLeases leases = new BlockingLeases();
    /** The partition of a pinned target, once it is known. */
    private @Nullable Long pinnedTo;

    Reports(PopTarget target, String group, KnownPartitions partitions, LimitGates gates, Refill refill) {
        this.target = target;
        this.group = group;
        this.partitions = partitions;
        this.gates = gates;
        this.refill = refill;
    }

    BlockingLeases leases() {
        return leases;
    }

    /** Has the effect that the event of the ack will have. */
    void leaseEnded(long partitionId) {
        leases.remove(partitionId);
        Partition partition = partitions.find(partitionId);
        if (partition != null) {
            partitions.add(partition);
            release(partition.queueId, List.of(partitionId), true);
        }
    }

    boolean release(long queueId, List<Long> partitionIds, boolean own) {
        gates.noteRelease(own);
        boolean opened = false;
        for (long id : partitionIds) {
            List<Partition> released = gates.release(queueId, partitions.find(id), own);
            released.forEach(partitions::add);
            opened |= !released.isEmpty();
        }
        return opened;
    }

    boolean add(PartitionsReady event) {
        boolean concerned = (event.group() == null || event.group().equals(group)) && addOwn(event);
        boolean opened = event.group() != null && release(event.queueId(), event.partitionIds(), event.group().equals(group));
        return concerned || opened;
    }

    private boolean addOwn(PartitionsReady event) {
        if (!target.isDiscovery() && refill.priority(event.queueId()) == null) {
            // the queue has the target's name: it was created, or deleted and created again
            refill.forgetQueues(null);
            pinnedTo = null;
            addAll(event.queueId(), event.partitionIds(), 0);
            return true;
        }
        return addOfQueue(event.queueId(), event.partitionIds());
    }

    boolean add(RemotePartitionsReady event) {
        boolean concerned = event.concerns(group) && addOfQueue(event.queueId(), event.partitionIds());
        boolean opened = event.groupHash() != null && release(event.queueId(), event.partitionIds(), event.concerns(group));
        return concerned || opened;
    }

    private boolean addOfQueue(long queueId, List<Long> partitionIds) {
        Long priority = refill.priority(queueId);
        if (priority == null) {
            refill.noteUnknownQueue(queueId);
            return false;
        }
        addAll(queueId, partitionIds, priority);
        return true;
    }

    private void addAll(long queueId, List<Long> partitionIds, long priority) {
        for (long id : partitionIds) {
            if (id == ReadyPartitions.OTHERS) {
                refill.repeat();
            } else if (pinnedTo == null || pinnedTo == id) {
                Partition partition = partitions.get(id);
                partition.queueId = queueId;
                partitions.prioritize(partition, priority);
                partitions.add(partition);
            }
        }
    }

    void add(long queueId, Page page) {
        Long priority = refill.priority(queueId);
        if (priority == null || target.isPinned() && !target.partition().equals(page.lastName())) {
            return;
        }
        for (Found found : page.found()) {
            Partition partition = partitions.get(found.partitionId(), KnownPartitions.NEVER);
            partition.queueId = queueId;
            partition.shared = found.shared() && !target.isPinned();
            if (!partition.wasServed() && found.servedAgo() != null) {
                partitions.serve(partition, Uptime.now() - found.servedAgo().toNanos());
            }
            partitions.prioritize(partition, priority);
            if (partition.head != found.head() && partition.limitKey != null && partition.limitKey.field() != null) {
                partition.head = found.head();
                goOn(partition);
            }
            partitions.addAtLatest(partition, found.readyIn());
            if (found.isBlocking()) {
                leases.addIfRoom(found.partitionId());
            }
            if (target.isPinned()) {
                pinnedTo = found.partitionId();
            }
        }
    }

    void learn(Delivery delivery, boolean settled) {
        ClaimDecision decision = delivery.decision();
        if (target.isPinned()) {
            decision.candidates().forEach(candidate -> {
                pinnedTo = candidate.partitionId();
                partitions.get(candidate.partitionId()).queueId = candidate.queueId();
            });
        }
        if (decision.isUnregistered()) {
            refill.forgetRegistration();
        }
        decision.candidates().forEach(this::learnSharing);
        decision.candidates().forEach(candidate -> learnBacklog(candidate, candidate.next()));
        if (!gates.isEmpty()) {
            decision.candidates()
                .forEach(one -> gates.giveBack(partitions.get(one.partitionId()), decision.allowances()).forEach(partitions::add));
        }
        decision.candidates().stream().filter(candidate -> candidate.limits() != null || !gates.isEmpty()).forEach(this::learnLimit);
        decision.expired().stream().filter(Expired::givenUp)
            .forEach(expired -> goOn(partitions.get(expired.candidate().partitionId())));
        decision.allowances().forEach(allowance -> gates.learn(allowance, settled).forEach(partitions::add));
        decision.untouched().forEach(this::add);
        decision.denied().forEach(this::add);
        decision.cuts().stream().filter(cut -> cut.kept().isEmpty())
            .forEach(cut -> partitions.rest(partitions.get(cut.claim().partitionId())));
        decision.later().forEach(other -> addLater(other.partitionId(), other.delay()));
        learnLeases(delivery, settled);
        for (Claim claim : delivery.claims()) {
            Partition partition = partitions.get(claim.partitionId());
            learnBacklog(claim.candidate(), claim.end() + 1);
            gates.goOn(partition);
            partition.unreadableSince = KnownPartitions.NEVER;
            partitions.serve(partition, Uptime.now());
            if (decision.shared() != null) {
                continue;
            }
            if (!settled) {
                addLater(claim.partitionId(), Duration.ofSeconds(claim.leaseSeconds()).plusMillis(1));
            } else if (claim.leavesMore()) {
                add(claim.partitionId());
            }
        }
    }

    private void learnLeases(Delivery delivery, boolean settled) {
        ClaimDecision decision = delivery.decision();
        for (Claim claim : delivery.claims()) {
            if (!settled && claim.candidate().sharing() == null && (claim.leavesMore() || limitsLeases(claim.candidate()))) {
                leases.add(claim.partitionId());
            } else {
                leases.remove(claim.partitionId());
            }
        }
        for (Candidate candidate : decision.candidates()) {
            if (mayWaitForAck(candidate, decision)
                && decision.later().stream().anyMatch(later -> later.partitionId() == candidate.partitionId())) {
                leases.add(candidate.partitionId());
            }
        }
    }

    private static boolean mayWaitForAck(Candidate candidate, ClaimDecision decision) {
        Sharing sharing = candidate.sharing();
        return sharing == null ? candidate.lease() != null || candidate.hasCursor() && !candidate.locked()
            : (sharing.isInOrder() || limitsLeases(candidate)) && candidate.equals(decision.shared());
    }

    private static boolean limitsLeases(Candidate candidate) {
        Limits limits = candidate.limits();
        return limits != null && limits.maxLeased() > 0;
    }

    /** Offsets tell the backlog only if the group gets each message in its order. */
    private void learnBacklog(Candidate candidate, long next) {
        Partition partition = partitions.find(candidate.partitionId());
        if (partition != null) {
            boolean getsAll = candidate.sharing() == null && !candidate.conflation() && candidate.window() == null;
            partition.backlog = getsAll ? Math.max(0, candidate.ripeEnd() - next) : 0;
        }
    }

    private void learnSharing(Candidate candidate) {
        Partition partition = partitions.find(candidate.partitionId());
        if (partition != null && !target.isPinned()) {
            partition.shared = candidate.sharing() != null;
            if (candidate.sharing() != null) {
                partitions.takeShared(partition, candidate.sharing().askedAt());
            }
        }
    }

    private void learnLimit(Candidate candidate) {
        Partition partition = partitions.get(candidate.partitionId());
        partition.queueId = candidate.queueId();
        gates.learn(partition, candidate.limits() == null ? null : candidate.limitKey(group)).forEach(partitions::add);
        if (partition.head != ~candidate.next()) {
            partition.head = candidate.next();
        }
        // the log does not tell which message comes next
        if (candidate.sharing() != null || candidate.next() >= candidate.nextOffset()) {
            goOn(partition);
        }
    }

    private void goOn(Partition partition) {
        if (gates.goOn(partition)) {
            partitions.add(partition);
        }
    }

    private void add(long partitionId) {
        partitions.add(partitions.get(partitionId));
    }

    private void addLater(long partitionId, Duration delay) {
        partitions.addLater(partitions.get(partitionId), delay);
    }
}
