package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.RemoteLockstep;
import dev.lockstep.client.internal.consumer.PopSizer.Sizes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The threads of a consumer, and what each of them does. */
@NullMarked
public final class ConsumerLoops implements RemoteLockstep.Consuming {
    private static final long RESTART_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long TICK_MILLIS = 100;
    private static final int WATCHERS = 3;
    /** For so long a stop waits for the answer to a pop. */
    private static final long MAX_POP_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** An interrupted stop waits this long for the outstanding acks. */
    private static final long LAST_ACKS_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Settles the messages of an assignment. An exception makes its thread wait before it takes more. */
    public interface Handler {
        void handle(Assignment assignment);
    }

    private final ConsumerContext context;
    private final Handler handler;
    private final PrefetchBuffer buffer;
    private final Fetcher fetcher;
    private final Completer completer;
    private final ExecutorService fetching;
    private final HandlerThreads threads;
    private final Renewals renewals;
    private final ExecutorService watching;

    /**
     * Starts the threads.
     *
     * @param handlerThreads null for platform threads
     * @param timeout of a handler's call; null for none
     */
    public ConsumerLoops(ConsumerContext context, @Nullable ThreadFactory handlerThreads, @Nullable Duration timeout,
                  Function<Completer, Handler> handlerWith) {
        String queue = context.subscription().queue();
        this.context = context;
        this.buffer = new PrefetchBuffer(context);
        this.fetcher = new Fetcher(context, buffer);
        boolean batchAcks = !context.isTransactional();
        this.watching = Executors.newFixedThreadPool(batchAcks ? WATCHERS + 1 : WATCHERS, named("lockstep-leases-of-" + queue + "-"));
        ThreadFactory ackThreads = named("lockstep-acks-of-" + queue + "-");
        this.completer = new Completer(context, buffer, fetcher, batchAcks ? createdIn(watching, ackThreads) : ackThreads);
        this.handler = handlerWith.apply(completer);
        this.fetching = Executors.newSingleThreadExecutor(named("lockstep-pops-of-" + queue + "-"));
        this.threads = new HandlerThreads(context, buffer,
            handlerThreads != null ? handlerThreads : named("lockstep-" + queue + "-"), new Work());
        this.renewals = new Renewals(named("lockstep-renewals-of-" + queue + "-"));
        watching.execute(() -> keepRunning(() -> repeat(this::renew)));
        watching.execute(() -> keepRunning(() -> repeat(() -> threads.watch(timeout))));
        watching.execute(() -> keepRunning(() -> repeat(this::releaseStale)));
        threads.start();
        if (context.isTransactional()) {
            // a second run of its jobs does no harm, so the server may end their leases early
            context.calls().startHeartbeats();
        }
        fetching.execute(() -> keepRunning(this::fetch));
    }

    /** Starts a loop again after any error, such as a full heap. The catch block allocates nothing, so it cannot fail itself. */
    private void keepRunning(Runnable loop) {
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
    }

    private void report(Throwable error) {
        try {
            context.failure().set(new ExecutionException(error));
            ConsumerContext.LOG.log(System.Logger.Level.WARNING,
                "Queue " + context.subscription().queue() + ": a thread of the consumer starts again after " + error, error);
        } catch (Throwable ignored) {
            // the consumer must go on even if logging does not
        }
    }

    /** Runs a task at each tick while there is something to watch, until the handlers' threads have ended and their acks are sent. */
    private void repeat(Runnable task) {
        try {
            while (true) {
                long rings = context.wakeup().rings();
                if (hasNothingToWatch()) {
                    context.wakeup().awaitRingAfter(rings);
                }
                if (threads.awaitEnd(TICK_MILLIS) && completer.awaitNone(TimeUnit.MILLISECONDS.toNanos(TICK_MILLIS))) {
                    return;
                }
                task.run();
            }
        } catch (InterruptedException stopped) {
            // only a consumer that is closing interrupts
        }
    }

    /** Checks the stages in the order in which a message passes through them, so that it misses no message. */
    private boolean hasNothingToWatch() throws InterruptedException {
        return !context.isClosing() && buffer.engagedSlots() == 0 && completer.awaitNone(0) && !context.releases().hasPending()
            && !context.timedOutCalls().hasAny();
    }

    private void renew() {
        renewals.sendDue(buffer.leases());
        renewals.sendDue(completer.leases());
    }

    private void releaseStale() {
        buffer.evictStale();
        if (!context.releases().sendPending()) {
            context.awaitClosing(10 * TICK_MILLIS);
        }
        if (!context.isClosing()) {
            context.releases().shortenLeases();
        }
    }

