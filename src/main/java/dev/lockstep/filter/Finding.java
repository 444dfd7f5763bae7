package dev.lockstep.filter;

import dev.lockstep.filter.MessageFilter.Subject;
import org.jspecify.annotations.NullMarked;

/** Whether a search finds a message. */
@NullMarked
public enum Finding {
    MATCH,
    NO_MATCH,
    /** It depends on a payload that cannot be decrypted, or on a JMS body that no filter can read. */
    UNREADABLE;

    /** Applies a filter to a message whose payload is decrypted, but otherwise as it is stored. */
    public static Finding of(MessageFilter filter, Subject stored) {
        String payload = stored.payload();
        String body = payload == null || !filter.readsPayload() ? null : JmsBodies.read(stored.headers(), payload).orElse(null);
        // without a payload, a filter takes its conditions on data for true
        if (!filter.matches(new Subject(stored.queue(), stored.partition(), stored.transactionId(), stored.headers(), body))) {
            return NO_MATCH;
        }
        return body == null && filter.readsPayload() ? UNREADABLE : MATCH;
    }

    /** The finding of two filters that must both hold. */
    public Finding and(Finding other) {
        return this == MATCH || other == NO_MATCH ? other : this;
    }
}
