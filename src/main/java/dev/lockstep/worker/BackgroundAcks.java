package dev.lockstep.worker;

import dev.lockstep.internal.AckWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Commits the acks of jobs whose slots have gone on. An ack is sent at once, or with the others that come during a commit. */
@NullMarked
final class BackgroundAcks {
    /**
     * A job that has completed without a step.
     *
     * @param settleAlone settles it in a step of its own, and returns whether the rest of its lease can be handled
     * @param onEnd must not throw. It learns whether the ack is confirmed
     */
    record Finished(HandlerCall call, Disposition disposition, AckWindow window, BooleanSupplier settleAlone, Consumer<Boolean> onEnd) {
    }

    private final Executor threads;
    private final Consumer<List<Finished>> confirm;
    private final Consumer<Throwable> failed;
    /** In order, and with those of the commit under way. */
    private final List<Finished> pending = new ArrayList<>();

    /** @param confirm ends each of the jobs, even if it throws */
    BackgroundAcks(Executor threads, Consumer<List<Finished>> confirm, Consumer<Throwable> failed) {
        this.threads = threads;
        this.confirm = confirm;
        this.failed = failed;
    }

    /** Blocks while too many acks are pending, unless the thread is interrupted. */
    void submit(Finished job) {
        if (addAsFirst(job)) {
            try {
                threads.execute(this::drain);
            } catch (RuntimeException | Error noThread) {
                drain();
            }
        }
    }

    private synchronized boolean addAsFirst(Finished job) {
        try {
            while (pending.size() >= AckWindow.MAX_JOBS) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        pending.add(job);
        return pending.size() == 1;
    }

    synchronized boolean isDone() {
        return pending.isEmpty();
    }

    private void drain() {
        int ended;
        do {
            ended = 0;
            try {
                List<Finished> batch = oldest();
                ended = batch.size();
                confirm.accept(batch);
            } catch (RuntimeException | Error e) {
                Completer.report(failed, e);
            }
        } while (removeAndGoOn(ended));
    }

    private synchronized List<Finished> oldest() {
        return List.copyOf(pending.subList(0, Math.min(pending.size(), AckWindow.MAX_PER_CALL)));
    }

    /** Allocates nothing, so that it works with a full heap. */
    private synchronized boolean removeAndGoOn(int ended) {
        for (int i = ended - 1; i >= 0; i--) {
            pending.remove(i);
        }
        notifyAll();
        return !pending.isEmpty();
    }
}
