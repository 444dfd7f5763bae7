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
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long IDLE_SECONDS = 5;

    /** The messages of one transaction for one queue. */
    private record Parcel(List<IntakeRow> rows, CompletableFuture<Boolean> appended) {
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

    /** Returns when the committed rows are in their queues, or after a long wait. It throws nothing, and an interrupt does not end it. */
    void awaitAppend(List<IntakeRow> rows) {
        List<CompletableFuture<Boolean>> parcels = new ArrayList<>();
        rows.stream().collect(Collectors.groupingBy(row -> Objects.requireNonNull(row.queue())))
            .forEach((queue, some) -> parcels.add(add(queue, some).completeOnTimeout(false, MAX_WAIT_SECONDS, TimeUnit.SECONDS)));
        parcels.forEach(CompletableFuture::join);
    }

    private synchronized CompletableFuture<Boolean> add(String queue, List<IntakeRow> rows) {
        if (!isBusy(queue)) {
            try {
                threads.execute(() -> moveAll(queue));
            } catch (RuntimeException | Error e) {
                FAILURES.add(queue, e);
                return CompletableFuture.completedFuture(false);
            }
        }
        Parcel parcel = new Parcel(rows, new CompletableFuture<>());
        waiting.computeIfAbsent(queue, any -> new ArrayList<>()).add(parcel);
        return parcel.appended();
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
            try {
                IntakeBatches.of(parcels.stream().flatMap(parcel -> parcel.rows().stream()).toList(), lane -> 0)
                    .forEach(batch -> move(queue, batch));
            } catch (RuntimeException | Error e) {
                FAILURES.add(queue, e);
            }
            parcels.forEach(parcel -> parcel.appended().complete(true));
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
