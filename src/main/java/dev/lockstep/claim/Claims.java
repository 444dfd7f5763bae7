package dev.lockstep.claim;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.CursorWriteRepository;
import dev.lockstep.cursor.CursorWrites.Move;
import dev.lockstep.cursor.CursorWrites.NewCursor;
import dev.lockstep.cursor.CursorWrites.NewLease;
import dev.lockstep.cursor.LeaseId;
import dev.lockstep.message.MessageAttributes;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.security.PayloadCipher;
import dev.lockstep.platform.trace.TraceContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The claims of several pops of one kind, for common statements. Each pop has a lease of its own. */
public final class Claims {
    /** A message of a claimed batch. It has a payload only if it {@link #isReadable}. */
    public record MessageRow(long partitionId, long offset, UUID id, String transactionId, String payload, Instant createdAt,
                      MessageAttributes attributes, long ttlMillis) {
        /** False if no key of this node opens its payload. */
        public boolean isReadable() {
            return payload != null;
        }

        public PoppedMessage popped(String queue, String partition, int attempt, int failures, String leaseId, String group) {
            return popped(queue, partition, attempt, failures, leaseId, group, -1);
        }

        private PoppedMessage popped(String queue, String partition, int attempt, int failures, String leaseId, String group,
            long previous) {
            TraceContext trace = attributes.trace();
            return new PoppedMessage(id, transactionId, attributes.traceId(), Objects.requireNonNull(payload), attributes.producerSub(),
                createdAt, Long.toString(partitionId), partition, queue, leaseId, group, attempt, offset,
                trace == null ? null : trace.traceparent(), trace == null ? null : trace.tracestate(), attributes.headers(), previous,
                failures, ttlMillis);
        }
    }

    private record LeasedClaim(Claim claim, UUID token) {
    }

    /** What one pop claims. @param lease null where it claims nothing */
    private record PopClaims(ClaimDecision decision, LeaseId lease) {
        static PopClaims of(ClaimDecision decision) {
            List<Long> partitionIds = decision.claims().stream().map(Claim::partitionId).toList();
            return new PopClaims(decision, partitionIds.isEmpty() ? null : LeaseId.of(partitionIds).heldBy(decision.request().holder()));
        }

        Stream<LeasedClaim> leased() {
            return decision.claims().stream().map(claim -> new LeasedClaim(claim, lease.token()));
        }

        Delivery delivery(Map<Long, List<MessageRow>> byPartition) {
            PopRequest request = decision.request();
            List<Claim> kept = decision.claims().stream().filter(claim -> byPartition.containsKey(claim.partitionId()))
                .flatMap(claim -> readablePart(claim, byPartition.get(claim.partitionId())).stream()).toList();
            if (kept.isEmpty()) {
                return Delivery.nothing(decision);
            }
            String leaseId = request.autoAck() ? "" : lease.text();
            List<PoppedMessage> messages = new ArrayList<>();
            for (Claim claim : kept) {
                long previous = -1;
                for (MessageRow row : readable(byPartition.get(claim.partitionId()))) {
                    messages.add(row.popped(claim.candidate().queue(), claim.candidate().partition(), claim.attempt(),
                        claim.candidate().failuresAt(claim.start()), leaseId, request.group(), previous));
                    previous = row.offset();
                }
            }
            return new Delivery(messages, kept, decision, request.autoAck() ? null : lease.token(), leaseId);
        }

        private Optional<Claim> readablePart(Claim claim, List<MessageRow> rows) {
            List<MessageRow> readable = readable(rows);
            return readable.size() == rows.size() ? Optional.of(claim)
                : decision.cut(claim, readable.isEmpty() ? claim.start() - 1 : readable.get(readable.size() - 1).offset()).kept();
        }

        private static List<MessageRow> readable(List<MessageRow> rows) {
            return rows.stream().takeWhile(MessageRow::isReadable).toList();
        }
    }

    private final PopRequest common;
    private final List<PopClaims> pops;
    private final List<LeasedClaim> claims;

    private Claims(PopRequest common, List<PopClaims> pops) {
        this.common = common;
        this.pops = pops;
        this.claims = pops.stream().flatMap(PopClaims::leased).toList();
    }

    public static Claims of(List<ClaimDecision> decisions) {
        return new Claims(decisions.get(0).request(), decisions.stream().map(PopClaims::of).toList());
    }

    boolean isEmpty() {
        return claims.isEmpty();
    }

    boolean settlesAtOnce() {
        return common.autoAck();
    }

