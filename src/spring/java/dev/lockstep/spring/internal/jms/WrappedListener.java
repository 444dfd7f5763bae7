package dev.lockstep.spring.internal.jms;

import dev.lockstep.jms.message.JmsDelivery;
import dev.lockstep.jms.message.JmsMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;

/**
 * Watches the calls of a JMS listener that has no transaction of ours. It is of the same kind as that listener, and ignores the messages of
 * other brokers.
 */
@NullMarked
abstract sealed class WrappedListener {
    /** A call of the application's listener. */
    interface Call<E extends Exception> {
        void run() throws E;
    }

    final Object listener;
    private final Consumer<JmsDelivery> before;
    private final BiConsumer<JmsDelivery, Throwable> onFailure;

    private WrappedListener(Object listener, Consumer<JmsDelivery> before, BiConsumer<JmsDelivery, Throwable> onFailure) {
        this.listener = listener;
        this.before = before;
        this.onFailure = onFailure;
    }

    /** Runs an action before each call. If it throws, the listener is not called. */
    static void beforeCalls(AbstractMessageListenerContainer container, Consumer<JmsDelivery> action) {
        install(container, action, (_, _) -> { });
    }

    /** Shows an action what a call throws, before the container learns of it. */
    static void onFailures(AbstractMessageListenerContainer container, BiConsumer<JmsDelivery, Throwable> action) {
        install(container, _ -> { }, action);
    }

    /** Replaces an earlier wrapper. */
    private static void install(AbstractMessageListenerContainer container, Consumer<JmsDelivery> before,
                                BiConsumer<JmsDelivery, Throwable> onFailure) {
        unwrapped(container).ifPresent(own -> container.setMessageListener(own instanceof SessionAwareMessageListener
            ? new SessionAware(own, before, onFailure) : new Plain(own, before, onFailure)));
    }

    /** The application's listener, whether it is wrapped or not. */
    static Optional<Object> unwrapped(AbstractMessageListenerContainer container) {
        return Optional.ofNullable(container.getMessageListener()).map(one -> one instanceof WrappedListener ours ? ours.listener : one);
    }

    final <E extends Exception> void around(Message message, Call<E> call) throws E {
        Optional<JmsDelivery> delivery = message instanceof JmsMessage ours ? ours.delivery() : Optional.empty();
        delivery.ifPresent(before);
        try {
            call.run();
        } catch (Throwable thrown) {
            delivery.ifPresent(one -> onFailure.accept(one, thrown));
            throw thrown;
        }
    }

    private static final class Plain extends WrappedListener implements MessageListener {
        Plain(Object listener, Consumer<JmsDelivery> before, BiConsumer<JmsDelivery, Throwable> onFailure) {
            super(listener, before, onFailure);
        }

        @Override
        public void onMessage(Message message) {
            around(message, () -> ((MessageListener) listener).onMessage(message));
        }
    }

    private static final class SessionAware extends WrappedListener implements SessionAwareMessageListener<Message> {
        SessionAware(Object listener, Consumer<JmsDelivery> before, BiConsumer<JmsDelivery, Throwable> onFailure) {
            super(listener, before, onFailure);
        }

        @Override
        @SuppressWarnings("unchecked")
        public void onMessage(Message message, Session session) throws JMSException {
            around(message, () -> ((SessionAwareMessageListener<Message>) listener).onMessage(message, session));
        }
    }
}
