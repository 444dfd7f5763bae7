package dev.lockstep.delivery;

import dev.lockstep.delivery.AckResponses.ItemResponse;
import dev.lockstep.delivery.AckState.AckedPartition;
import dev.lockstep.delivery.AckState.FoundMessage;
import dev.lockstep.delivery.AckState.MessageKey;
import dev.lockstep.delivery.AckState.RetryPolicy;
import dev.lockstep.delivery.ClaimDecision.Candidate;
import dev.lockstep.delivery.ClaimDecision.Candidates;
import dev.lockstep.delivery.CursorState.Lease;
import dev.lockstep.delivery.PopRequest.Subscription;
import dev.lockstep.group.SubscriptionMode;
import dev.lockstep.step.Ack;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Test data for this package. */
final class DeliverySamples {
    static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    static final UUID TENANT = UUID.fromString("00000000-0000-0000-0000-000000000001");
    static final UUID OTHER_TENANT = UUID.fromString("00000000-0000-0000-0000-000000000002");
    static final RetryPolicy POLICY = new RetryPolicy(3, true);
    static final String G = "g";

    private DeliverySamples() {
    }

    // -- cursors -----------------------------------------------------------------------------------------

    /** A cursor without a lease. */
    static CursorState cursor(long committed) {
        return new CursorState(committed, null, null, 0, null, 0, null, committed + 1);
    }

    /** A cursor whose next messages, up to this offset, are leased for the first time. */
    static CursorState leased(LeaseId lease, long committed, long end) {
        return leased(lease, committed, end, NOW.plusSeconds(30));
    }

    static CursorState leased(LeaseId lease, long committed, long end, Instant until) {
        return claimed(cursor(committed), lease, end, until);
    }

    /** The cursor after a claim. */
    static CursorState claimed(CursorState cursor, LeaseId lease, long end, Instant until) {
        long start = cursor.committed() + 1;
        boolean again = cursor.attemptOffset() != null && cursor.attemptOffset() == start;
        return new CursorState(cursor.committed(), new Lease(lease.token(), start, end, until), cursor.released(), cursor.retriesUsed(), start,
            again ? cursor.attemptCount() + 1 : 1, cursor.metadata(), cursor.totalConsumed());
    }

    static CursorState withRetries(CursorState cursor, long used) {
        return new CursorState(cursor.committed(), cursor.lease(), cursor.released(), used, cursor.attemptOffset(), cursor.attemptCount(),
            cursor.metadata(), cursor.totalConsumed());
    }

    // -- acks ----------------------------------------------------------------------------------------------

    /** Acks by offset, as in {@code 0c 1f 2r 3d}: completed, failed, retry, dlq. */
    static TreeMap<Long, Ack.Status> statuses(String acks) {
        TreeMap<Long, Ack.Status> statuses = new TreeMap<>();
        for (String ack : acks.split(" ")) {
            statuses.put(Long.valueOf(ack.substring(0, ack.length() - 1)), status(ack.charAt(ack.length() - 1)));
        }
        return statuses;
    }

    private static Ack.Status status(char letter) {
        return switch (letter) {
            case 'c' -> Ack.Status.COMPLETED;
            case 'f' -> Ack.Status.FAILED;
            case 'r' -> Ack.Status.RETRY;
            case 'd' -> Ack.Status.DEAD_LETTER;
            default -> throw new IllegalArgumentException("no status is " + letter);
        };
    }

    static Ack ack(long partitionId, String transactionId, LeaseId lease, Ack.Status status) {
        return ack(partitionId, transactionId, lease, status, null);
    }

    static Ack ack(long partitionId, String transactionId, LeaseId lease, Ack.Status status, String error) {
        return new Ack(transactionId, partitionId, G, lease == null ? null : lease.text(), status, error);
    }

    static Ack completed(long partitionId, String transactionId, LeaseId lease) {
        return ack(partitionId, transactionId, lease, Ack.Status.COMPLETED);
    }

    /** Builds the state that acks are decided on. */
    static final class Acked {
        private final Map<CursorKey, CursorState> cursors = new HashMap<>();
        private final Map<Long, AckedPartition> partitions = new HashMap<>();
        private final Map<Name, List<Long>> offsets = new HashMap<>();
        private final Set<MessageKey> dead = new HashSet<>();
        private final Set<Long> replayed = new HashSet<>();
        private final Map<Name, String> payloads = new HashMap<>();

        private record Name(long partitionId, String transactionId) {
        }

        /** A partition with messages {@code m0} to {@code m<count-1>}. */
        Acked partition(long id, int count) {
            return partition(id, TENANT, POLICY, 0, count);
        }

        Acked partition(long id, UUID tenant, RetryPolicy policy, long logStart, long nextOffset) {
            partitions.put(id, new AckedPartition(id, 1, tenant, "q", logStart, nextOffset, policy));
            for (long offset = logStart; offset < nextOffset; offset++) {
                message(id, "m" + offset, offset);
            }
            return this;
        }

