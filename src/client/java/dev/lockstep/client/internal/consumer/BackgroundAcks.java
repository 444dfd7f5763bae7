package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.Subscription;
import org.jspecify.annotations.NullMarked;

/** After which jobs a slot goes on before the ack is confirmed, and which jobs the consumer prefetches. */
@NullMarked
enum BackgroundAcks {
    NONE,
    /** Each job waits, but short ones are prefetched. A crash must not repeat a sequence: that is not idempotent, even if its jobs are. */
    PREFETCH_ONLY,
    SHORT_JOBS,
    /** The subscription has allowed it, whatever the jobs' length. */
    ALL_JOBS;

    /** Each option allows more on its own kind of partition only. Either one turns the default off on both. */
    static BackgroundAcks of(Subscription subscription, boolean isOrdered) {
        if (isOrdered ? subscription.messagesPerAck() > 1 : Boolean.TRUE.equals(subscription.batchAcks())) {
            return ALL_JOBS;
        }
        boolean isOff = Boolean.FALSE.equals(subscription.batchAcks()) || subscription.messagesPerAck() == 1 || !subscription.leaseAhead();
        return isOff ? NONE : isOrdered ? PREFETCH_ONLY : SHORT_JOBS;
    }

    boolean covers(boolean areShort) {
        return this == ALL_JOBS || this == SHORT_JOBS && areShort;
    }

    boolean prefetches(boolean areShort) {
        return this == ALL_JOBS || this != NONE && areShort;
    }
}
