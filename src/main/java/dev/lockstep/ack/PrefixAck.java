package dev.lockstep.ack;

import dev.lockstep.ack.AckState.AckedPartition;
import dev.lockstep.ack.AckState.FoundMessage;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.CursorState;
import dev.lockstep.step.Ack;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Settles the first messages of a leased batch, as a cycle of a stream does. The client names the last one by its transactionId, by the number
 * of messages, or both.
 *
 * @param cursor the cursor afterwards
 * @param settled how many messages this ack has settled
 */
public record PrefixAck(CursorState cursor, long settled) {
    /**
     * Decides the ack. The cursor must have a live lease, which must be the one of the ack.
     *
     * @param count the number of messages, from the first that is not settled; null if the client names only the transactionId
     * @param release whether to give up the lease, even if messages of the batch are left
     * @return empty if the named message is not in the batch, or is settled already
     */
    public static Optional<PrefixAck> of(Ack ack, Long count, boolean release, AckState state) {
        CursorState cursor = state.cursors().get(CursorKey.of(ack));
        AckedPartition partition = state.partitions().get(ack.partitionId());
        long first = Math.max(Math.max(cursor.committed() + 1, partition.logStart()), cursor.lease().start());
        long end = cursor.lease().end();
        Long counted = count == null ? null : count > end - first ? (Long) end : (Long) (first + count - 1);
        List<Long> named = state.found(ack).stream().map(FoundMessage::offset).filter(offset -> first <= offset && offset <= end).sorted().toList();
        if (named.isEmpty() && !ack.transactionId().isEmpty()) {
            return Optional.empty();
        }
        if (cursor.lease().isEmpty()) {
            return Optional.of(new PrefixAck(cursor.released(cursor.committed(), cursor.retriesUsed()), 0));
        }
        boolean agree = named.isEmpty() || counted != null && named.contains(counted);
        long last = agree ? counted : last(named, counted, release);
        TreeMap<Long, Ack.Status> acks = new TreeMap<>();
        if (last >= first) {
            acks.put(last, Ack.Status.COMPLETED);
        }
        if (release && last < end) {
            acks.put(last + 1, Ack.Status.RETRY);
        }
        CursorState after = acks.isEmpty() ? cursor : Settlement.of(cursor, acks, partition.retryPolicy()).cursor();
        return Optional.of(new PrefixAck(after, last - first + 1));
    }

    /**
     * The last message if count and transactionId disagree. A client that releases the lease is done with all it popped. One that keeps it
     * comes back for the rest, and may have counted the results of its functions instead of the messages.
     */
    private static long last(List<Long> named, Long counted, boolean release) {
        if (!release) {
            return named.get(0);
        }
        long highest = named.get(named.size() - 1);
        return counted == null ? highest : Math.max(highest, counted);
    }
}
