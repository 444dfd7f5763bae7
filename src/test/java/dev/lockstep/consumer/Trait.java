package dev.lockstep.consumer;

/** What a {@link Variant} has switched on, or is able to do. */
public enum Trait {
    /** It reads an ordered queue, and not a work queue. */
    ORDERED,
    PREFETCH,
    /** A handler in regular mode whose {@code maxInFlight} is above its concurrency. */
    MAX_IN_FLIGHT,
    /** Up to {@link Driver#MESSAGES_PER_TRANSACTION} messages share a transaction. */
    SHARED,
    /** Its jobs write through JPA, and not through JDBC. */
    JPA,
    /** A job runs in the transaction of its ack. */
    TRANSACTIONAL,
    /** A job can register callbacks with its transaction. */
    CALLBACKS,
    /** A job can return a {@code HandlerResult}. */
    RESULTS,
    /** With one thread it keeps the order even on a work queue, as Jakarta Messaging promises. */
    FIFO
}
