package dev.lockstep.claim;

import dev.lockstep.cursor.LeaseId;
import dev.lockstep.limit.Limits;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Says whether a message may be delivered now, by the options of its queue. Both engines ask it: {@link ClaimDecision} and
 * {@link MessageSkipper} for ordered partitions, {@code HandOutDecision} for work queues. {@link CandidateRepository} loads it.
 *
 * @param leaseTime the option of that name, in seconds
 * @param maxDeliveries 0 for any number
 * @param retryLimit the queue's option, which pops only report to their consumers; acks enforce it
 * @param retryBackoff likewise, as it is stored; null if the queue has none
 * @param keepsDeadLetters otherwise a message that is given up is dropped
 * @param limits null if the queue has none
 */
@NullMarked
public record DeliveryRule(long leaseTime, long maxDeliveries, long retryLimit, @Nullable String retryBackoff, boolean keepsDeadLetters,
                           @Nullable Limits limits) {
    /**
     * What is known of a message for one group.
     *
     * @param isWanted false if it is gone, is for another group alone, or does not match the group's filter
     * @param dueAt when its lease, its back-off and the delays of its queue end; null if it has none
     * @param expiries null as long as no lease of it has expired; otherwise how many did that had no other message
     */
    public record Facts(boolean isWanted, boolean isExpired, @Nullable Instant dueAt, @Nullable Integer expiries) {
    }

    /** What happens to a message. */
    public enum Verdict {
        DELIVER,
        /** A consumer may have crashed with it. Only a lease of its own can show that. */
        DELIVER_ALONE,
        WAIT,
        /** The group goes on without it. */
        PASS,
        /** It is given up, because its time to live has ended. */
        EXPIRED,
        /** It is given up, because it has used up {@code maxDeliveries}. */
        EXHAUSTED;

        public boolean isGivenUp() {
            return this == EXPIRED || this == EXHAUSTED;
        }

        /** Whether the group is done with it without a delivery. */
        public boolean isDropped() {
            return this == PASS || isGivenUp();
        }
    }

    public Verdict judge(Facts message, Instant now) {
        Integer expiries = maxDeliveries == 0 ? null : message.expiries();
        if (!message.isWanted()) {
            return Verdict.PASS;
        }
        if (message.isExpired()) {
            return Verdict.EXPIRED;
        }
        if (expiries != null && expiries >= maxDeliveries) {
            return Verdict.EXHAUSTED;
        }
        if (waitFor(message.dueAt(), now).isPresent()) {
            return Verdict.WAIT;
        }
        return expiries == null ? Verdict.DELIVER : Verdict.DELIVER_ALONE;
    }

    /**
     * How long a message or a whole partition still has to wait; empty if it need not. Pops look again after that time.
     *
     * @param dueAt as in {@link Facts}
     */
    Optional<Duration> waitFor(@Nullable Instant dueAt, Instant now) {
        return dueAt != null && dueAt.isAfter(now) ? Optional.of(Duration.between(now, dueAt)) : Optional.empty();
    }

    /** The most messages of a partition under one lease, if a pop asks for so many and the first has this verdict. */
    public long most(long asked, Verdict first) {
        return first == Verdict.DELIVER_ALONE ? 1 : asked;
    }

    /**
     * How long a lease lasts.
     *
     * @param asked by the pop, 0 for the queue's time
     */
    long leaseSeconds(long asked) {
        return Math.clamp(asked > 0 ? asked : leaseTime, 1, LeaseId.MAX_SECONDS);
    }

    /** Whether a message that waits in a node, or is held by a transaction that nobody sees, would be counted wrongly. */
    public boolean countsDeliveries() {
        return maxDeliveries > 0 || limits != null;
    }
}
