package dev.lockstep.intake;

import dev.lockstep.append.DueMessages.Scope;
import dev.lockstep.platform.OwnThreads;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.FailureLog;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.ready.ReadinessIndexes;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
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
    private record Parcel(List<IntakeRow> rows, boolean isUrgent, CompletableFuture<Boolean> arrived) {
    }

    @Inject
    private IntakeService service;
    @Inject
    private Transactions transactions;
    @Inject
    private OwnThreads factory;

    @Inject
    private ReadinessIndexes consumers;

    /** What waits for the next transaction. A queue is in here as long as its thread runs. */
    private final Map<String, Deque<Parcel>> waiting = new HashMap<>();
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
     * @return completes when they are in their queues or left to the job, or after a long wait
     */
    CompletableFuture<?> append(List<IntakeRow> rows, boolean isUrgent) {
        return CompletableFuture.allOf(rows.stream().collect(Collectors.groupingBy(row -> Objects.requireNonNull(row.queue()))).entrySet()
            .stream().map(ofQueue -> add(ofQueue.getKey(), ofQueue.getValue(), isUrgent)).toArray(CompletableFuture<?>[]::new));
    }

    /** Waits for the messages that are on their way to the queue now. */
    void awaitEarlier(String queue) {
        if (isBusy(queue)) {
            add(queue, List.of(), true).join();
        }
    }

    private synchronized CompletableFuture<Boolean> add(String queue, List<IntakeRow> rows, boolean isUrgent) {
        Parcel parcel = new Parcel(rows, isUrgent, new CompletableFuture<>());
        try {
            if (!isBusy(queue)) {
                threads.execute(() -> moveAll(queue));
            }
            waiting.computeIfAbsent(queue, any -> new ArrayDeque<>()).add(parcel);
        } catch (RuntimeException | Error e) {
            FAILURES.add(queue, e);
            parcel.arrived().complete(false);
        }
        return parcel.arrived().completeOnTimeout(false, MAX_WAIT_SECONDS, TimeUnit.SECONDS);
    }

    /** Empty if nothing waits. Then the queue's thread has to end. */
    private synchronized List<Parcel> next(String queue) {
        Deque<Parcel> line = Objects.requireNonNull(waiting.get(queue));
        List<Parcel> parcels = new ArrayList<>();
        for (int rows = 0; rows < Round.MAX_ROWS && !line.isEmpty(); ) {
            rows += line.getFirst().rows().size();
            parcels.add(line.removeFirst());
        }
        if (parcels.isEmpty()) {
            waiting.remove(queue);
        }
        return parcels;
    }

    private void moveAll(String queue) {
        for (List<Parcel> parcels = next(queue); !parcels.isEmpty(); parcels = next(queue)) {
            List<IntakeRow> rows = parcels.stream().flatMap(parcel -> parcel.rows().stream()).toList();
            long start = System.nanoTime();
            try {
                move(queue, rows);
            } catch (RuntimeException | Error e) {
                FAILURES.add(queue, e);
            }
            parcels.forEach(parcel -> parcel.arrived().complete(true));
            if (parcels.stream().noneMatch(Parcel::isUrgent)) {
                LockSupport.parkNanos(start + GATHER_NANOS - System.nanoTime());
                Gathering gathering = Gathering.after(rows, start);
                while (gathering.continues(System.nanoTime(), this::isAwaited)) {
                    LockSupport.parkNanos(GATHER_NANOS);
                }
            }
        }
    }

    /** It throws nothing, because the queue's thread must go on. */
    private boolean isAwaited(String queue) {
        try {
            return hasUrgent(queue) || consumers.hasWaiting(Caller.DEFAULT_TENANT, queue);
        } catch (RuntimeException undeployed) {
            return true;
        }
    }

    private synchronized boolean hasUrgent(String queue) {
        return Objects.requireNonNull(waiting.get(queue)).stream().anyMatch(Parcel::isUrgent);
    }

    /** Outlasts an outage, so that later messages stay behind these. A failure of the messages themselves is left to the job. */
    private void move(String queue, List<IntakeRow> batch) {
        while (!batch.isEmpty() && !threads.isShutdown()) {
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
