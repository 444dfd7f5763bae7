package dev.lockstep.hold;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** When a partition is polled again. An event, such as a push, may bring that forward. */
@NullMarked
public sealed interface Recheck {
    Recheck NOW = new After(Duration.ZERO);
    Recheck ON_EVENT = new OnEvent();

    /** The partition has a message, or will have one, after this delay. */
    record After(Duration delay) implements Recheck {
    }

    /** The partition has no further message. */
    record OnEvent() implements Recheck {
    }

    static Recheck after(Duration delay) {
        return new After(delay);
    }
}
