package dev.lockstep.platform.error;

import org.jspecify.annotations.NullMarked;

/** The value of the header {@code Retry-After}. It tells filters why a call was refused, whatever form the route gives the body. */
@NullMarked
public record RetryAfter(int seconds, ErrorCode why) {
    /** Returns the header's value as the client receives it. */
    @Override
    public String toString() {
        return Integer.toString(seconds);
    }
}
