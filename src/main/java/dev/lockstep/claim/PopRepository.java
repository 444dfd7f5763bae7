package dev.lockstep.claim;

import dev.lockstep.claim.Claims.MessageRow;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.CursorLockRepository;
import dev.lockstep.cursor.CursorWriteRepository;
import dev.lockstep.cursor.CursorWrites.Move;
import dev.lockstep.cursor.CursorWrites.NewCursor;
import dev.lockstep.cursor.LeaseRepository;
import dev.lockstep.cursor.OpenMessageWriteRepository;
import dev.lockstep.limit.Allowance;
import dev.lockstep.limit.LimitRepository;
import dev.lockstep.limit.Limits;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Writes what pops claim of ordered partitions, and releases what was not delivered. */
@NullMarked
@ApplicationScoped
public class PopRepository extends PipelineRepository {
    /**
     * Locks partitions against removal, and against nothing else, so that no message disappears while its lease is being given. Comes
     * before the statement that gives the lease, which begins with that statement and not after a wait.
     */
    private static final String KEEP = """
        select p.id
        from (select i.id from unnest(?) as i (id) order by i.id) a
        cross join lateral %s p""".formatted(Newest.locked("lockstep.partition", "id", "a.id", "for key share"));

    /** The database would copy each payload to sort it. */
    private static final Comparator<MessageRow> IN_ORDER =
        Comparator.comparingLong(MessageRow::partitionId).thenComparingLong(MessageRow::offset);

    @Inject
    private ClaimedMessageRepository messages;
    @Inject
    private GiveUpRepository giveUps;
    @Inject
    private LimitRepository limits;

    /**
     * Claims what was decided, with a lease for each pop, and returns what each is delivered. A partition that another pop has claimed
     * meanwhile is left out.
     *
     * @param together whether the pops wait for locks no longer than a moment
     */
    public List<Delivery> claim(List<ClaimDecision> decisions, boolean together) {
        Map<Limits.Key, Allowance> allowances = limit(decisions, together);
        Claims claims = Claims.of(decisions);
        Pipeline pipeline = new Pipeline();
        if (together && (claims.mayWait() || decisions.stream().anyMatch(ClaimDecision::movesCursors))) {
            pipeline.waitAMoment();
        }
        move(pipeline, decisions);
        Supplier<List<Delivery>> deliveries = claim(pipeline, claims, false);
        LimitRepository.write(pipeline, allowances.values());
        run(pipeline);
        List<Delivery> delivered = deliveries.get();
        Pipeline correction = new Pipeline();
        if (claims.giveBackUnreadable(correction)) {
            run(correction);
        }
        if (!allowances.isEmpty()) {
            refundLost(delivered, allowances);
        }
        return delivered;
    }

    /** Reduces the claim of a handler to what its {@link MessageMemory} admits. */
    public void fitIntoMemory(ClaimDecision decision) {
        if (decision.mayNeedMemory()) {
            List.copyOf(decision.claims()).forEach(claim -> runAlone(pipeline -> messages.firstLarge(pipeline, claim)).first()
                .ifPresent(large -> decision.fitIntoMemory(claim, large.offset(), large.bytes())));
        }
        decision.fitRunIntoMemory();
    }

    /** A claim may lose its messages to another pop, to retention or to a missing key. Its limit is still locked, so nobody knows. */
    private void refundLost(List<Delivery> deliveries, Map<Limits.Key, Allowance> allowances) {
        Set<Allowance> corrected = new HashSet<>();
        for (Delivery delivery : deliveries) {
            ClaimDecision decision = delivery.decision();
            for (Claim claim : decision.claims()) {
                Allowance own = claim.candidate().limits() == null ? null : allowances.get(decision.limitKey(claim));
                if (own != null && delivery.messagesOf(claim) < claim.messages()) {
                    own.correct(claim.messages(), delivery.messagesOf(claim), decision.request().autoAck());
                    corrected.add(own);
                }
            }
        }
        if (!corrected.isEmpty()) {
            run(pipeline -> LimitRepository.write(pipeline, corrected));
        }
    }

    /** Reduces the claims to what the limits of their queues allow, and locks these limits. */
    private Map<Limits.Key, Allowance> limit(List<ClaimDecision> decisions, boolean together) {
        Map<Limits.Key, Limits> wanted = new LinkedHashMap<>();
        for (ClaimDecision decision : decisions) {
            for (Claim claim : decision.claims()) {
                Limits own = claim.candidate().limits();
                // what is settled at once does not count as leased
                if (own != null && (own.rate() > 0 || !decision.request().autoAck())) {
                    wanted.put(decision.limitKey(claim), own);
                }
            }
        }
        if (wanted.isEmpty()) {
            return Map.of();
        }
        Map<Limits.Key, Allowance> allowances = limits.lock(wanted, together);
        decisions.forEach(decision -> decision.limit(allowances));
        return allowances;
    }

