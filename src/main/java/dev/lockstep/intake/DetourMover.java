package dev.lockstep.intake;

import dev.lockstep.append.DueMessages.Scope;
import dev.lockstep.platform.OwnThreads;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.FailureLog;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Appends the messages that this node's transactions have committed on a detour. Each busy queue has a thread, which takes all that has
 * gathered during its last transaction. {@link IntakeJob} appends what is left here, as after a crash.
 */
@NullMarked
@ApplicationScoped
public class DetourMover {
    private static final FailureLog FAILURES =
        new FailureLog(System.getLogger(DetourMover.class.getName()), "committed messages wait in the intake");
    /** Then a sender goes on. Its commit has succeeded, so it must not fail. */
    private static final long MAX_WAIT_SECONDS = 10;
    /** A transaction costs about the same for one message as for many. */
    private static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(8);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long IDLE_SECONDS = 5;

    /** The messages of one transaction for one queue. */
    private record Parcel(List<IntakeRow> rows, boolean isUrgent, Runnable arrived) {
    }

    @Inject
    private IntakeService service;
    @Inject
    private Transactions transactions;
    @Inject
    private OwnThreads factory;

    /** What waits for the next transaction. A queue is in here as long as its thread runs. */
    private final Map<String, List<Parcel>> waiting = new HashMap<>();
    private final ExecutorService threads =
        new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), this::thread);

    private Thread thread(Runnable task) {
        Thread thread = factory.newThread(task);
        thread.setName("lockstep-detours");
        return thread;
    }

    @PreDestroy
    void stop() {
        threads.shutdown();
    }

    /** Whether messages for the queue are on their way. An append would overtake them. */
    synchronized boolean isBusy(String queue) {
        return waiting.containsKey(queue);
    }

    /**
     * Takes committed rows. It throws nothing.
     *
     * @param isUrgent whether a thread waits for them
     * @param appended is completed when they are in their queues, or after a long wait
     */
    void append(List<IntakeRow> rows, boolean isUrgent, CompletableFuture<Boolean> appended) {
        Map<String, List<IntakeRow>> byQueue = rows.stream().collect(Collectors.groupingBy(row -> Objects.requireNonNull(row.queue())));
        AtomicInteger left = new AtomicInteger(byQueue.size());
        byQueue.forEach((queue, some) -> add(queue, new Parcel(some, isUrgent, () -> {
            if (left.decrementAndGet() == 0) {
                appended.complete(true);
            }
        })));
        appended.completeOnTimeout(false, MAX_WAIT_SECONDS, TimeUnit.SECONDS);
    }

    private synchronized void add(String queue, Parcel parcel) {
        try {
            if (!isBusy(queue)) {
                threads.execute(() -> moveAll(queue));
            }
            waiting.computeIfAbsent(queue, any -> new ArrayList<>()).add(parcel);
        } catch (RuntimeException | Error e) {
            FAILURES.add(queue, e);
            parcel.arrived().run();
        }
    }

    private synchronized List<Parcel> next(String queue) {
        List<Parcel> parcels = Objects.requireNonNull(waiting.remove(queue));
        if (!parcels.isEmpty()) {
            waiting.put(queue, new ArrayList<>());
        }
        return parcels;
    }

    private void moveAll(String queue) {
        for (List<Parcel> parcels = next(queue); !parcels.isEmpty(); parcels = next(queue)) {
            long gatherUntil = System.nanoTime() + GATHER_NANOS;
            try {
                IntakeBatches.of(parcels.stream().flatMap(parcel -> parcel.rows().stream()).toList(), lane -> 0)
                    .forEach(batch -> move(queue, batch));
            } catch (RuntimeException | Error e) {
                FAILURES.add(queue, e);
            }
            parcels.forEach(parcel -> parcel.arrived().run());
            if (parcels.stream().noneMatch(Parcel::isUrgent)) {
                LockSupport.parkNanos(gatherUntil - System.nanoTime());
            }
        }
    }

    /** Outlasts an outage, so that later messages stay behind these. A failure of the messages themselves is left to the job. */
    private void move(String queue, List<IntakeRow> batch) {
        while (!threads.isShutdown()) {
            try {
                transactions.retry(() -> service.moveDetours(batch));
                return;
            } catch (RuntimeException e) {
                if (Scope.of(e) == Scope.MESSAGE) {
                    throw e;
                }
                FAILURES.add(queue, e);
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }
}
