package dev.lockstep.internal;

import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Receives the events of a handler whose application observes none, so that the runtime can skip them. */
@NullMarked
public final class NoObservers<T> implements Consumer<T> {
    @Override
    public void accept(T event) {
        // nobody listens
    }
}
