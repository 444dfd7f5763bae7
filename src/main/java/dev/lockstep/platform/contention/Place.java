package dev.lockstep.platform.contention;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A call's place in the {@link Lines} of its rows, which it keeps over its attempts. The monitor of {@link LockWaitQueue} guards it. */
@NullMarked
final class Place {
    /**
     * The stage of a call. A {@code FOLLOWING} call waits in its thread for an older one. An {@code ALONE} call runs its own transaction.
     */
    enum Stage { ARRIVED, FOLLOWING, QUEUED, BATCHED, ALONE }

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

    Stage stage = Stage.ARRIVED;
    long stageSince;
    /** Completes when the stage changes or the call has left. Null while nobody waits for that. */
    @Nullable CompletableFuture<Boolean> moved;
    /** Whether the call has asked for its turn in the {@link AppendOrder}. */
    boolean keepsOrder;
    /** Names the queue of batches that the call is in, or wants to join. Null if it needs a transaction of its own. */
    @Nullable Object batches;
    /** Whether there was an older call when this call joined its queue of batches. */
    volatile boolean hadOlder;
    /** Stays set after the slow batch has ended, because the older call must then still take its locks. */
    boolean wasBehindSlowBatch;
    /** Whether a batch has answered the call. */
    volatile boolean isAnswered;

    Place(long number, long since, Footprint footprint) {
        this.number = number;
        this.since = since;
        this.stageSince = since;
        this.footprint = footprint;
    }

    CompletableFuture<Boolean> nextMove() {
        if (moved == null) {
            moved = new CompletableFuture<>();
        }
        return moved;
    }
}
