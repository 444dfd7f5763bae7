package dev.lockstep.platform.batch;

import dev.lockstep.platform.contention.BatchTurn;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.NullMarked;

/** A call that waits for its result, or for its turn to run a batch. */
@NullMarked
final class PendingCall<C, R> {
    private final C call;
    private final List<Object> locks;
    private final BatchTurn turn;
    private final CompletableFuture<Optional<R>> result = new CompletableFuture<>();
    private final CompletableFuture<Boolean> lead = result.handle((done, failed) -> false);

    /** @param locks see {@link BatchedCall#locks} */
    PendingCall(C call, Collection<?> locks, BatchTurn turn) {
        this.turn = turn;
        this.call = call;
        this.locks = List.copyOf(locks);
    }

    C call() {
        return call;
    }

    List<Object> locks() {
        return locks;
    }

    BatchTurn turn() {
        return turn;
    }

    boolean needsAnyOf(Set<Object> others) {
        return !others.isEmpty() && locks.stream().anyMatch(others::contains);
    }

    /** Waits. Returns true if this caller must run a batch, false if the call is done. */
    boolean awaitLead() {
        return lead.join();
    }

    /** Whether it neither leads nor is done. */
    boolean isWaiting() {
        return !lead.isDone();
    }

    void lead() {
        lead.complete(true);
    }

    void complete(Optional<R> value) {
        value.ifPresent(_ -> turn.end());
        result.complete(value);
    }

    void fail(RuntimeException failure) {
        turn.end();
        result.completeExceptionally(failure);
    }

    /** Fails the call if the batch ended without answering it. */
    void failIfNotDone() {
        if (!result.isDone()) {
            result.completeExceptionally(new IllegalStateException("the batch ended without a result for this call"));
        }
    }

    Optional<R> result() {
        try {
            return result.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }
}
