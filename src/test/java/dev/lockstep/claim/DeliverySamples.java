package dev.lockstep.claim;

import dev.lockstep.ack.AckState.RetryPolicy;
import dev.lockstep.claim.ClaimDecision.Candidates;
import dev.lockstep.claim.PopRequest.Subscription;
import dev.lockstep.cursor.CursorState;
import dev.lockstep.cursor.CursorState.Lease;
import dev.lockstep.cursor.LeaseId;
import dev.lockstep.group.SubscriptionMode;
import dev.lockstep.limit.Limits;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Test data for this package. */
public final class DeliverySamples {
    public static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    public static final UUID TENANT = UUID.fromString("00000000-0000-0000-0000-000000000001");
    public static final UUID OTHER_TENANT = UUID.fromString("00000000-0000-0000-0000-000000000002");
    public static final RetryPolicy POLICY = new RetryPolicy(3, true, null);
    public static final String G = "g";

    private DeliverySamples() {
    }

    // -- cursors -----------------------------------------------------------------------------------------

    /** A cursor without a lease. */
    public static CursorState cursor(long committed) {
        return new CursorState(committed, null, null, 0, null, 0, null, committed + 1);
    }

    /** A cursor whose next messages, up to this offset, are leased for the first time. */
    public static CursorState leased(LeaseId lease, long committed, long end) {
        return leased(lease, committed, end, NOW.plusSeconds(30));
    }

    public static CursorState leased(LeaseId lease, long committed, long end, Instant until) {
        return claimed(cursor(committed), lease, end, until);
    }

    /** The cursor after a claim. */
    public static CursorState claimed(CursorState cursor, LeaseId lease, long end, Instant until) {
        long start = cursor.committed() + 1;
        boolean again = cursor.attemptOffset() != null && cursor.attemptOffset() == start;
        return new CursorState(cursor.committed(), new Lease(lease.token(), start, end, until), cursor.released(), cursor.retriesUsed(), start,
            again ? cursor.attemptCount() + 1 : 1, cursor.metadata(), cursor.totalConsumed());
    }

    public static CursorState withRetries(CursorState cursor, long used) {
        return new CursorState(cursor.committed(), cursor.lease(), cursor.released(), used, cursor.attemptOffset(), cursor.attemptCount(),
            cursor.metadata(), cursor.totalConsumed());
    }

    // -- pops ----------------------------------------------------------------------------------------------

    public static PopRequest request(int batch, int partitions) {
        return new PopRequest(batch, partitions, false, 30_000, G, false, 0, new Subscription(SubscriptionMode.NEW, null), false);
    }

    public static PopRequest autoAcking(PopRequest request) {
        return new PopRequest(request.batch(), request.partitions(), request.waits(), request.timeoutMillis(), request.group(), true,
            request.leaseSeconds(), request.subscription(), request.conflation());
    }

    public static PopRequest leasing(PopRequest request, long seconds) {
        return new PopRequest(request.batch(), request.partitions(), request.waits(), request.timeoutMillis(), request.group(), request.autoAck(),
            seconds, request.subscription(), request.conflation());
    }

    static Candidates candidates(Partition... partitions) {
        return new Candidates(NOW, Arrays.stream(partitions).map(Partition::build)
            .collect(Collectors.toMap(Candidate::partitionId, Function.identity())));
    }

    /** The claims of a pop for these partitions, in this order. */
    public static ClaimDecision decide(PopRequest request, Partition... partitions) {
        ClaimDecision decision = new ClaimDecision(request);
        decision.add(candidates(partitions), Arrays.stream(partitions).map(partition -> partition.id).toList());
        return decision;
    }

    /** Builds a candidate: a partition with messages from 0, of which the group has settled those before {@code nextRead}. */
    public static final class Partition {
        private final long id;
        private long logStart;
        private long nextRead;
        private long nextOffset;
        private long ripeEnd;
        private boolean registered = true;
        private boolean hasCursor = true;
        private boolean locked = true;
        private Instant ripeAt;
        private Instant quietAt;
        private Instant notBefore;
        private boolean conflation;
        private boolean aging;
        private Lease lease;
        private long largestMessage;
        private Candidate.Measured measured;
        private List<Long> notForGroup;
        private Long attemptOffset;
        private int attemptCount;
        private long leaseTime = 60;
        private DeliveryCap cap;
        private long maxDeliveries;
        private Limits limits;
        private String limitValue;

        public Partition(long id, long nextRead, long nextOffset) {
            this.id = id;
            this.nextRead = nextRead;
            this.nextOffset = nextOffset;
            this.ripeEnd = nextOffset;
        }

        Partition logStart(long offset) {
            logStart = offset;
            return this;
        }

        Partition leaseTime(long seconds) {
            leaseTime = seconds;
            return this;
        }

        Partition unread() {
            hasCursor = false;
            locked = false;
            return this;
        }

        public Partition unregistered() {
            registered = false;
            return this;
        }

        Partition busy() {
            locked = false;
            return this;
        }

        Partition leasedUntil(Instant until) {
            lease = new Lease(UUID.randomUUID(), nextRead, nextOffset - 1, until);
            return this;
        }

        /** The expired lease of the next messages, up to this offset. */
        Partition expired(long end) {
            lease = new Lease(UUID.randomUUID(), nextRead, end, NOW);
            return this;
        }

        /** The queue has {@code maxDeliveries}, and the lease of this message alone has expired so often before. */
        Partition capped(long max, long offset, int expired) {
            maxDeliveries = max;
            cap = new DeliveryCap(offset, expired, NOW);
            return this;
        }

        public Partition limited(Limits of) {
            limits = of;
            return this;
        }

        Partition notBefore(Instant at) {
            notBefore = at;
            return this;
        }

        Partition quietAt(Instant at) {
            quietAt = at;
            return this;
        }

        /** Delayed processing holds back everything from this offset, and the next message until this time. */
        Partition ripe(long end, Instant at) {
            ripeEnd = end;
            ripeAt = at;
            return this;
        }

        Partition conflating() {
            conflation = true;
            return this;
        }

        Partition aging() {
            aging = true;
            return this;
        }

        Partition attempted(long offset, int count) {
            attemptOffset = offset;
            attemptCount = count;
            return this;
        }

        Partition largestMessage(long bytes) {
            largestMessage = bytes;
            return this;
        }

        /** What its next messages count for under limits that go by a field. */
        Partition limitValue(String value) {
            limitValue = value;
            return this;
        }

        /** Another group alone gets these messages. */
        Partition notForGroup(Long... offsets) {
            notForGroup = List.of(offsets);
            return this;
        }

        Partition measured(long messages, long bytes) {
            measured = new Candidate.Measured(messages, bytes);
            return this;
        }

        Candidate build() {
            return new Candidate(id, "p" + id, 1, "q", "q", "", TENANT, logStart, nextOffset, NOW,
                rule(leaseTime, maxDeliveries, limits), registered, hasCursor,
                locked, nextRead, ripeEnd, ripeAt, quietAt, conflation, aging, lease, notBefore, attemptOffset, attemptCount, 0,
                    largestMessage, measured, notForGroup, cap, limitValue, null, null);
        }
    }

    /** The only place where tests make a rule, so that a new option changes no other. */
    public static DeliveryRule rule(long leaseTime, long maxDeliveries, Limits limits) {
        return new DeliveryRule(leaseTime, maxDeliveries, 3, null, true, limits);
    }
}
