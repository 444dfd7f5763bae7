package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.PopSizer.Sizes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Takes the messages of a queue and gives them to a handler. The ack of a message is one transaction with the step that a
 * {@link StepHandler} returns, or with the SQL of a {@link TransactionalHandler}.
 *
 * <p>Failures are logged under the name of this class: those of handlers and of the server as warnings.
 */
public final class Consumer implements RemoteLockstep.Consuming {
    private static final long RESTART_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long TICK_MILLIS = 100;
    /** So that a failure that lasts is logged about once a minute. */
    private static final int FAILURES_PER_WARNING = 12;
    /** For so long a stop waits for the answer to a pop. */
    private static final long MAX_POP_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Settles the messages of an assignment. An exception makes its thread wait before it takes more. */
    interface Handler {
        /** Returns the response to a pop, if the call that settled a message has had one; otherwise a missing node. */
        JsonNode handle(Assignment assignment);
    }

    private final ConsumerContext context;
    private final Handler handler;
    private final PrefetchBuffer buffer;
    private final Fetcher fetcher;
    private final ExecutorService fetching;
    private final ExecutorService threads;
    private final ExecutorService leases;
    private volatile Exception failure;

    Consumer(ConsumerContext context, @Nullable ThreadFactory handlerThreads, boolean takesLists, Handler handler) {
        Subscription subscription = context.subscription();
        this.context = context;
        this.handler = handler;
        this.buffer = new PrefetchBuffer(context, takesLists);
        this.fetcher = new Fetcher(context, buffer);
        this.fetching = Executors.newSingleThreadExecutor(named("lockstep-pops-of-" + subscription.queue() + "-"));
        this.threads = Executors.newFixedThreadPool(subscription.concurrency(),
            handlerThreads != null ? handlerThreads : named("lockstep-" + subscription.queue() + "-"));
        this.leases = Executors.newFixedThreadPool(2, named("lockstep-leases-of-" + subscription.queue() + "-"));
        keepRunning(leases, this::renewLeases);
        keepRunning(leases, this::releaseStale);
        for (int i = 0; i < subscription.concurrency(); i++) {
            keepRunning(threads, this::work);
        }
        keepRunning(fetching, this::fetch);
    }

    /** Starts a loop again after any error, such as a full heap. The catch block allocates nothing, so it cannot fail itself. */
    private void keepRunning(ExecutorService executor, Runnable loop) {
        executor.execute(() -> {
            Throwable error = null;
            while (true) {
                try {
                    LockSupport.parkNanos(error == null ? 0 : RESTART_NANOS);
                    if (error != null) {
                        report(error);
                    }
                    loop.run();
                    return;
                } catch (Throwable e) {
                    if (error != null && context.isClosing()) {
                        return;
                    }
                    error = e;
                }
            }
        });
    }

    private void report(Throwable error) {
        try {
            failure = new ExecutionException(error);
            ConsumerContext.LOG.log(System.Logger.Level.WARNING,
                "Queue " + context.subscription().queue() + ": a thread of the consumer starts again after " + error, error);
        } catch (Throwable ignored) {
            // the consumer must go on even if logging does not
        }
    }

    private void renewLeases() {
        while (!threads.isTerminated()) {
            buffer.leases().forEach(Lease::renewIfDue);
            try {
                threads.awaitTermination(TICK_MILLIS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException stopped) {
                return;
            }
        }
    }

    private void releaseStale() {
        while (!threads.isTerminated()) {
            buffer.evictStale();
            try {
                threads.awaitTermination(context.releases().sendPending() ? TICK_MILLIS : 10 * TICK_MILLIS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException stopped) {
                return;
            }
        }
    }

    private static ThreadFactory named(String prefix) {
        AtomicInteger number = new AtomicInteger();
        return work -> new Thread(work, prefix + number.incrementAndGet());
    }

    /**
     * Takes no more messages, and waits until the handlers have ended. What they did is committed, and what they have not begun is given
     * back. Must not be called by a handler.
     */
    @Override
    public void close() {
        long start = System.nanoTime();
        context.close();
        buffer.close();
        if (fetcher.isInIdleWait()) {
            fetching.shutdownNow();
        }
        boolean interrupted = end(threads, Long.MAX_VALUE, true);
        interrupted |= end(fetching, MAX_POP_NANOS - (System.nanoTime() - start), false);
        interrupted |= end(leases, MAX_POP_NANOS, false);
        buffer.evictStale();
        context.releases().finish();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for threads, and interrupts them after some time. Returns whether this thread was interrupted. */
    private static boolean end(ExecutorService ending, long nanos, boolean passesInterruptOn) {
        ending.shutdown();
        boolean interrupted = false;
        for (long limit = nanos; !ending.isTerminated(); limit = interrupted ? limit : Long.MAX_VALUE) {
            try {
                if (!ending.awaitTermination(limit, TimeUnit.NANOSECONDS)) {
                    ending.shutdownNow();
                }
            } catch (InterruptedException e) {
                interrupted = true;
                if (passesInterruptOn) {
                    ending.shutdownNow();
                }
            }
        }
        return interrupted;
    }

    @Override
    public Optional<Exception> failure() {
        return Optional.ofNullable(failure);
    }

    private void fetch() {
        int failures = 0;
        for (Optional<Sizes> wanted = buffer.awaitDemand(); wanted.isPresent(); wanted = buffer.awaitDemand()) {
            try {
                boolean hasMessages = fetcher.pop(wanted.get());
                if (failures > 0 || !hasMessages && buffer.isIdle()) {
                    failure = null;
                }
                failures = 0;
                if (!hasMessages) {
                    // after a failure, only a pop can show that the consumer works again
                    fetcher.awaitMessages(() -> failure == null);
                }
            } catch (RuntimeException | IOException | InterruptedException e) {
                if (!context.isClosing()) {
                    pauseAfter(e, ++failures);
                }
            }
        }
    }

    private void work() {
        // an error may have ended the last round before it could clean up
        buffer.leave();
        int failures = 0;
        for (List<Leased> run = buffer.take(); !run.isEmpty(); run = buffer.take()) {
            try (Assignment assignment = new Assignment(context, buffer, run)) {
                fetcher.store(handler.handle(assignment));
                failures = 0;
                failure = null;
            } catch (RuntimeException e) {
                pauseAfter(e, ++failures);
            } finally {
                buffer.leave();
            }
        }
    }

    private void pauseAfter(Exception e, int failures) {
        failure = e;
        ConsumerContext.LOG.log(failures % FAILURES_PER_WARNING == 1 ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG,
            "Queue " + context.subscription().queue() + ": " + e, e);
        context.awaitClosing(Math.min(5000, 100L << Math.min(failures, 6)));
    }
}
