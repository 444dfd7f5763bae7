package dev.lockstep.client;

import org.jspecify.annotations.NullMarked;

/** After which jobs a slot goes on before the ack is confirmed. A consumer prefetches only for such jobs. */
@NullMarked
enum BackgroundAcks {
    NONE,
    SHORT_JOBS,
    /** The subscription has allowed it, whatever the jobs' length. */
    ALL_JOBS;

    /** Each option allows more on its own kind of partition only. Either one turns the default off on both. */
    static BackgroundAcks of(Subscription subscription, boolean isOrdered) {
        if (isOrdered ? subscription.messagesPerAck() > 1 : Boolean.TRUE.equals(subscription.batchAcks())) {
            return ALL_JOBS;
        }
        boolean isOff = Boolean.FALSE.equals(subscription.batchAcks()) || subscription.messagesPerAck() == 1 || !subscription.leaseAhead();
        return isOff ? NONE : SHORT_JOBS;
    }

    boolean covers(boolean areShort) {
        return this == ALL_JOBS || this == SHORT_JOBS && areShort;
    }
}
