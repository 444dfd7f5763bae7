package dev.lockstep.intake;

import dev.lockstep.append.Arrival;
import dev.lockstep.append.DueMessages.Scope;
import dev.lockstep.intake.DetourLine.Parcel;
import dev.lockstep.platform.OwnThreads;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.FailureLog;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.ready.ReadinessIndexes;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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

    /** The parcels of one transaction, one for each queue. */
    private record Shipment(List<Parcel> parcels, CompletableFuture<?> done) implements Arrival {
        @Override
        public void hurry() {
            parcels.forEach(Parcel::hurry);
        }

        @Override
        public boolean endsDetours() {
            return parcels.stream().anyMatch(Parcel::endsDetours);
        }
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
    private final Map<String, DetourLine> waiting = new HashMap<>();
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
     * @param crowded the queues on which their sender has met too many others
     */
    Arrival append(List<IntakeRow> rows, boolean isUrgent, Set<String> crowded) {
        List<Parcel> parcels = new ArrayList<>();
        rows.stream().collect(Collectors.groupingBy(row -> Objects.requireNonNull(row.queue())))
            .forEach((queue, ofQueue) -> parcels.add(add(queue, ofQueue, isUrgent, crowded.contains(queue))));
        return new Shipment(parcels, CompletableFuture.allOf(parcels.stream().map(Parcel::done).toArray(CompletableFuture<?>[]::new)));
    }

    /** Waits for the messages that are on their way to the queue now. */
    void awaitEarlier(String queue) {
        if (isBusy(queue)) {
            add(queue, List.of(), true, false).done().join();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // completeOnTimeout returns the same future
    private synchronized Parcel add(String queue, List<IntakeRow> rows, boolean isUrgent, boolean wasCrowded) {
        long now = System.nanoTime();
        DetourLine line = Objects.requireNonNullElseGet(waiting.get(queue), () -> new DetourLine(now));
        Parcel parcel = line.add(rows, isUrgent, wasCrowded, now);
        try {
            if (!isBusy(queue)) {
                threads.execute(() -> moveAll(queue, line));
                waiting.put(queue, line);
            }
        } catch (RuntimeException | Error e) {
            FAILURES.add(queue, e);
            parcel.done().complete(false);
        }
        parcel.done().completeOnTimeout(false, MAX_WAIT_SECONDS, TimeUnit.SECONDS);
        return parcel;
    }

    /** Empty if nothing waits. Then the queue's thread has to end. */
    private synchronized List<Parcel> next(String queue, DetourLine line) {
        List<Parcel> parcels = line.take();
        if (parcels.isEmpty()) {
            waiting.remove(queue, line);
        }
        return parcels;
    }

    private void moveAll(String queue, DetourLine line) {
        for (List<Parcel> parcels = next(queue, line); !parcels.isEmpty(); parcels = next(queue, line)) {
            List<IntakeRow> rows = parcels.stream().flatMap(parcel -> parcel.rows().stream()).toList();
            long start = System.nanoTime();
            try {
                move(queue, rows);
            } catch (RuntimeException | Error e) {
                FAILURES.add(queue, e);
            }
            parcels.forEach(parcel -> parcel.done().complete(true));
            if (parcels.stream().noneMatch(Parcel::isUrgent)) {
                gather(line, Gathering.after(rows, start), start);
            }
        }
    }

    private void gather(DetourLine line, Gathering gathering, long start) {
        long end = start + GATHER_NANOS;
        while (line.gatherUntil(end) && gathering.continues(System.nanoTime(), this::hasWaitingConsumer)) {
            end = System.nanoTime() + GATHER_NANOS;
        }
    }

    /** It throws nothing, because the queue's thread must go on. */
    private boolean hasWaitingConsumer(String queue) {
        try {
            return consumers.hasWaiting(Caller.DEFAULT_TENANT, queue);
        } catch (RuntimeException undeployed) {
            return true;
        }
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
