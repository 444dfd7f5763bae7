package dev.lockstep.hold;

import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** What the renewal of a lease has found. */
@NullMarked
public sealed interface Renewal {
    /** The lease covers all its messages. */
    record Whole() implements Renewal {
    }

    /** On a work queue, an operator may release or skip one message while the others keep the lease. */
    record OfMessages(Set<Long> offsets) implements Renewal {
    }

    record Lost() implements Renewal {
    }

    default boolean covers(long offset) {
        return switch (this) {
            case Whole _ -> true;
            case OfMessages(Set<Long> offsets) -> offsets.contains(offset);
            case Lost _ -> false;
        };
    }
}
