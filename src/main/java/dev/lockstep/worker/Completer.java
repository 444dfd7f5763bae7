package dev.lockstep.worker;

import dev.lockstep.append.Arrival;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finishes messages whose slots have gone on to the next: with a settlement in regular mode, or with the report of a transaction whose
 * pushes are on a detour. Both mostly wait for a commit.
 */
@NullMarked
final class Completer {
    /** A report holds neither a lease nor a connection. The more may wait, the more pushes are appended together. */
    private static final int REPORTS_PER_SLOT = 8;

    private final Executor threads;
    private final IntSupplier slots;
    private final Consumer<Throwable> failed;
    private final Deque<Runnable> ready = new ArrayDeque<>();
    private final Set<Arrival> unhurried = new HashSet<>();
    private int pending;
    private int running;

    /** At most as many completions run at once as the handler has {@code slots}. */
    Completer(Executor threads, IntSupplier slots, Consumer<Throwable> failed) {
        this.threads = threads;
        this.slots = slots;
        this.failed = failed;
    }

    /** Completes a message in another thread. Blocks while too many are pending, unless the thread is interrupted. */
    void submit(Runnable rest) {
        enter(1);
        start(rest);
    }

    /** Like {@link #submit}, for a report that must wait for its pushes. With one slot, the reports stay in order. */
    @SuppressWarnings("FutureReturnValueIgnored") // the action throws nothing
    void after(Arrival arrival, Runnable report) {
        synchronized (this) {
            enter(slots.getAsInt() == 1 ? 1 : REPORTS_PER_SLOT);
            unhurried.add(arrival);
        }
        arrival.done().whenComplete((_, failure) -> {
            forget(arrival);
            start(report);
        });
        if (arrival.endsDetours()) {
            awaitUntil(arrival.done()::isDone);
        }
    }

    private synchronized void forget(Arrival arrival) {
        unhurried.remove(arrival);
    }

    synchronized boolean isDone() {
        return pending == 0;
    }

    /** Blocks while too many completions are pending. With one slot, this keeps the settlements in order. */
    void awaitRoom() {
        awaitRoom(1);
    }

    private void awaitRoom(int perSlot) {
        awaitUntil(() -> pending < perSlot * slots.getAsInt());
    }

    /** Checks the condition after each completion. If none is running, only an arrival can bring the next. */
    private synchronized void awaitUntil(BooleanSupplier condition) {
        try {
            while (!condition.getAsBoolean()) {
                if (running == 0) {
                    unhurried.forEach(Arrival::hurry);
                    unhurried.clear();
                }
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void enter(int perSlot) {
        awaitRoom(perSlot);
        pending++;
    }

    private void start(Runnable rest) {
        synchronized (this) {
            if (running >= slots.getAsInt()) {
                ready.add(rest);
                return;
            }
            running++;
        }
        try {
            threads.execute(() -> runFrom(rest));
        } catch (RuntimeException | Error noThread) {
            runFrom(rest);
        }
    }

    private void runFrom(Runnable first) {
        for (Runnable rest = first; rest != null; rest = leaveAndTakeNext()) {
            try {
                rest.run();
            } catch (RuntimeException | Error e) {
                report(failed, e);
            }
        }
    }

    static void report(Consumer<Throwable> failed, Throwable failure) {
        try {
            failed.accept(failure);
        } catch (RuntimeException | Error ignored) {
            // with a full heap even logging fails, and the other completions must still run
        }
    }

    private synchronized @Nullable Runnable leaveAndTakeNext() {
        pending--;
        notifyAll();
        if (ready.isEmpty()) {
            running--;
        }
        return ready.poll();
    }
}