    /** Where a message of a claimed partition is stored. */
    PayloadCipher.Place place(long partitionId, UUID messageId) {
        Candidate partition = claims.stream().map(leased -> leased.claim().candidate())
            .filter(candidate -> candidate.partitionId() == partitionId).findFirst().orElseThrow();
        return new PayloadCipher.Place(partition.tenant(), partition.queue(), partition.partition(), messageId);
    }

    /** The partitions to lock first. */
    List<Long> toKeep() {
        return claims.stream().map(leased -> leased.claim().candidate()).filter(Claims::mayLoseMessages).map(Candidate::partitionId).toList();
    }

    /** Retention may remove its next message at any moment, or the group has no cursor yet whose lock would keep a purge away. */
    private static boolean mayLoseMessages(Candidate candidate) {
        return candidate.isAging() || !candidate.hasCursor();
    }

    /** Whether the statement may have to wait: for a transaction that creates the same cursor, or removes messages of a partition. */
    boolean mayWait() {
        return !toKeep().isEmpty();
    }

    /** The leases on partitions where the group has a cursor. @param areHeld whether they last as long as this transaction */
    List<NewLease> leases(boolean areHeld) {
        return of(true).map(leased -> lease(leased, areHeld)).toList();
    }

    /** How these cursors move if the delivery settles its messages. */
    List<Move> moves() {
        return of(true).map(LeasedClaim::claim).map(claim -> Move.to(cursor(claim), claim.end(), claim.end() - claim.start() + 1)).toList();
    }

    /** The cursors of the other partitions. */
    List<NewCursor> newCursors() {
        return of(false).map(leased -> {
            Claim claim = leased.claim();
            long start = claim.candidate().nextRead();
            return settlesAtOnce() ? new NewCursor(cursor(claim), claim.end(), null, claim.end() - claim.start() + 1, null, start)
                : new NewCursor(cursor(claim), claim.start() - 1, null, 0, lease(leased, false), start);
        }).toList();
    }

    /** Adds the statements that give back what the {@link #deliveries} could not decrypt. Returns whether there are any. */
    boolean giveBackUnreadable(Pipeline pipeline) {
        pops.forEach(pop -> pop.decision().cuts().forEach(cut -> giveBack(pipeline, cut, pop.lease().token())));
        return pops.stream().anyMatch(pop -> !pop.decision().cuts().isEmpty());
    }

    private void giveBack(Pipeline pipeline, ClaimDecision.Cut cut, UUID token) {
        Claim claim = cut.claim();
        long settledTooMany = settlesAtOnce() ? claim.end() - cut.end() : 0;
        Move back = Move.to(cursor(claim), cut.end(), -settledTooMany);
        if (cut.kept().isEmpty()) {
            Candidate before = claim.candidate();
            CursorWriteRepository.unclaim(pipeline, back, before.attemptOffset(), before.attemptCount(), before.failuresAt(claim.start()));
        } else if (settlesAtOnce()) {
            CursorWriteRepository.move(pipeline, List.of(back));
        } else {
            CursorWriteRepository.lease(pipeline, List.of(lease(new LeasedClaim(cut.kept().get(), token), false)));
        }
    }

    private Stream<LeasedClaim> of(boolean hasCursor) {
        return claims.stream().filter(leased -> leased.claim().candidate().hasCursor() == hasCursor);
    }

    private NewLease lease(LeasedClaim leased, boolean isHeld) {
        Claim claim = leased.claim();
        return new NewLease(cursor(claim), leased.token(), claim.start(), claim.end(), claim.attempt(),
            isHeld ? null : Long.valueOf(claim.leaseSeconds()), mayLoseMessages(claim.candidate()),
            claim.mayHaveGaps() ? claim.matches() : List.of());
    }

    private CursorKey cursor(Claim claim) {
        return new CursorKey(claim.partitionId(), common.group());
    }

    /** The partitions of all claims, and their first and last messages. */
    Object[] batches() {
        List<Claim> all = claims.stream().flatMap(leased -> leased.claim().runs()).toList();
        return new Object[] {SqlArray.bigints(all, Claim::partitionId), SqlArray.bigints(all, Claim::deliverFrom),
            SqlArray.bigints(all, Claim::end)};
    }

    /** What each pop is delivered. A partition without rows was claimed by another pop, and is left out. */
    List<Delivery> deliveries(List<MessageRow> rows) {
        Map<Long, List<MessageRow>> byPartition = rows.stream().collect(Collectors.groupingBy(MessageRow::partitionId));
        return pops.stream().map(pop -> pop.delivery(byPartition)).toList();
    }
}
