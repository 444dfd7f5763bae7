package dev.lockstep.append;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** The end of the {@link Detours} that the messages of a committed transaction have taken. */
@NullMarked
public interface Arrival {
    /** Completes when the messages are in their queues or left to a background job, or after a long wait. It never fails. */
    CompletableFuture<?> done();

    /** Says that a sender is blocked, so the messages must not wait for others to join them. */
    void hurry();

    /** Whether a queue is no longer crowded. The sender should then wait, or its next messages would have to follow these. */
    boolean endsDetours();
}