    private static ThreadFactory named(String prefix) {
        AtomicInteger number = new AtomicInteger();
        return work -> new Thread(work, prefix + number.incrementAndGet());
    }

    /**
     * Returns a factory whose threads inherit the thread-local values of the current thread, through a spare thread of the pool. If a slot
     * created them, they would keep the login of one job for the acks of all later jobs.
     */
    private static ThreadFactory createdIn(ExecutorService pool, ThreadFactory factory) {
        // starts the spare thread
        pool.execute(() -> { });
        return work -> {
            try {
                return pool.submit(() -> factory.newThread(work)).get();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return factory.newThread(work);
            } catch (ExecutionException e) {
                throw new IllegalStateException("no thread could be created", e);
            }
        };
    }

    @Override
    public void requestStop() {
        context.close();
        buffer.close();
        threads.askToStop();
    }

    @Override
    public void close() {
        long start = System.nanoTime();
        requestStop();
        if (fetcher.isInIdleWait()) {
            fetching.shutdownNow();
        }
        boolean interrupted = threads.awaitTermination();
        interrupted = sendOutstandingAcks(interrupted);
        interrupted |= end(fetching, MAX_POP_NANOS - (System.nanoTime() - start));
        interrupted |= end(watching, MAX_POP_NANOS);
        renewals.close();
        buffer.evictStale();
        context.calls().stopHeartbeats();
        context.releases().finish();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether this thread was interrupted, now or before. */
    private boolean sendOutstandingAcks(boolean wasInterrupted) {
        ExecutorService senders = completer.flush();
        boolean interrupted = wasInterrupted;
        try {
            completer.awaitNone(interrupted ? 0 : Long.MAX_VALUE);
        } catch (InterruptedException e) {
            interrupted = true;
        }
        return end(senders, LAST_ACKS_NANOS) || interrupted;
    }

    /** Waits for threads, and interrupts them after some time. Returns whether this thread was interrupted. */
    private static boolean end(ExecutorService ending, long nanos) {
        ending.shutdown();
        boolean interrupted = false;
        for (long limit = nanos; !ending.isTerminated(); limit = interrupted ? limit : Long.MAX_VALUE) {
            try {
                if (!ending.awaitTermination(limit, TimeUnit.NANOSECONDS)) {
                    ending.shutdownNow();
                }
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        return interrupted;
    }

    @Override
    public Optional<Exception> failure() {
        return context.timedOutCalls().failure().or(() -> Optional.ofNullable(context.failure().get()));
    }

    @Override
    public Duration ageOfOldestCall() {
        return threads.ageOfOldestCall();
    }

    private void fetch() {
        int failures = 0;
        for (Optional<Sizes> wanted = buffer.awaitDemand(); wanted.isPresent(); wanted = buffer.awaitDemand()) {
            try {
                boolean hasMessages = fetcher.pop(wanted.get());
                if (failures > 0 || !hasMessages && buffer.isIdle()) {
                    context.failure().set(null);
                }
                failures = 0;
                if (!hasMessages) {
                    // after a failure, only a pop can show that the consumer works again
                    fetcher.awaitMessages(() -> context.failure().get() == null);
                }
            } catch (RuntimeException | IOException | InterruptedException e) {
                if (!context.isClosing()) {
                    pauseAfter(e, ++failures);
                }
            }
        }
    }

    private final class Work implements HandlerThreads.Work {
        @Override
        public void loop(Slot slot) {
            keepRunning(() -> work(slot));
        }

        @Override
        public void resume(Assignment assignment, Runnable rest) {
            finish(assignment, rest, 0);
        }
    }

    private void work(Slot slot) {
        if (slot.isOfThisThread()) {
            // an error may have ended the last round before it could clean up, or a stop has given up its thread
            buffer.leave(slot);
        }
        int failures = 0;
        while (slot.isOfThisThread()) {
            List<Leased> run = buffer.take(slot);
            if (run.isEmpty()) {
                return;
            }
            Assignment assignment = new Assignment(context, buffer, slot, run);
            failures = finish(assignment, () -> handler.handle(assignment), failures);
        }
    }

    /** Returns the number of failures in a row. */
    private int finish(Assignment assignment, Runnable handling, int failures) {
        try {
            try {
                handling.run();
                context.failure().set(null);
                return 0;
            } finally {
                assignment.releaseRest();
            }
        } catch (RuntimeException e) {
            pauseAfter(e, failures + 1);
            return failures + 1;
        } finally {
            assignment.freeSlot();
        }
    }

    private void pauseAfter(Exception e, int failures) {
        context.noteFailure(e, failures);
        context.awaitClosing(Math.min(5000, 100L << Math.min(failures, 6)));
    }
}
