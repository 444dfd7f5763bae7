package dev.lockstep.internal;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Tells a delay from a time in milliseconds since 1970. The SQL function {@code options_fault} has the same limit. */
@NullMarked
public final class Delays {
    /** 50 years. A new push with a longer delay is refused, and an ack gets a warning. */
    public static final Duration PLAUSIBLE = Duration.ofDays(18_263);

    private Delays() {
    }
}
