package dev.lockstep.claim;

import dev.lockstep.platform.wake.PartitionsReady;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What a pop takes of a partition.
 *
 * @param start the first offset that it leases
 * @param end the last offset that it leases
 * @param deliverFrom the first offset that it delivers: the start, or the end if the group is delivered only the newest message
 * @param attempt how often a claim has started here, this one included
 */
@NullMarked
public record Claim(Candidate candidate, long start, long end, long deliverFrom, int attempt, long leaseSeconds) {
    public long partitionId() {
        return candidate.partitionId();
    }

    /** Whether a filter may leave out some of the messages between the first and the last one. */
    boolean mayHaveGaps() {
        return candidate.filter() != null && deliverFrom < end;
    }

    /** The offsets that it delivers, if it may have gaps. */
    List<Long> matches() {
        return Objects.requireNonNull(candidate.window()).matches().stream()
            .filter(offset -> deliverFrom <= offset && offset <= end).toList();
    }

    /** How many messages it delivers. */
    long messages() {
        return mayHaveGaps() ? matches().size() : end - deliverFrom + 1;
    }

    /** How many messages it delivers before this one of them. */
    long messagesBefore(long offset) {
        return mayHaveGaps() ? matches().indexOf(offset) : offset - deliverFrom;
    }

    /** Its parts without gaps. */
    Stream<Claim> runs() {
        return !mayHaveGaps() ? Stream.of(this)
            : matches().stream().map(offset -> new Claim(candidate, offset, offset, offset, attempt, leaseSeconds));
    }

    /** The first messages of the claim, at most so many. */
    Claim first(long most) {
        long messages = Math.min(most, messages());
        long last = mayHaveGaps() ? matches().get((int) messages - 1) : deliverFrom + messages - 1;
        return new Claim(candidate, start, last, deliverFrom, attempt, leaseSeconds);
    }

    /** Whether there were messages behind the last one. */
    public boolean leavesMore() {
        return end + 1 < candidate.nextOffset();
    }

    /** Whether a consumer may have crashed with these messages before, on a queue that counts this. */
    public boolean isSuspect(Instant claimingSince) {
        return candidate.cap() != null && candidate.hasCursor() && candidate.cap().isSuspect(start, candidate.lease(), claimingSince);
    }

    /** The event that another pop may have the messages. */
    public PartitionsReady released(String group) {
        return new PartitionsReady(candidate.tenant(), candidate.queue(), candidate.queueId(), group, List.of(partitionId()));
    }
}
