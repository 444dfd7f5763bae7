package dev.lockstep.worker.spi;

import org.jspecify.annotations.NullMarked;

/**
 * For a handler of a {@link HandlerRegistration} whose concurrency is a default that nobody has chosen. If the connection pool is too small
 * for all such handlers, they take turns instead of being refused.
 */
@NullMarked
public interface PoolSharing {
    /** Asked once, at the registration. It has no effect in regular mode. */
    boolean sharesPool();
}
