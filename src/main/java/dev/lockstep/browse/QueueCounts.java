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
    public static QueueCounts of(long total, long unsettled, long leased, long deadLetters) {
        return new QueueCounts(total, unsettled - leased, leased, total - unsettled, deadLetters);
    }
}
