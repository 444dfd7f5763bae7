package dev.lockstep.claim;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.CursorState;
import dev.lockstep.platform.trace.SpanLinks;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The result of an attempt to claim messages.
 *
 * @param messages empty if nothing could be claimed
 * @param claims the partitions that the messages are from
 * @param decision what was decided about the other candidates
 * @param leaseToken null if the delivery settled the messages
 */
public record Delivery(List<PoppedMessage> messages, List<Claim> claims, ClaimDecision decision, UUID leaseToken, String leaseId) {
    public static Delivery nothing(ClaimDecision decision) {
        return new Delivery(List.of(), List.of(), decision, null, "");
    }

    /** The delivery of a pop that had no candidates. */
    public static Delivery nothing(PopRequest request) {
        return nothing(new ClaimDecision(request));
    }

    public boolean isEmpty() {
        return messages.isEmpty();
    }

    /** How many messages of a claim it has. */
    long messagesOf(Claim claim) {
        String partitionId = Long.toString(claim.partitionId());
        return messages.stream().filter(message -> message.partitionId().equals(partitionId)).count();
    }

    /**
     * Returns the ordered partitions on which this transaction has replaced a lease with one that lasts at least as long. Other pops
     * need no event for them: they would find nothing, and they look again when the former lease would have expired. Limits and the counts
     * of filters depend on every ack, so their partitions are left out.
     *
     * @param before the cursors as the transaction has found them
     */
    public Stream<CursorKey> prolonged(Map<CursorKey, CursorState> before, Instant now) {
        return claims.stream().filter(claim -> leaseToken != null && decision.shared() == null && claim.candidate().limits() == null
            && claim.candidate().filter() == null).flatMap(claim -> {
                CursorKey key = new CursorKey(claim.partitionId(), decision.request().group());
                return Optional.ofNullable(before.get(key)).map(CursorState::lease)
                    .filter(former -> !former.isLive(now.plusSeconds(claim.leaseSeconds()))).map(former -> key).stream();
            });
    }

    /** Links the trace of the pop to the traces in which the messages were pushed. */
    public void link(SpanLinks links) {
        messages.stream().map(PoppedMessage::origin).filter(Objects::nonNull).forEach(links::link);
    }
}