        Acked message(long partitionId, String transactionId, long offset) {
            offsets.computeIfAbsent(new Name(partitionId, transactionId), name -> new ArrayList<>()).add(offset);
            return this;
        }

        /** The message is stored encrypted, and this is its decrypted payload. */
        Acked payload(long partitionId, String transactionId, String decrypted) {
            payloads.put(new Name(partitionId, transactionId), decrypted);
            return this;
        }

        /** The messages at these offsets are for the group alone. */
        Acked replayed(Long... replays) {
            replayed.addAll(List.of(replays));
            return this;
        }

        /** The message is a dead letter. */
        Acked dead(long partitionId, String transactionId) {
            return dead(partitionId, G, transactionId);
        }

        Acked dead(long partitionId, String group, String transactionId) {
            dead.add(new MessageKey(new CursorKey(partitionId, group), transactionId));
            return this;
        }

        Acked cursor(long partitionId, CursorState cursor) {
            return cursor(partitionId, G, cursor);
        }

        Acked cursor(long partitionId, String group, CursorState cursor) {
            cursors.put(new CursorKey(partitionId, group), cursor);
            return this;
        }

        Decided decide(Ack... acks) {
            Map<MessageKey, List<FoundMessage>> found = new HashMap<>();
            for (Ack ack : acks) {
                found.put(MessageKey.of(ack), offsets.getOrDefault(new Name(ack.partitionId(), ack.transactionId()), List.of()).stream()
                    .map(offset -> new FoundMessage(offset, dead.contains(MessageKey.of(ack)), replayed.contains(offset),
                        payloads.get(new Name(ack.partitionId(), ack.transactionId())))).toList());
            }
            CursorChanges changes = new CursorChanges(cursors);
            return new Decided(AckDecision.of(TENANT, List.of(acks), new AckState(NOW, cursors, partitions, found), changes), changes);
        }
    }

    /** A decision, and the cursors after it. */
    record Decided(AckDecision decision, CursorChanges changes) {
        CursorState cursor(long partitionId) {
            return changes.get(new CursorKey(partitionId, G));
        }

        List<AckDecision.Outcome> outcomes() {
            return decision.results().stream().map(AckDecision.Result::outcome).toList();
        }

        List<ItemResponse> responses() {
            List<ItemResponse> responses = new ArrayList<>();
            decision.results().forEach(result -> responses.add(ItemResponse.of(responses.size(), result)));
            return responses;
        }
    }

    // -- pops ----------------------------------------------------------------------------------------------

    static PopRequest request(int batch, int partitions) {
        return new PopRequest(batch, partitions, false, 30_000, G, false, 0, new Subscription(SubscriptionMode.NEW, null), false);
    }

    static PopRequest autoAcking(PopRequest request) {
        return new PopRequest(request.batch(), request.partitions(), request.waits(), request.timeoutMillis(), request.group(), true,
            request.leaseSeconds(), request.subscription(), request.conflation());
    }

    static PopRequest leasing(PopRequest request, long seconds) {
        return new PopRequest(request.batch(), request.partitions(), request.waits(), request.timeoutMillis(), request.group(), request.autoAck(),
            seconds, request.subscription(), request.conflation());
    }

    static Candidates candidates(Partition... partitions) {
        return new Candidates(NOW, Arrays.stream(partitions).map(Partition::build)
            .collect(Collectors.toMap(Candidate::partitionId, Function.identity())));
    }

    /** The claims of a pop for these partitions, in this order. */
    static ClaimDecision decide(PopRequest request, Partition... partitions) {
        ClaimDecision decision = new ClaimDecision(request);
        decision.add(candidates(partitions), Arrays.stream(partitions).map(partition -> partition.id).toList());
        return decision;
    }

    /** Builds a candidate: a partition with messages from 0, of which the group has settled those before {@code nextRead}. */
    static final class Partition {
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
        private ClaimDecision.Measured measured;
        private List<Long> notForGroup;
        private Long attemptOffset;
        private int attemptCount;
        private long leaseTime = 60;
        private DeliveryCap cap;
        private Limits limits;
        private String limitValue;

        Partition(long id, long nextRead, long nextOffset) {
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

        Partition unregistered() {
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
            cap = new DeliveryCap(max, true, offset, expired, NOW, null);
            return this;
        }

        Partition limited(Limits of) {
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
            measured = new ClaimDecision.Measured(messages, bytes);
            return this;
        }

        Candidate build() {
            return new Candidate(id, "p" + id, 1, "q", TENANT, logStart, nextOffset, NOW, leaseTime, registered, hasCursor,
                locked, nextRead, ripeEnd, ripeAt, quietAt, conflation, aging, lease, notBefore, attemptOffset, attemptCount, largestMessage, measured, notForGroup, cap, limits, limitValue, null, null);
        }
    }
}
