package dev.lockstep.jms.adapter;

import dev.lockstep.internal.JmsQueues;
import dev.lockstep.internal.SequentialHandler;
import dev.lockstep.jms.broker.Source;
import dev.lockstep.jms.message.AllowedClasses;
import dev.lockstep.jms.message.JmsMessage;
import dev.lockstep.jms.message.MessageMapping;
import dev.lockstep.queues.Head;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerRegistration;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.PoolSharing;
import dev.lockstep.worker.spi.Subscribe;
import jakarta.ejb.EJBException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageListener;
import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Calls a message-driven bean as a handler. A container-managed bean joins the handler's transaction. {@code beforeDelivery} is never
 * called, because it would begin a second one.
 */
@NullMarked
record BeanHandler(MessageEndpointFactory beans, Source source, ServerTransport transport, AllowedClasses allowed,
                   BeanContext beanContext, boolean sharesPool)
        implements MessageHandler<Message>, SequentialHandler, PoolSharing, JmsQueues.Bean {
    static boolean isTransacted(MessageEndpointFactory beans) throws NoSuchMethodException {
        return beans.isDeliveryTransacted(MessageListener.class.getMethod("onMessage", jakarta.jms.Message.class));
    }

    HandlerRegistration start(BeanOptions bean, int usualConcurrency) throws NoSuchMethodException {
        Map<String, Object> options = bean.ofHandler(usualConcurrency, isTransacted(beans));
        options.putAll(Map.<String, Object>of("queue", source.destination().queue(), "group", source.group(), "subscription",
            Subscribe.NEW, "mode", isTransacted(beans) ? Mode.TRANSACTIONAL : Mode.REGULAR));
        return HandlerRegistration.start(beans.getEndpointClass(), options, source.leavesOthers()
            ? new HandlerRegistration.Selecting(source.selector(), this) : this, beanContext);
    }

    @Override
    public HandlerResult onMessage(Message stored, HandlerContext context) throws Exception {
        Head head = new Head(stored.id(), stored.queue(), stored.partition(), stored.offset(), stored.createdAt(), stored.headers());
        if (source.passes(head)) {
            return HandlerResult.completed();
        }
        if (source.hasExpired(head, stored.transactionId())) {
            return HandlerResult.deadLetter(Source.EXPIRED);
        }
        JmsMessage message;
        MessageEndpoint bean;
        try {
            message = MessageMapping.message(head, stored.payload(), context.attempt(), allowed);
            bean = beans.createEndpoint(null);
        } catch (MessageFormatException e) {
            return HandlerResult.deadLetter(String.valueOf(e.getMessage()));
        } catch (UnavailableException e) {
            return HandlerResult.abandon(e.toString());
        }

        try {
            transport.deliver(context, () -> ((MessageListener) bean).onMessage(message));
            return HandlerResult.completed();
        } catch (EJBException wrapped) {
            // a dead letter should say what the bean has thrown
            if (wrapped.getCause() instanceof Error error) {
                throw error;
            }
            throw wrapped.getCause() instanceof Exception thrown ? thrown : wrapped;
        } finally {
            bean.release();
        }
    }
}
