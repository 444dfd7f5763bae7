package dev.lockstep.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/**
 * Calls a method of a bean for each message of a queue, in a transaction that also acks the message. Any exception rolls it back.
 * <pre>
 * &#64;LockstepListener(queue = "orders", group = "payments")
 * public void pay(OrderPlaced order) { … }
 * </pre>
 * The method may take the payload, as any type that the {@link PayloadConverter} reads, a {@link dev.lockstep.worker.spi.Message} and a
 * {@link dev.lockstep.client.TransactionalHandler.Transaction}. It returns nothing or a {@link dev.lockstep.worker.spi.HandlerResult}.
 * With a {@code List<Message>} in place of payload and message, it gets all messages of a transaction in one call.
 * A {@code @Transactional} on it may choose the isolation level, the timeout and the transaction manager.
 *
 * <p>Each text may hold placeholders. An empty setting stands for its property {@code lockstep.listener.*}.
 */
@NullMarked
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface LockstepListener {
    /** The queue. It is created if it does not exist. */
    String queue();

    /** Each group gets all messages of the queue. Without one, the listener shares them with all consumers that name no group. */
    String group() default "";

    /** Whether a new group skips existing messages. */
    boolean fromNow() default false;

    /** The filter of the group, such as {@code headers.region = 'north'}. */
    String where() default "";

    /** The number of messages that are handled in parallel, at most one for each ordered partition. */
    String concurrency() default "";

    /**
     * The maximum number of messages that share a transaction. If one fails, each is handled in its own transaction, and no attempt counts
     * for the others.
     */
    String messagesPerTransaction() default "";

    /** Whether a busy listener prefetches messages: {@code true} or {@code false}. */
    String leaseAhead() default "";

    /** Seconds until the messages of a crashed application are delivered again. */
    String leaseSeconds() default "";

    /** The wait after the first failure of a message, such as {@code 500ms}. It doubles with each further one. */
    String retryDelay() default "";

    /** The longest wait after a failure, such as {@code 10m}. */
    String maxRetryDelay() default "";
}
