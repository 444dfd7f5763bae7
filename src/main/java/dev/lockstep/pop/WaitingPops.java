package dev.lockstep.pop;

import dev.lockstep.ack.AckNotifier.LeaseReduced;
import dev.lockstep.claim.Delivery;
import dev.lockstep.pause.Pauses;
import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.contention.LockWaits;
import dev.lockstep.platform.health.RunningRequests;
import dev.lockstep.platform.health.ServerSuspension;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.platform.maintenance.Switch;
import dev.lockstep.platform.maintenance.Switches;
import dev.lockstep.platform.wake.GroupDeleted;
import dev.lockstep.platform.wake.PartitionsReady;
import dev.lockstep.platform.wake.RemotePartitionsReady;
import dev.lockstep.ready.ReadinessIndex;
import dev.lockstep.ready.ReadinessIndexes;
import dev.lockstep.ready.WaitingPop;
import jakarta.annotation.Priority;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Wakes the pops that wait: at once for what commits on this node and for what other nodes notify of, within a tick for what becomes
 * claimable with time (a lease that expires, a delay that ends), and by the refills of the readiness indexes for everything else.
 */
@ApplicationScoped
public class WaitingPops implements PeriodicJob {
    private static final System.Logger LOG = System.getLogger(WaitingPops.class.getName());
    private static final Duration TICK = Duration.ofMillis(10);
    /** While no pop waits. The next one that does ends it. */
    private static final Duration IDLE_TICK = Duration.ofMinutes(1);
    private static final int TICKS_PER_SUSPENSION_CHECK = 50;

    @Inject
    private LockWaits lockWaits;

    @Inject
    private ReadinessIndexes indexes;
    @Inject
    private Pops pops;
    @Resource(lookup = "java:module/concurrent/lockstep")
    private ManagedExecutorService executor;
    private volatile boolean stopping;
    private volatile boolean idle;
    private volatile Run latestRun;
    private int ticks;

    /** Answers all waiting pops before the application goes, and before {@link RunningRequests} waits for their responses. */
    void stop(@Observes @Priority(Interceptor.Priority.APPLICATION) @BeforeDestroyed(ApplicationScoped.class) Object application) {
        stopping = true;
        dismissAll();
    }

    /** Whether the pop may find messages now. Creates its queue and registers its group if they are missing. */
    boolean isReady(WaitingPop pop) {
        ReadinessIndex index = index(pop);
        indexes.prepare(index, pop.request());
        return index.ready() > 0;
    }

    /** Lets a pop wait. It may be served before this returns. */
    public void await(WaitingPop pop) {
        ReadinessIndex index = index(pop);
        enqueue(index, pop);
        serveWoken(index);
    }

    private void enqueue(ReadinessIndex index, WaitingPop pop) {
        index.await(pop);
        if (idle) {
            idle = false;
            latestRun.repeat();
        }
        if (pop.isEnded()) {
            // its client left in between, and leave() did not find it
            index.leave(pop);
        } else if (stopping || pops.areClosed()) {
            // dismiss() came before this pop was waiting; during maintenance it would be woken again and again, and claim nothing
            index.dismiss().forEach(WaitingPop::answerNothing);
        }
    }

    /** The pop waits no longer. */
    public void leave(WaitingPop pop) {
        pop.end();
        index(pop).leave(pop);
    }

