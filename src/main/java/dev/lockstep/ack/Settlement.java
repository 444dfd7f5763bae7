package dev.lockstep.ack;

import dev.lockstep.ack.AckState.RetryPolicy;
import dev.lockstep.cursor.CursorState;
import dev.lockstep.step.Ack;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;

/**
 * The effect of a set of acks on a cursor (contract section A.4).
 *
 * @param cursor the cursor after the acks
 * @param failed the messages that become dead letters
 * @param dropped the offsets of the messages that are given up without a dead letter
 */
public record Settlement(CursorState cursor, List<Failed> failed, List<Long> dropped) {
    /** @param retryCount the retries that were used when the message failed for good */
    public record Failed(long offset, long retryCount) {
    }

    /**
     * Applies acks as a set. The first message that is not completed is the head: a completed ack settles all messages below its own, but
     * only up to the head.
     *
     * @param acks by offset, each inside the cursor's window; of several acks of one message the one that counts
     */
    static Settlement of(CursorState cursor, NavigableMap<Long, Ack.Status> acks, RetryPolicy policy) {
        return cursor.lease() == null ? withoutLease(cursor, acks) : new LeasedBatchAcks(cursor, acks, policy).settle();
    }

    /** Without a lease there is no delivery that could have failed, so only completed acks have an effect. */
    private static Settlement withoutLease(CursorState cursor, NavigableMap<Long, Ack.Status> acks) {
        Long head = firstNotCompleted(acks);
        Long completed = lastCompleted(head == null ? acks : acks.headMap(head, false));
        return new Settlement(completed == null ? cursor : cursor.advancedTo(completed), List.of(), List.of());
    }

    private static Long firstNotCompleted(NavigableMap<Long, Ack.Status> acks) {
        return acks.entrySet().stream().filter(ack -> ack.getValue() != Ack.Status.COMPLETED).map(ack -> ack.getKey())
            .findFirst().orElse(null);
    }

    private static Long lastCompleted(NavigableMap<Long, Ack.Status> acks) {
        return acks.descendingMap().entrySet().stream().filter(ack -> ack.getValue() == Ack.Status.COMPLETED).map(ack -> ack.getKey())
            .findFirst().orElse(null);
    }

    private static final class LeasedBatchAcks {
        private final CursorState cursor;
        private final NavigableMap<Long, Ack.Status> acks;
        private final RetryPolicy policy;
        private final boolean retriesUsedUp;
        private final List<Failed> failed = new ArrayList<>();
        private final List<Long> dropped = new ArrayList<>();

        LeasedBatchAcks(CursorState cursor, NavigableMap<Long, Ack.Status> acks, RetryPolicy policy) {
            this.cursor = cursor;
            this.acks = acks;
            this.policy = policy;
            this.retriesUsedUp = cursor.retriesUsed() >= policy.retryLimit();
        }

        Settlement settle() {
            Long head = firstNotCompleted(acks);
            Long completed = lastCompleted(head == null ? acks : acks.headMap(head, false));
            long reached = completed == null ? cursor.committed() : completed;
            if (head == null) {
                boolean whole = reached >= cursor.lease().end();
                return result(whole ? cursor.settled(cursor.lease().end()) : cursor.partlySettled(reached));
            }
            return switch (acks.get(head)) {
                case COMPLETED -> throw new IllegalStateException("the head is not completed");
                case RETRY -> result(cursor.released(reached, cursor.retriesUsed()));
                case FAILED -> retriesUsedUp ? settleFrom(head) : result(cursor.failedAfter(reached, cursor.retriesUsed() + 1));
                case DEAD_LETTER -> settleFrom(head);
            };
        }

        /** Gives up the head, and settles the messages above it that the call names, up to the first gap. */
        private Settlement settleFrom(long head) {
            Long lastCompleted = lastCompleted(acks);
            giveUp(head);
            long offset = head;
            while (offset < cursor.lease().end() && settles(offset + 1, lastCompleted)) {
                offset++;
            }
            if (offset >= cursor.lease().end()) {
                return result(cursor.settled(offset));
            }
            boolean nextMayRetry = acks.get(offset + 1) == Ack.Status.FAILED;
            return result(nextMayRetry ? cursor.failedAfter(offset, cursor.retriesUsed()) : cursor.released(offset, 0));
        }

        private boolean settles(long offset, Long lastCompleted) {
            Ack.Status status = acks.get(offset);
            if (status == null) {
                return cursor.lease().isGap(offset) || lastCompleted != null && lastCompleted > offset;
            }
            boolean settles = switch (status) {
                case COMPLETED, DEAD_LETTER -> true;
                case RETRY -> false;
                case FAILED -> retriesUsedUp;
            };
            if (settles && status != Ack.Status.COMPLETED) {
                giveUp(offset);
            }
            return settles;
        }

        /** Makes the message a dead letter, or drops it if the queue keeps none. */
        private void giveUp(long offset) {
            if (acks.get(offset) == Ack.Status.DEAD_LETTER || policy.deadLetters()) {
                failed.add(new Failed(offset, cursor.retriesUsed()));
            } else {
                dropped.add(offset);
            }
        }

        private Settlement result(CursorState after) {
            return new Settlement(after, failed, dropped);
        }
    }
}
