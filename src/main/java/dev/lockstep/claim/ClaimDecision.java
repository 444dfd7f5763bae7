package dev.lockstep.claim;

import dev.lockstep.claim.DeliveryRule.Facts;
import dev.lockstep.claim.DeliveryRule.Verdict;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.limit.Allowance;
import dev.lockstep.limit.Limits;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides which candidates a pop claims, in their order, and when to look again at the others (contract section B.3, claim rules).
 */
public final class ClaimDecision {
    /** @param now the database's clock, read once the cursors were locked */
    public record Candidates(Instant now, Map<Long, Candidate> byId) {
        /** Whether a remembered id belongs to another queue, as it may after a restore, or if the tables were emptied. */
        public boolean isOfAnother(PopTarget target, long partitionId) {
            Candidate candidate = byId.get(partitionId);
            return candidate != null && !target.includes(candidate);
        }

        /** Decides for pops of one transaction. A partition that is read in order goes to the first that names it. */
        public List<ClaimDecision> decide(List<PopRequest> requests, List<List<Long>> partitionIds) {
            Set<Long> named = new HashSet<>();
            List<ClaimDecision> decisions = new ArrayList<>();
            for (List<Long> own : partitionIds) {
                ClaimDecision decision = new ClaimDecision(requests.get(decisions.size()));
                decision.add(this, own.stream().filter(id -> named.add(id) || byId.containsKey(id) && byId.get(id).sharing() != null).toList());
                decisions.add(decision);
            }
            return decisions;
        }

        /** What a pop claims of all of them. */
        public ClaimDecision decide(PopRequest request) {
            ClaimDecision decision = new ClaimDecision(request);
            decision.add(this, List.copyOf(byId.keySet()));
            return decision;
        }

        /** The same, but for what an operator has paused. */
        public ClaimDecision decide(PopRequest request, Predicate<Candidate> isPaused) {
            ClaimDecision decision = new ClaimDecision(request);
            byId.values().forEach(candidate -> {
                if (isPaused.test(candidate)) {
                    decision.candidates.add(candidate);
                    decision.leave(candidate.partitionId());
                } else {
                    decision.judge(candidate, now);
                }
            });
            return decision;
        }
    }

    /** Messages up to an offset that the group passes, because they are gone or another group alone gets them. */
    public record Passed(Candidate candidate, long end) {
    }

    /** A lease that has expired, on a queue that counts this. @param givenUp whether its message is not delivered again */
    public record Expired(Candidate candidate, DeliveryCap cap, boolean givenUp) {
    }

    /** A partition that cannot be claimed now, but may be after a while. */
    public record Later(long partitionId, Duration delay) {
    }

    /** A claim that has met a payload which this node cannot decrypt. @param end the last offset that it keeps */
    public record Cut(Claim claim, long end) {
        /** Empty if that was its first message. */
        public Optional<Claim> kept() {
            return end < claim.start() ? Optional.empty()
                : Optional.of(new Claim(claim.candidate(), claim.start(), end, claim.deliverFrom(), claim.attempt(), claim.leaseSeconds()));
        }
    }

    /** How soon to look again where a payload cannot be decrypted: a node with the key may take it. */
    public static final Duration UNREADABLE = Duration.ofSeconds(1);
    /** How soon to look again at a cursor that another transaction has locked. */
    public static final Duration BUSY = Duration.ofMillis(20);

    /**
     * The most bytes of messages that are claimed in one transaction; a single message may be larger. Their text, their JSON and the
     * database's response are in memory at the same time.
     */
    static final long MAX_BYTES = Math.min(8L * 1024 * 1024, Runtime.getRuntime().maxMemory() / 64);
    /** A pop that claims more bytes does not fit into a batch. Its memory is counted, and its caller must release it. */
    public static final long MAX_BATCHED_BYTES = MAX_BYTES / 8;
    /** Of the transactionId of a message that was pushed without one. The largest message of a partition does not include them. */
    private static final int BYTES_OF_GENERATED_ID = 36;

    private final PopRequest request;
    private final List<Candidate> candidates = new ArrayList<>();
    private final List<Claim> claims = new ArrayList<>();
    private final List<Cut> cuts = new ArrayList<>();
    private final List<Later> later = new ArrayList<>();
    private final List<Passed> passed = new ArrayList<>();
    private final List<Expired> expired = new ArrayList<>();
    private final List<Long> untouched = new ArrayList<>();
    private final List<Long> denied = new ArrayList<>();
    private final Set<Allowance> allowances = new LinkedHashSet<>();
    private boolean conflating;
    private Candidate shared;
    private Limits.Key sharedLimit;
    private boolean unregistered;
    private int unscanned;
    private long budget;
    private long bytes;