    /**
     * Ends the wait, but lets a running claim answer first. Otherwise the client's next pop could overtake the release of its messages.
     * That would lose them after an {@code autoAck}, so such a pop waits for as long as its claim takes.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // nobody is left to tell if the response cannot be sent
    void timeOut(WaitingPop pop, Duration grace, Runnable answerUnlessAnswered) {
        leave(pop);
        CompletableFuture<Boolean> claimEnded = pop.claimEnded();
        if (!claimEnded.isDone() && !pop.request().autoAck()) {
            CompletableFuture.delayedExecutor(grace.toMillis(), TimeUnit.MILLISECONDS, executor).execute(() -> claimEnded.complete(false));
        }
        claimEnded.thenRun(Cell.bind(answerUnlessAnswered));
    }

    private ReadinessIndex index(WaitingPop pop) {
        return indexes.of(pop.caller().tenant(), pop.target(), pop.request().group());
    }

    // -- what makes partitions ready -------------------------------------------------------------------------

    void add(@Observes PartitionsReady event) {
        for (ReadinessIndex index : indexes.of(event.tenant(), event.queue())) {
            if (index.add(event)) {
                serveWoken(index);
            }
        }
    }

    void add(@Observes LeaseReduced event) {
        PartitionsReady settled = event.partitions();
        for (ReadinessIndex index : indexes.of(settled.tenant(), settled.queue())) {
            if (index.release(settled.queueId(), settled.partitionIds(), settled.group().equals(index.group()))) {
                serveWoken(index);
            }
        }
    }

    void add(@Observes RemotePartitionsReady event) {
        for (ReadinessIndex index : indexes.all()) {
            if (index.add(event)) {
                serveWoken(index);
            }
        }
    }

    /** The next refill registers the group again if pops of it wait. Otherwise the next pop does. */
    void forget(@Observes GroupDeleted event) {
        for (ReadinessIndex index : indexes.of(event.tenant(), event.queue())) {
            if (event.group() == null || event.group().equals(index.group())) {
                index.refill().forgetQueues(event.newSince());
            }
        }
    }

    /** What was paused may be delivered now, and the other way round. */
    void reconsider(@Observes Pauses.Changed change) {
        for (ReadinessIndex index : indexes.all()) {
            index.reconsider();
            serveWoken(index);
        }
    }

    /** Ends all waits when maintenance of pops begins. A pop that begins to wait now finds nothing either. */
    void dismiss(@Observes Switches.Change change) {
        if (change.which() == Switch.POP_MAINTENANCE && change.isOn()) {
            dismissAll();
        }
    }

    private void dismissAll() {
        indexes.all().forEach(index -> index.dismiss().forEach(WaitingPop::answerNothing));
    }

    // -- ticks -----------------------------------------------------------------------------------------------

    @Override
    public String name() {
        return "waiting-pops";
    }

    @Override
    public Duration pause() {
        return idle ? IDLE_TICK : TICK;
    }

    @Override
    public void run(Run run) {
        latestRun = run;
        // set before the look, so that a pop that begins to wait after it ends the long pause
        idle = true;
        List<ReadinessIndex> all = indexes.all();
        if (all.stream().anyMatch(ReadinessIndex::hasWaiting)) {
            idle = false;
        }
        all.forEach(this::serveWoken);
        // a server that is being suspended waits for its requests to end
        if (!idle && ++ticks % TICKS_PER_SUSPENSION_CHECK == 0 && ServerSuspension.isSuspended()) {
            dismissAll();
        }
    }

    // -- serving ---------------------------------------------------------------------------------------------

    private void serveWoken(ReadinessIndex index) {
        for (WaitingPop pop : index.wake()) {
            if (pop.isOfClient()) {
                submit(() -> serve(index, pop), () -> {
                    index.arrive();
                    enqueue(index, pop);
                });
            } else {
                // it claims in a thread of its own
                index.arrive();
                if (!pop.isEnded()) {
                    pop.answerNothing();
                }
            }
        }
    }

    private void serve(ReadinessIndex index, WaitingPop pop) {
        index.arrive();
        try {
            if (pop.isWatcher() && !pop.isEnded()) {
                // its client pops now; if it does not, the next tick wakes another
                pop.answerNothing();
                return;
            }
            // after a failure the next tick goes on: without a pause, a database that refuses every call would keep the threads busy
            if (pop.claimUnlessEnded(() -> attempt(pop))) {
                serveWoken(index);
            }
        } finally {
            CallMemory.release();
        }
    }

    /** Returns false if the attempt failed. */
    private boolean attempt(WaitingPop pop) {
        Delivery delivery;
        try {
            delivery = lockWaits.withoutQueueing(() -> pops.attempt(pop.caller(), pop.target(), pop.request()));
        } catch (UncertainAckException e) {
            pop.fail(e);
            return false;
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "a waiting pop could not be served; it goes on waiting", e);
            enqueue(index(pop), pop);
            return false;
        }
        if (delivery.isEmpty()) {
            enqueue(index(pop), pop);
        } else {
            pop.answer(delivery);
        }
        return true;
    }

    private void submit(Runnable task, Runnable whenRejected) {
        try {
            executor.execute(Cell.bind(task));
        } catch (RuntimeException | Error e) {
            // there may be no memory for a thread; a pop that is not put back would count as woken for ever
            whenRejected.run();
        }
    }
}
