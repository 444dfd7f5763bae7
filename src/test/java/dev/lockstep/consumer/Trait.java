package dev.lockstep.consumer;

/** What a {@link Variant} has switched on, or is able to do. */
public enum Trait {
    /** It reads an ordered queue, and not a work queue. */
    ORDERED,
    PREFETCH,
    /** Its threads do not wait for the acks of a work queue. */
    BATCH_ACKS,
    /** It acks several messages of an ordered partition together. */
    MESSAGES_PER_ACK,
    /** Its queue has {@code maxDeliveries}, so each ack has a call of its own. */
    UNSHARED_ACKS,
    /** A handler in regular mode whose {@code maxInFlight} is above its concurrency. */
    MAX_IN_FLIGHT,
    /** Its method takes a list of up to {@link Driver#MESSAGES_PER_TRANSACTION} messages, and runs their jobs in turn. */
    LISTS,
    /** It sets {@code messagesPerTransaction}, but its method takes one message. */
    UNUSED_LIST_OPTION,
    /** Its calls time out after {@link Driver#TIMEOUT}. Only cases that ask for this trait get such a variant. */
    TIMEOUT,
    /** A job can ask whether it should stop. */
    STOP_SIGNAL,
    /** Its jobs write through JPA, and not through JDBC. */
    JPA,
    /** A job runs in the transaction of its ack. */
    TRANSACTIONAL,
    /** A job can register callbacks with its transaction. */
    CALLBACKS,
    /** Spring manages the transactions that a job begins itself. */
    SPRING,
    /** It runs in the application's own JMS container, which decides how a stop ends a call. */
    JMS_CONTAINER,
    /** A job can return a {@code HandlerResult}. */
    RESULTS,
    /** With one thread it keeps the order even on a work queue, as Jakarta Messaging promises. */
    FIFO
}
