package dev.lockstep.browse;

/**
 * The stored messages of a queue or partition, as its slowest group sees them (contract section F.3).
 *
 * @param pending neither settled nor leased
 * @param processing leased
 * @param completed settled
 * @param deadLetter dead letters; they stay when their messages are removed
 */
public record QueueCounts(long total, long pending, long processing, long completed, long deadLetter) {
    public static final QueueCounts NONE = new QueueCounts(0, 0, 0, 0, 0);

    public static QueueCounts of(long total, long unsettled, long leased, long deadLetters) {
        return new QueueCounts(total, unsettled - leased, leased, total - unsettled, deadLetters);
    }

    QueueCounts plus(QueueCounts other) {
        return new QueueCounts(total + other.total, pending + other.pending, processing + other.processing,
            completed + other.completed, deadLetter + other.deadLetter);
    }
}