    /**
     * Adds the statements of the claims. If a decision has {@link ClaimDecision#cuts} afterwards, they have claimed too much.
     *
     * @param areHeld whether their leases last as long as this transaction
     */
    public Supplier<List<Delivery>> claim(Pipeline pipeline, Claims claims, boolean areHeld) {
        if (claims.isEmpty()) {
            return () -> claims.deliveries(List.of());
        }
        List<Long> toKeep = claims.toKeep();
        if (!toKeep.isEmpty() && !claims.settlesAtOnce()) {
            pipeline.query(KEEP, row -> true, SqlArray.bigints(toKeep));
        }
        Rows<Long> written = claims.settlesAtOnce() ? CursorWriteRepository.move(pipeline, claims.moves())
            : CursorWriteRepository.lease(pipeline, claims.leases(areHeld));
        Rows<Long> created = CursorWriteRepository.create(pipeline, claims.newCursors());
        Rows<MessageRow> rows = messages.read(pipeline, claims);
        return () -> {
            Set<Long> claimed = new HashSet<>(written.list());
            claimed.addAll(created.list());
            return claims.deliveries(rows.list().stream().filter(row -> claimed.contains(row.partitionId())).sorted(IN_ORDER).toList());
        };
    }

    /** Adds the statements that count expired leases, and move the group over messages that are not for it or are given up. */
    public void move(Pipeline pipeline, List<ClaimDecision> decisions) {
        String group = decisions.getFirst().request().group();
        for (ClaimDecision decision : decisions) {
            decision.expired().forEach(expired -> countExpired(pipeline, group, expired));
        }
        pass(pipeline, group, decisions.stream().flatMap(decision -> decision.passed().stream()).toList());
    }

    private void countExpired(Pipeline pipeline, String group, ClaimDecision.Expired expired) {
        Candidate partition = expired.candidate();
        CursorKey cursor = new CursorKey(partition.partitionId(), group);
        long offset = expired.cap().offset();
        int times = expired.cap().expired();
        CursorWriteRepository.countExpired(pipeline, cursor, offset, times);
        if (expired.givenUp()) {
            giveUps.giveUp(partition, group, List.of(new GivenUp(offset, DeliveryRule.Verdict.EXHAUSTED, times, times)));
            CursorWriteRepository.move(pipeline, List.of(Move.to(cursor, offset, offset + 1 - partition.nextRead())));
        }
    }

    /** Adds the statements that move a group over messages that are not delivered. Its cursors have no live lease. */
    static void pass(Pipeline pipeline, String group, List<ClaimDecision.Passed> passed) {
        if (passed.isEmpty()) {
            return;
        }
        CursorWriteRepository.move(pipeline, passed.stream().filter(one -> one.candidate().hasCursor())
            .map(one -> Move.to(new CursorKey(one.candidate().partitionId(), group), one.end(), 0)).toList());
        CursorWriteRepository.create(pipeline, passed.stream().filter(one -> !one.candidate().hasCursor())
            .map(one -> NewCursor.startingAt(new CursorKey(one.candidate().partitionId(), group), one.candidate().nextRead(), one.end()))
            .toList());
    }

    /** Adds the statement that creates the cursors of a group that is new on partitions, before their first messages. */
    public static void createCursors(Pipeline pipeline, String group, List<Candidate> partitions) {
        CursorWriteRepository.create(pipeline, partitions.stream()
            .map(one -> NewCursor.startingAt(new CursorKey(one.partitionId(), group), one.nextRead(), one.nextRead() - 1)).toList());
    }

    /** Undoes a delivery that no client received. One that has settled its messages is undone only if the group has not read on. */
    public void release(PopRequest request, Delivery delivery) {
        Map<CursorKey, List<Long>> offsets = delivery.messages().stream().collect(Collectors.groupingBy(
            message -> new CursorKey(Long.parseLong(message.partitionId()), request.group()),
            Collectors.mapping(PoppedMessage::offset, Collectors.toList())));
        Pipeline pipeline = new Pipeline();
        if (delivery.leaseToken() != null) {
            LeaseRepository.release(pipeline, delivery.leaseToken(), offsets, 0);
        } else {
            CursorLockRepository.lock(pipeline, offsets.keySet());
            if (delivery.decision().shared() != null) {
                offsets.forEach((cursor, own) -> OpenMessageWriteRepository.reopen(pipeline, cursor, own));
            } else {
                CursorWriteRepository.move(pipeline, delivery.claims().stream().map(claim -> new Move(new CursorKey(claim.partitionId(),
                    request.group()), claim.start() - 1, claim.start() - claim.end() - 1, null, claim.end())).toList());
            }
        }
        run(pipeline);
        refund(delivery);
    }

    private void refund(Delivery undone) {
        Map<Limits.Key, Limits> rates = new LinkedHashMap<>();
        Map<Limits.Key, Long> charged = new LinkedHashMap<>();
        for (Claim claim : undone.claims()) {
            Limits own = claim.candidate().limits();
            if (own != null && own.rate() > 0) {
                Limits.Key key = undone.decision().limitKey(claim);
                rates.put(key, own);
                charged.merge(key, undone.messagesOf(claim), Long::sum);
            }
        }
        if (!rates.isEmpty()) {
            Map<Limits.Key, Allowance> allowances = limits.lock(rates, false);
            allowances.forEach((key, allowance) -> allowance.refund(charged.getOrDefault(key, 0L)));
            run(pipeline -> LimitRepository.write(pipeline, allowances.values()));
        }
    }
}