    ClaimDecision(PopRequest request) {
        this.request = request;
        this.budget = request.batch();
    }

    public PopRequest request() {
        return shared == null ? request : request.ofUnordered();
    }

    /** The earliest creation time of a message that the candidates did not have yet. */
    public Instant nextCreatedAt() {
        return candidates.stream().map(Candidate::lastCreatedAt).max(Comparator.naturalOrder()).orElse(Instant.EPOCH)
            .plus(1, ChronoUnit.MICROS);
    }

    public List<Candidate> candidates() {
        return candidates;
    }

    public List<Claim> claims() {
        return claims;
    }

    public List<Later> later() {
        return later;
    }

    /** The claims that deliver less than was decided. Known once their messages are read. */
    public List<Cut> cuts() {
        return cuts;
    }

    Cut cut(Claim claim, long end) {
        Cut cut = new Cut(claim, end);
        cuts.add(cut);
        if (cut.kept().isEmpty()) {
            later.add(new Later(claim.partitionId(), UNREADABLE));
        }
        return cut;
    }

    /** Where the group goes on without a delivery. */
    public List<Passed> passed() {
        return passed;
    }

    /** The partition that {@code HandOuts} serves the pop from, in place of any claims; null without one. */
    public Candidate shared() {
        return shared;
    }

    /** Says when that partition may have more. */
    public void lookAgain(Duration delay) {
        later.add(new Later(shared.partitionId(), delay));
    }

    /** Whether it has more at once. */
    public boolean sharesMore() {
        return shared != null && later.contains(new Later(shared.partitionId(), Duration.ZERO));
    }

    /** Leaves that partition to other pops if its cursor would have to be waited for. */
    public void withoutWaiting() {
        if (shared != null && shared.hasCursor() && !shared.locked()) {
            leave(shared.partitionId());
            shared = null;
        }
    }

    public long leaseSeconds(Candidate candidate) {
        return candidate.rule().leaseSeconds(request.leaseSeconds());
    }

    /** Reduces the claims to what the limits of their queues allow. */
    public void limit(Map<Limits.Key, Allowance> all) {
        List<Claim> wanted = List.copyOf(claims);
        claims.clear();
        for (Claim claim : wanted) {
            Allowance own = claim.candidate().limits() == null ? null : all.get(limitKey(claim));
            long messages = claim.messages();
            long allowed = own == null ? messages
                : own.take(new CursorKey(claim.partitionId(), request.group()), messages, request.autoAck());
            if (own != null) {
                allowances.add(own);
            }
            if (allowed > 0) {
                claims.add(claim.first(allowed));
            } else {
                denied.add(claim.partitionId());
            }
        }
    }

    /** Whether it is a handler's, and a candidate has ever had a large message. */
    public boolean mayNeedMemory() {
        return candidates.stream().anyMatch(candidate -> request.memory().isLarge(candidate.largestMessage()));
    }

    /** Ends a claim before its first large message. If it begins with that, it keeps only that one, and only with its memory. */
    void fitIntoMemory(Claim claim, long offset, long size) {
        long before = claim.messagesBefore(offset);
        if (before > 0 || request.memory().admits(claim.partitionId(), size, true)) {
            claims.set(claims.indexOf(claim), claim.first(Math.max(1, before)));
        } else {
            claims.remove(claim);
            later.add(new Later(claim.partitionId(), request.memory().retryIn().orElseThrow()));
        }
    }

    /** Reserves the memory for all that a handler claims. If that is refused, it gets one message, or as many as need no reservation. */
    void fitRunIntoMemory() {
        MessageMemory memory = request.memory();
        long unreserved = MessageMemory.LARGE - 1;
        if (shared != null && memory.isOfHandler() && request().batch() > 1) {
            // a large job comes alone, and has its own reservation
            long run = Math.min(bytes, MAX_BATCHED_BYTES);
            bytes = memory.admitsRun(run) ? run : unreserved;
        }
        claims.replaceAll(claim -> claim.messages() == 1 || memory.admitsRun(claim.candidate().bytes(claim.messages())) ? claim
            : claim.first(Math.max(1, unreserved / claim.candidate().bytes(1))));
    }

