package dev.lockstep.client;

import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * The options that {@link Subscription} has got since its release. A released record cannot get another component, so its field
 * {@code observer} holds them around the real observer.
 */
@NullMarked
record AddedOptions(ConsumerObserver observer, boolean batchAcks, int messagesPerAck) implements ConsumerObserver {
    AddedOptions {
        Objects.requireNonNull(observer, "observer");
    }

    static AddedOptions of(ConsumerObserver field) {
        return field instanceof AddedOptions options ? options : new AddedOptions(field, false, 1);
    }

    /** The defaults leave no trace, so such a subscription equals one from a constructor. */
    ConsumerObserver toField() {
        return batchAcks || messagesPerAck > 1 ? this : observer;
    }
}
