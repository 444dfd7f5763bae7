package dev.lockstep.platform.contention;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** A call's place in the {@link Lines} of its rows, which it keeps over its attempts. The monitor of {@link LockWaitQueue} guards it. */
@NullMarked
final class Place {
    /** In the order of arrival. */
    final long number;
    final long since;
    final Footprint footprint;
    /** Completes when the call has left. */
    final CompletableFuture<Void> left = new CompletableFuture<>();

    CompletableFuture<WakeReason> wakeReason = new CompletableFuture<>();
    long queuedAt;
    /** How often it was queued. */
    int waits;
    boolean holdsThread;
    long bytes;
    boolean hasPermit;
    /** Whether an attempt of its own has run into a lock timeout. */
    boolean hasMetLock;
    /** Whether it has met a lock, or has waited behind a call that did so while that lock was still held. */
    boolean isHeldUp;
    /** Whether it is queued, and an earlier call has to end first. */
    boolean isFollowing;
    boolean hasLeft;

    Place(long number, long since, Footprint footprint) {
        this.number = number;
        this.since = since;
        this.footprint = footprint;
    }
}