    /** Says what the messages of the shared partition count for. */
    public void countFor(Limits.Key key) {
        sharedLimit = key;
    }

    /** What the messages of a claim on a queue with limits count for. */
    Limits.Key limitKey(Claim claim) {
        return shared != null ? sharedLimit : claim.candidate().limitKey(request.group());
    }

    /** Candidates that a limit denies for the moment. */
    public List<Long> denied() {
        return denied;
    }

    /** What the limits of the claimed queues still allow. */
    public Set<Allowance> allowances() {
        return allowances;
    }

    /** Whether it writes to cursors besides those that it claims. */
    public boolean movesCursors() {
        return !passed.isEmpty() || !expired.isEmpty();
    }

    /** Expired leases to be counted. */
    public List<Expired> expired() {
        return expired;
    }

    /** Candidates that the pop may not claim, though they may be ready: it has enough, or its group has to be registered first. */
    public List<Long> untouched() {
        return untouched;
    }

    /** Whether the group is delivered only the newest message. */
    public boolean isConflating() {
        return conflating;
    }

    public boolean isFiltered() {
        return candidates.stream().anyMatch(candidate -> candidate.filter() != null);
    }

    /** How many candidates may have a message behind those that {@link MessageSkipper} has looked at. */
    public int unscanned() {
        return unscanned;
    }

    /** Whether a candidate was not claimed because the group is not registered on its queue. */
    public boolean isUnregistered() {
        return unregistered;
    }

    /**
     * Whether another attempt may claim something at once: the group was deleted, no event has told, and the next attempt registers it; or
     * a message was given up that had others behind it.
     */
    public boolean mayFindMore() {
        return unregistered || unscanned > 0 || sharesMore() || expired.stream().anyMatch(Expired::givenUp);
    }

    /** The most bytes that the claimed messages may have. */
    public long bytes() {
        return bytes;
    }

    private boolean isFull() {
        return shared != null || budget <= 0 || bytes >= MAX_BYTES;
    }

    /** How many partitions the pop may still claim under the same lease. None if it has claimed nothing: then it begins anew. */
    public int missing() {
        return claims.isEmpty() ? 0 : room();
    }

    /** The same for a pop that cannot begin anew. */
    public int room() {
        return isFull() ? 0 : request.partitions() - claims.size();
    }

    /** Decides on further partitions. Those that are not among the candidates are gone. */
    public void add(Candidates found, List<Long> partitionIds) {
        partitionIds.stream().map(found.byId()::get).filter(Objects::nonNull).forEach(candidate -> judge(candidate, found.now()));
    }

    /** Leaves a partition for later that another pop has at the moment, or that is paused. */
    public void leave(long partitionId) {
        untouched.add(partitionId);
    }

    private void judge(Candidate candidate, Instant now) {
        candidates.add(candidate);
        conflating |= candidate.conflation();
        if (!candidate.registered()) {
            unregistered = true;
            untouched.add(candidate.partitionId());
            return;
        }
        if (!request.accepts(candidate.filter())) {
            // the filter was changed a moment ago, and the next attempt is refused
            later.add(new Later(candidate.partitionId(), BUSY));
            return;
        }
        long next = candidate.next();
        if (candidate.sharing() != null && (candidate.sharing().hasBegun() || candidate.locked() || !candidate.hasCursor())) {
            share(candidate, next < candidate.nextOffset() ? now : candidate.sharing().nextDue(), now);
            return;
        }
        if (next >= candidate.nextOffset()) {
            return;
        }
        if (candidate.hasCursor() && !candidate.locked()) {
            later.add(new Later(candidate.partitionId(), BUSY));
            return;
        }
        long start = candidate.firstForGroup(next);
        long end = candidate.endForGroup(next, start);
        // passing messages would end the lease under which a stream closes its windows
        boolean isClaimedIdle = candidate.lease() != null && candidate.lease().isEmpty() && candidate.lease().isLive(now);
        if (start >= end && !isClaimedIdle) {
            passed.add(new Passed(candidate, start - 1));
            if (start < candidate.nextOffset()) {
                unscanned++;
                later.add(new Later(candidate.partitionId(), Duration.ZERO));
            }
            return;
        }
        Optional<Duration> wait = candidate.rule().waitFor(claimableAt(candidate, start), now);
        if (wait.isPresent()) {
            later.add(new Later(candidate.partitionId(), wait.get()));
        } else if (isFull() || claims.size() >= request.partitions()) {
            untouched.add(candidate.partitionId());
        } else if (candidate.window() == null) {
            claim(candidate, start, Math.min(end, candidate.ripeEnd()) - 1, now);
        } else if (start < candidate.window().end()) {
            claim(candidate, start, Math.min(Math.min(end, candidate.ripeEnd()), candidate.window().end()) - 1, now);
        } else {
            if (start > next) {
                passed.add(new Passed(candidate, start - 1));
            }
            unscanned++;
            later.add(new Later(candidate.partitionId(), Duration.ZERO));
        }
    }

