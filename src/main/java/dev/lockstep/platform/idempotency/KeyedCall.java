package dev.lockstep.platform.idempotency;

import dev.lockstep.platform.batch.BatchedCall;

/** A call that can share a transaction, and may have an {@code Idempotency-Key}. */
public interface KeyedCall<R> extends BatchedCall {
    /** Null if it has none. */
    IdempotencyKey key();

    /** The body of the response to keep; null if the call is refused and has written nothing. */
    Object response(R result);

    /** Whether its service keeps the response, by {@link IdempotentCalls#keep}. */
    default boolean isKeptByService() {
        return false;
    }
}
