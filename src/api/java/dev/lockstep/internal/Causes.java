package dev.lockstep.internal;

import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Walks the causes of an exception. */
@NullMarked
public final class Causes {
    /** The causes of an application's exception may form a circle. */
    private static final int MAX_DEPTH = 50;

    private Causes() {
    }

    /** The exception and its causes, from the outermost to the innermost. Empty for null. */
    public static Stream<Throwable> of(@Nullable Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_DEPTH);
    }
}
