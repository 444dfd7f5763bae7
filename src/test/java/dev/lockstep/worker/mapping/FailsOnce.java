package dev.lockstep.worker.mapping;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueDefinition;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Retry;
import dev.lockstep.worker.spi.Subscribe;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** Logs a line in each attempt, and fails in the first: with a mapper's exception if the payload is a text. */
public abstract class FailsOnce implements MessageHandler<Message> {
    @Override
    public HandlerResult onMessage(Message message, HandlerContext context) {
        noteOrder(message);
        LoggerFactory.getLogger(FailsOnce.class).info("charging, attempt " + context.attempt());
        if (context.attempt() > 1) {
            return HandlerResult.completed();
        }
        try {
            throw new IOException("the bank " + new ObjectMapper().readValue(message.payload(), Integer.class) + " is closed");
        } catch (IOException e) {
            throw new IllegalStateException("no payment", e);
        }
    }

    void noteOrder(Message message) {
        MDC.put("order", message.transactionId());
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface NamesOrder {
    }

    @NamesOrder
    @Interceptor
    @Priority(Interceptor.Priority.APPLICATION)
    public static class OrderInMdc {
        @AroundInvoke
        Object around(InvocationContext call) throws Exception {
            try (MDC.MDCCloseable entry = MDC.putCloseable("order", ((Message) call.getParameters()[0]).transactionId())) {
                return call.proceed();
            }
        }
    }

    @NamesOrder
    @ApplicationScoped
    @QueueHandler(queue = "fails-intercepted", group = "g", subscription = Subscribe.ALL, concurrency = 1, retry = @Retry(delayMillis = 1))
    public static class Intercepted extends FailsOnce {
        @Override
        void noteOrder(Message message) {
            // its interceptor does
        }
    }

    @NamesOrder
    @ApplicationScoped
    @QueueHandler(queue = "fails-audit", group = "g", concurrency = 1)
    public static class Audit implements MessageHandler<Message> {
        @Override
        public HandlerResult onMessage(Message message, HandlerContext context) {
            MDC.put("order", "of the audit");
            return HandlerResult.completed();
        }
    }

    /** Calls an intercepted handler before it sets its own context. */
    @ApplicationScoped
    @QueueHandler(queue = "fails-delegating", group = "g", subscription = Subscribe.ALL, concurrency = 1, retry = @Retry(delayMillis = 1))
    public static class Delegating extends FailsOnce {
        @Inject
        Audit audit;

        @Override
        public HandlerResult onMessage(Message message, HandlerContext context) {
            audit.onMessage(message, context);
            return super.onMessage(message, context);
        }
    }

    @ApplicationScoped
    @QueueDefinition(name = "fails-in-order", options = "retryBackoff={\"initialMs\":123,\"jitter\":0}")
    @QueueHandler(queue = "fails-in-order", group = "g", subscription = Subscribe.ALL, concurrency = 1)
    public static class BacksOff extends FailsOnce {
    }

    @ApplicationScoped
    @QueueHandler(queue = "fails-transactional", group = "g", subscription = Subscribe.ALL, concurrency = 1,
        retry = @Retry(delayMillis = 1))
    public static class Transactional extends FailsOnce {
    }

    @ApplicationScoped
    @QueueHandler(queue = "fails-regular", group = "g", subscription = Subscribe.ALL, mode = Mode.REGULAR, concurrency = 1,
        retry = @Retry(delayMillis = 1))
    public static class Regular extends FailsOnce {
    }

    /** Gives a job up if its id says so. */
    public abstract static class GivesUp extends FailsOnce {
        @Override
        public HandlerResult onMessage(Message message, HandlerContext context) {
            return message.transactionId().startsWith("dead") ? HandlerResult.deadLetter("no account") : super.onMessage(message, context);
        }
    }

    @ApplicationScoped
    @QueueHandler(queue = "fails-often", group = "g", subscription = Subscribe.ALL, concurrency = 1, retry = @Retry(delayMillis = 1))
    public static class Often extends GivesUp {
    }

    @ApplicationScoped
    @QueueHandler(queue = "fails-for-good", group = "g", subscription = Subscribe.ALL, concurrency = 1)
    public static class ForGood extends GivesUp {
    }
}
