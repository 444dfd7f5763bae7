package dev.lockstep.browse;

import java.util.Locale;

/** The state of a message over all groups that have a cursor on its partition: the slowest one decides (contract section F.2). */
public enum MessageStatus {
    /** Some group has not settled it, and no group has leased it. */
    PENDING,
    /** Some group has not settled it, and one has leased it. */
    PROCESSING,
    /** Every group on the partition has settled it, and there is at least one. */
    COMPLETED,
    /** It is a dead letter of some group. */
    DEAD_LETTER;

    /** The name clients see. */
    String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * What the groups on a message's partition have done with it.
     *
     * @param dead whether it is a dead letter of some group
     * @param groups named groups
     * @param consumed named groups that have settled it
     * @param queueMode whether queue mode reads the partition
     * @param queueModeConsumed whether queue mode has settled it
     * @param leased whether a live lease of any of them covers it
     * @param queueModeLeased whether a live lease of queue mode covers it
     */
    record Progress(boolean dead, int groups, int consumed, boolean queueMode, boolean queueModeConsumed, boolean leased,
                    boolean queueModeLeased) {
        /** Over all groups, queue mode included. */
        MessageStatus status() {
            boolean isRead = groups > 0 || queueMode;
            boolean isSettled = consumed == groups && (queueModeConsumed || !queueMode);
            return of(isRead && isSettled, leased);
        }

        /** For queue mode alone; null when queue mode does not read the partition. */
        MessageStatus queueStatus() {
            return queueMode ? of(queueModeConsumed, queueModeLeased) : null;
        }

        private MessageStatus of(boolean isSettled, boolean isLeased) {
            if (dead) {
                return DEAD_LETTER;
            }
            if (isSettled) {
                return COMPLETED;
            }
            return isLeased ? PROCESSING : PENDING;
        }
    }
}
