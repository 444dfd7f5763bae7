package dev.lockstep.worker.spi;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Says which messages a {@link MessageHandler} or a {@link ListHandler} handles, and how. A value that is out of range stops the deployment
 * with a message that names the handler.
 *
 * <p>Configuration of the handler's deployment overrides each value here and of {@link Retry}. The property has the name of the class, of the
 * annotation and of the value: {@code com.example.OrderHandler/QueueHandler/concurrency=8}, {@code com.example.OrderHandler/Retry/delayMillis=500}.
 * Any source of MicroProfile Config may set it. The environment variable for the first one is
 * {@code COM_EXAMPLE_ORDERHANDLER_QUEUEHANDLER_CONCURRENCY}.
 *
 * <p>A busy handler of a work queue prefetches messages. If the lease of such a message expires or is released by an operator, its
 * {@code deliveryAttempt} can rise although no handler has seen it.
 *
 * <p>If a transactional handler of an ordered partition crashes the server, the first crash does not count toward {@code maxDeliveries}.
 *
 * <p>A handler that returns null fails its attempt. A push to a queue that is being deleted or stays locked is a conflict, like a
 * deadlock: the handler runs again, and only ten conflicts in a row count as a failure.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface QueueHandler {
    /** The queue. It is created with the default options if it does not exist. */
    String queue();

    /**
     * The consumer group. Without one the handler shares the queue with all other consumers that name no group. The deployment fails if
     * another of its handlers has the same queue and group.
     */
    String group() default "";

    /**
     * The filter of the group, such as {@code headers.region = 'north' and data.weight >= 2.5}. It needs a {@link #group}. If the group
     * reads the queue with another filter or without one, the handler gets no message, and the log says why.
     */
    String where() default "";

    /** Where a new group starts. Without a group, always at the first message. */
    Subscribe subscription() default Subscribe.DEFAULT;

    Mode mode() default Mode.TRANSACTIONAL;

    /** How many messages this handler processes at once on each node, 1 to 1000: of a work queue, or each of another partition. */
    int concurrency() default 1;

    /**
     * The most messages in a list of a {@link ListHandler}, 1 to 1000. A {@link MessageHandler} gets a transaction for each message,
     * whatever this says. In regular mode it must be 1.
     */
    int messagesPerTransaction() default 1;

    /**
     * How many messages this handler may hold at once on each node: those that it processes, and in regular mode those that are leased
     * with them and come next. From the concurrency to 100,000. With 0, a busy handler prefetches from a work queue, and does not
     * wait for the acks of jobs of less than 5 ms that have no partition. It also prefetches such short jobs from an ordered partition.
     * Transactional mode has {@link #messagesPerTransaction} instead.
     */
    int maxInFlight() default 0;

    /**
     * How many finished jobs of an ordered partition a crash may repeat in regular mode, 1 to 1000. With 1, a job starts only when the ack
     * before it is confirmed. With more, a slot handles up to this many jobs of any length before it waits, as far as {@link #maxInFlight}
     * lets it lease them together. It has no effect on a queue with limits or {@code maxDeliveries}, or while steps are recorded. In
     * transactional mode it must be 1.
     */
    int messagesPerAck() default 1;

    /**
     * The seconds of the lease in regular mode and on a work queue, which is renewed while the handler runs: 0 for the queue's
     * leaseTime, otherwise 1 to 86,400.
     */
    long leaseSeconds() default 0;

    /**
     * The seconds after which a transactional handler is interrupted, its work is rolled back and its attempt fails: 0 for the server's
     * transaction timeout, otherwise 1 to 110. It has no effect in regular mode. Set this or {@link #timeout}, not both.
     */
    int timeoutSeconds() default 0;

    /**
     * The time after which a call is interrupted and its attempt fails, such as {@code 500ms}, {@code 30s}, {@code 10m}, {@code 2h} or
     * {@code PT2H}. In regular mode there is none unless this is set. In transactional mode it has the range and the default of
     * {@link #timeoutSeconds}.
     */
    String timeout() default "";

    /** What happens to a message after its handler has thrown an exception. */
    Retry retry() default @Retry;

    /** Whether the handler starts with its deployment. Otherwise it waits for {@link Workers#start}. */
    boolean startOnDeployment() default true;
}