    /** @param dueAt when the partition may have a message, null for never */
    private void share(Candidate candidate, Instant dueAt, Instant now) {
        if (dueAt == null) {
            return;
        }
        Optional<Duration> wait = candidate.rule().waitFor(latest(dueAt, candidate.quietAt()), now);
        if (wait.isPresent()) {
            later.add(new Later(candidate.partitionId(), wait.get()));
        } else if (isFull() || !claims.isEmpty()) {
            untouched.add(candidate.partitionId());
        } else {
            shared = candidate;
            long one = candidate.largestMessage() + BYTES_OF_GENERATED_ID + Candidate.BYTES_PER_MESSAGE;
            bytes = Math.max(one, Math.min(one * request().batch(), MAX_BATCHED_BYTES));
        }
    }

    private static Instant claimableAt(Candidate candidate, long start) {
        Instant at = candidate.lease() == null ? null : candidate.lease().until();
        at = latest(at, candidate.delayedUntil());
        at = latest(at, candidate.quietAt());
        return start >= candidate.ripeEnd() ? latest(at, candidate.ripeAt()) : at;
    }

    public static Instant latest(Instant a, Instant b) {
        return a == null || b != null && b.isAfter(a) ? b : a;
    }

    /** @param last the last offset that may be claimed */
    private void claim(Candidate candidate, long start, long last, Instant now) {
        if (last < start) {
            later.add(new Later(candidate.partitionId(), BUSY));
            return;
        }
        long first = candidate.conflation() ? last : start;
        boolean hasExpired = candidate.cap() != null && candidate.lease() != null;
        DeliveryCap cap = hasExpired ? candidate.cap().after(candidate.lease(), first) : candidate.cap();
        Integer expiries = cap == null || !cap.isolates(start) ? null : (Integer) (hasExpired && first == cap.offset() ? cap.expired() : 0);
        Verdict verdict = candidate.rule().judge(new Facts(true, false, null, expiries), now);
        if (hasExpired) {
            expired.add(new Expired(candidate, cap, verdict.isGivenUp()));
        }
        if (verdict.isGivenUp()) {
            later.add(new Later(candidate.partitionId(), Duration.ZERO));
            return;
        }
        boolean isAlone = verdict == Verdict.DELIVER_ALONE;
        if (isAlone && !claims.isEmpty()) {
            untouched.add(candidate.partitionId());
            return;
        }
        long most = candidate.rule().most(budget, verdict);
        long messages = candidate.measured() == null ? most : Math.min(most, Math.max(1, candidate.measured().messages()));
        if (candidate.filter() != null) {
            // matches are not measured
            messages = Math.min(messages, Math.max(1, MAX_BYTES / candidate.bytes(1)));
        }
        boolean again = candidate.attemptOffset() != null && candidate.attemptOffset() == start;
        int attempt = request.autoAck() || !again ? 1 : candidate.attemptCount() + 1;
        if (request.perPartition() > 0) {
            // the messages of a lease share their attempts
            messages = Math.min(messages, attempt > 1 || candidate.failuresAt(start) > 0 ? 1 : request.perPartition());
        }
        Claim all = new Claim(candidate, start, last, first, attempt, leaseSeconds(candidate));
        if (candidate.filter() != null && !candidate.window().matches().contains(all.deliverFrom())) {
            // retention has removed the first match since it was found
            later.add(new Later(candidate.partitionId(), BUSY));
            return;
        }
        Claim claim = all.first(messages);
        long more = candidate.bytes(claim.messages());
        if (!claims.isEmpty() && bytes + more > MAX_BYTES) {
            untouched.add(candidate.partitionId());
            bytes = MAX_BYTES;
            return;
        }
        if (start > candidate.nextRead() && candidate.hasCursor()) {
            passed.add(new Passed(candidate, start - 1));
        }
        bytes += more;
        claims.add(claim);
        budget = isAlone ? 0 : budget - claim.messages();
    }
}
