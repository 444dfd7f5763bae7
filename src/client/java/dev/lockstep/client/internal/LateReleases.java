package dev.lockstep.client.internal;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** How long a library retries a release. Even after a lease has expired, its release still undoes the delivery attempt. */
@NullMarked
public final class LateReleases {
    private static final long RETRY_AFTER_EXPIRY = TimeUnit.MINUTES.toNanos(10);

    private LateReleases() {
    }

    /** Whether to give up on a lease that has expired so many nanoseconds ago. */
    public static boolean areUseless(long sinceExpiry) {
        return sinceExpiry > RETRY_AFTER_EXPIRY;
    }
}
