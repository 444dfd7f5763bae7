package dev.lockstep.spring.internal.argument;

import dev.lockstep.worker.spi.Message;
import java.util.HashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.support.GenericMessage;
import org.springframework.messaging.support.MessageHeaderAccessor;

/** Gives a message the types of Spring Messaging. An application may exclude that library, so only this class names them. */
@NullMarked
final class SpringMessages {
    static final String MESSAGE = "org.springframework.messaging.Message";
    static final String GENERIC_MESSAGE = "org.springframework.messaging.support.GenericMessage";
    static final String HEADERS = "org.springframework.messaging.MessageHeaders";
    static final String ACCESSOR = "org.springframework.messaging.support.MessageHeaderAccessor";

    private SpringMessages() {
    }

    /** Spring would invent an id and a timestamp for each delivery. */
    private static final class Headers extends MessageHeaders {
        private static final long serialVersionUID = 1;

        Headers(Message message) {
            super(new HashMap<>(message.headers()), message.id(), message.createdAt().toEpochMilli());
        }
    }

    static Object message(Message message, @Nullable Object payload) {
        if (payload == null) {
            throw new IllegalArgumentException("the payload is null, which Spring's Message cannot hold");
        }
        return new GenericMessage<>(payload, new Headers(message));
    }

    static Object headers(Message message) {
        return new Headers(message);
    }

    static Object accessor(Message message) {
        return new MessageHeaderAccessor(new GenericMessage<>(message.payload(), new Headers(message)));
    }
}
