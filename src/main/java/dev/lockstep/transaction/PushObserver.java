package dev.lockstep.transaction;

import org.jspecify.annotations.NullMarked;

/** A resource of a transaction, under this class, that learns of the pushes in the steps of Java callers. */
@NullMarked
@FunctionalInterface
public interface PushObserver {
    void beforePush(String queue);
}
