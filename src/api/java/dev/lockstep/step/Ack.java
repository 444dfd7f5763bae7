package dev.lockstep.step;

import dev.lockstep.internal.WireText;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Objects;
import java.util.OptionalLong;

/**
 * What to do with a message that was popped. If a pop has several messages with one transactionId in a partition, the acks that come with
 * them also have their {@linkplain #offset(long) offsets}. The methods that return another ack keep the offset.
 *
 * @param transactionId the message's transactionId
 * @param partitionId the message's partition
 * @param consumerGroup the group that popped it; null or empty for queue mode
 * @param leaseId the lease of the pop. Without one the message is acked even if another worker holds it.
 * @param error the reason that a dead letter records, or null
 * @param delay before a message that is retried or has failed is delivered again, 0 to {@link #MAX_DELAY}; null for the queue's own
 */
public record Ack(String transactionId, long partitionId, String consumerGroup, String leaseId, Status status, String error,
                  Duration delay)
    implements Step.Operation {

    /** The consumer group of pops and acks that name none. */
    public static final String QUEUE_MODE = "__QUEUE_MODE__";
    /** The longest delay, about 285 years. */
    public static final Duration MAX_DELAY = Duration.ofMillis(9_007_199_254_740L);

    // A released record cannot get another component, so the field leaseId holds the offset too, behind a NUL that no lease has.
    private static final int OFFSET_DIGITS = 16;

    /** What becomes of the message. If several acks name one message, the last status in this order counts. */
    public enum Status {
        /** It is done. */
        COMPLETED,
        /** It is delivered again. No attempt is counted. */
        RETRY,
        /** It is delivered again until the queue's {@code retryLimit} is reached; then it becomes a dead letter. */
        FAILED,
        /** It becomes a dead letter now. */
        DEAD_LETTER;

        /** Whether the message may become a dead letter. */
        public boolean isFailure() {
            return this == FAILED || this == DEAD_LETTER;
        }
    }

    public Ack {
        transactionId = transactionId == null ? "" : transactionId;
        consumerGroup = consumerGroup == null || consumerGroup.isEmpty() ? QUEUE_MODE : consumerGroup;
        leaseId = leaseId == null || leaseId.isEmpty() ? null : leaseId;
        status = status == null ? Status.COMPLETED : status;
        error = error == null ? null : WireText.storable(error);
        if (delay != null && (delay.isNegative() || delay.compareTo(MAX_DELAY) > 0)) {
            throw new IllegalArgumentException("the delay of an ack is 0 to " + MAX_DELAY.toMillis() + " ms, not " + delay);
        }
    }

    /** An ack without a delay of its own. */
    public Ack(String transactionId, long partitionId, String consumerGroup, String leaseId, Status status, String error) {
        this(transactionId, partitionId, consumerGroup, leaseId, status, error, null);
    }

    /** Acks a completed message. */
    public static Ack of(String transactionId, long partitionId, String consumerGroup, String leaseId) {
        return new Ack(transactionId, partitionId, consumerGroup, leaseId, Status.COMPLETED, null);
    }

    /** Asks for the message to be delivered again, without counting an attempt. */
    public Ack retry() {
        return new Ack(transactionId, partitionId, consumerGroup, leaseId, Status.RETRY, null, delay);
    }

    /** Counts a failed attempt. */
    public Ack failed(String why) {
        return new Ack(transactionId, partitionId, consumerGroup, leaseId, Status.FAILED, why, delay);
    }

    /** Makes the message a dead letter. */
    public Ack deadLetter(String why) {
        return new Ack(transactionId, partitionId, consumerGroup, leaseId, Status.DEAD_LETTER, why);
    }

    /** The same ack, after which a message that is retried or has failed waits so long. */
    public Ack delay(Duration wait) {
        return new Ack(transactionId, partitionId, consumerGroup, leaseId, status, error, wait);
    }

    /** The same ack under a lease. */
    public Ack lease(String id) {
        Ack leased = new Ack(transactionId, partitionId, consumerGroup, id, status, error, delay);
        return hasOffset() ? leased.offset(offset().getAsLong()) : leased;
    }

    /**
     * The same ack for the message at this offset, and for no other with its transactionId. It is rejected if that message has another
     * transactionId. Without an offset, the acks of one transactionId in a step mean its unsettled messages in the order of their offsets.
     *
     * @throws IllegalArgumentException if the offset is negative
     */
    public Ack offset(long offset) {
        if (offset < 0) {
            throw new IllegalArgumentException("the offset of an ack is 0 or more, not " + offset);
        }
        return new Ack(transactionId, partitionId, consumerGroup,
            Objects.toString(leaseId(), "") + '\0' + HexFormat.of().toHexDigits(offset), status, error, delay);
    }

    /** The offset of the message; empty if the ack names only its transactionId. */
    public OptionalLong offset() {
        return hasOffset() ? OptionalLong.of(HexFormat.fromHexDigitsToLong(leaseId, leaseId.indexOf('\0') + 1, leaseId.length()))
            : OptionalLong.empty();
    }

    /** The lease of the pop, or null. */
    @Override
    public String leaseId() {
        return !hasOffset() ? leaseId : leaseId.charAt(0) == '\0' ? null : leaseId.substring(0, leaseId.indexOf('\0'));
    }

    private boolean hasOffset() {
        int mark = leaseId == null ? -1 : leaseId.indexOf('\0');
        return mark >= 0 && mark == leaseId.length() - 1 - OFFSET_DIGITS
            && leaseId.substring(mark + 1).chars().allMatch(HexFormat::isHexDigit) && leaseId.charAt(mark + 1) < '8';
    }

    @Override
    public String toString() {
        return "Ack[transactionId=" + transactionId + ", partitionId=" + partitionId + ", consumerGroup=" + consumerGroup + ", leaseId="
            + leaseId() + ", status=" + status + ", error=" + error + ", delay=" + delay
            + (hasOffset() ? ", offset=" + offset().getAsLong() : "") + "]";
    }
}
