package dev.lockstep.worker;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Finishes messages whose slots have gone on to the next: with a settlement in regular mode, or with the report of a transaction whose
 * pushes are on a detour. Both mostly wait for a commit.
 */
@NullMarked
final class Completer {
    private final Executor threads;
    private final IntSupplier most;
    private final Consumer<Throwable> failed;
    private int pending;

    /** {@code most} limits the number of pending completions. */
    Completer(Executor threads, IntSupplier most, Consumer<Throwable> failed) {
        this.threads = threads;
        this.most = most;
        this.failed = failed;
    }

    /** Completes a message in another thread. Blocks while too many are pending, unless the thread is interrupted. */
    void submit(Runnable rest) {
        after(CompletableFuture.completedFuture(true), rest);
    }

    /** Like {@link #submit}, but only after the condition has completed. */
    @SuppressWarnings("FutureReturnValueIgnored") // the action throws nothing
    void after(CompletableFuture<?> condition, Runnable rest) {
        enter();
        condition.whenComplete((any, failure) -> {
            try {
                threads.execute(() -> run(rest));
            } catch (RuntimeException | Error noThread) {
                run(rest);
            }
        });
    }

    synchronized boolean isDone() {
        return pending == 0;
    }

    /** Blocks while too many completions are pending. With one slot, this keeps the settlements in order. */
    synchronized void awaitRoom() {
        try {
            while (pending >= most.getAsInt()) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void enter() {
        awaitRoom();
        pending++;
    }

    private void run(Runnable rest) {
        try {
            rest.run();
        } catch (RuntimeException | Error e) {
            failed.accept(e);
        } finally {
            leave();
        }
    }

    private synchronized void leave() {
        pending--;
        notifyAll();
    }
}
