package dev.lockstep.client.internal;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads the W3C header {@code traceparent}. */
@NullMarked
public final class TraceParents {
    private static final Pattern UNSAMPLED = Pattern.compile("00-.{32}-.{16}-.[02468ace]");

    private TraceParents() {
    }

    /** A step in a sampled trace shares no call, so that it has a span of its own. */
    public static boolean isSampled(@Nullable String traceparent) {
        return traceparent != null && !UNSAMPLED.matcher(traceparent).matches();
    }
}
