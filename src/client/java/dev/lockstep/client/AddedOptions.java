package dev.lockstep.client;

import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * The options that were added to {@link Subscription} after its release. A released record cannot gain a component, so this record wraps
 * the real observer and is stored in the field {@code observer}.
 */
@NullMarked
record AddedOptions(ConsumerObserver observer, boolean batchAcks, int messagesPerAck) implements ConsumerObserver {
    AddedOptions {
        Objects.requireNonNull(observer, "observer");
    }

    static AddedOptions of(ConsumerObserver field) {
        return field instanceof AddedOptions options ? options : new AddedOptions(field, false, 1);
    }

    /** Returns the bare observer if all options have their defaults, so that the subscription equals one from a constructor. */
    ConsumerObserver toField() {
        return batchAcks || messagesPerAck > 1 ? this : observer;
    }
}
