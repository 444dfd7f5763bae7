package dev.lockstep.worker;

import dev.lockstep.hold.HandlerQueue;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.RetryBarrier;
import dev.lockstep.internal.AckWindow;
import dev.lockstep.internal.CallState;
import dev.lockstep.internal.HotPartitionDetector;
import dev.lockstep.internal.LateOutcomes;
import dev.lockstep.internal.SequentialHandler;
import dev.lockstep.internal.SlotTurns;
import dev.lockstep.platform.deployment.PayaraApplication;
import dev.lockstep.platform.deployment.WildFlyApplication;
import dev.lockstep.platform.error.FailureLog;
import dev.lockstep.platform.error.LogText;
import dev.lockstep.worker.Slot.State;
import dev.lockstep.worker.spi.DeployedHandler;
import dev.lockstep.worker.spi.HandlerRegistration.Selecting;
import dev.lockstep.worker.spi.PoolSharing;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Runs a deployed handler on this node, with as many slots as its concurrency. */
@NullMarked
final class Worker implements RunningHandler {
    /** The beans that all workers use. No message is taken while the server is {@code suspended}. */
    record Services(TransactionalMode transactional, RegularMode regular, MessageSource.Services sources, HandlerCall.Services calls,
                    WorkerThreads threads, BooleanSupplier suspended, SlotTurns sharedTurns) {
    }

    private static final System.Logger LOG = System.getLogger(Worker.class.getName());
    private static final FailureLog FAILURES = new FailureLog(LOG, "a handler cannot work at the moment");

    private final DeployedHandler handler;
    private final ApplicationCode application;
    private final HandlerQueue queue;
    private final Services services;
    private final PrefetchBuffer buffer;
    private final LateOutcomes<Disposition> lateFailures = new LateOutcomes<>();
    private final BackOff backOff = new BackOff(System::nanoTime);
    private final LeaseReleases releases;
    private final boolean isSequential;
    private final boolean sharesPool;
    private final Completer completer;
    private final BackgroundAcks acks;
    private final Slot.Shared ofSlots;
    private final List<Slot> slots = new CopyOnWriteArrayList<>();
    private final HandlerActivity activity = new HandlerActivity();
    private final HotPartitionDetector hotPartition = new HotPartitionDetector();
    private final OverdueThreads overdue = new OverdueThreads();
    private final UndeploymentDetector undeployment;
    private volatile HandlerPlan plan;
    private volatile boolean started;
    private volatile boolean hasApplicationStarted;
    private volatile boolean abandoned;

    Worker(DeployedHandler handler, HandlerPlan plan, HandlerQueue queue, Services services) {
        this.application = new ApplicationCode(handler, services.sources().transaction(), services.calls().metrics());
        Selecting selecting = application.selecting();
        this.handler = handler;
        this.plan = plan;
        this.queue = queue;
        if (plan.isTransactional()) {
            queue.endLeasesWithNode();
        }
        this.services = services;
        this.undeployment = new UndeploymentDetector(
            () -> WildFlyApplication.isIncomplete(handler.type()) || PayaraApplication.isStopping(handler.type()), System::nanoTime);
        this.completer = new Completer(services.threads()::execute, () -> plan().concurrency(), e -> FAILURES.add(plan.name(), e));
        this.acks = new BackgroundAcks(services.threads()::execute, services.regular()::confirm, e -> FAILURES.add(plan.name(), e));
        this.buffer = new PrefetchBuffer(services.sources().renewals());
        RetryBarrier barrier = new RetryBarrier(queue);
        this.releases = new LeaseReleases(this, barrier, services.sources());
        LeasingSource leasing = new LeasingSource(this, queue, barrier, releases, selecting, services.sources());
        MessageDispatcher dispatcher = new MessageDispatcher(this, queue, leasing, services.sources());
        Object code = selecting == null ? handler.handler() : selecting.handler();
        this.isSequential = code instanceof SequentialHandler;
        this.sharesPool = plan.isTransactional() && code instanceof PoolSharing sharing && sharing.sharesPool();
        // no event tells which messages a handler selects, so its slots do not wait for one
        State resting = selecting == null ? State.WAITING : State.IDLE;
        SlotTurns turns = sharesPool ? services.sharedTurns() : new SlotTurns(System::nanoTime);
        this.ofSlots = new Slot.Shared(queue, dispatcher, this::handle, releases,
            turns.newBean(plan.name() + " on " + plan.queue(), plan.queue()),
            services.threads(), overdue, resting, e -> FAILURES.add(plan.name(), e));
        addSlots();
    }

    private void addSlots() {
        while (slots.size() < plan.concurrency()) {
            slots.add(new Slot(slots.size(), this, ofSlots));
        }
    }

    private void handle(Assignment taken, AckWindow window, Consumer<Deadline> watch) {
        if (plan.isTransactional()) {
            services.transactional().handle(this, releases, taken, watch);
        } else {
            services.regular().handle(this, releases, taken, window, watch);
        }
    }

    /** Adds slots for the next {@link #resume}, or ends those that are too many once their message is settled. */
    void setConcurrency(int concurrency) {
        plan = plan.withConcurrency(concurrency);
        addSlots();
        slots.stream().filter(slot -> !slot.isWanted()).forEach(Slot::cancelWait);
    }

    @Override
    public HandlerPlan plan() {
        return plan;
    }

    Class<?> type() {
        return handler.type();
    }

    @Override
    public ApplicationCode application() {
        return application;
    }

    @Override
    public Completer completer() {
        return completer;
    }

    @Override
    public BackgroundAcks acks() {
        return acks;
    }

    @Override
    public boolean isBean() {
        return isSequential;
    }

    @Override
    public boolean speedsUpShortJobs() {
        return !plan.isTransactional() && plan.leasesAhead() && (!isSequential || plan.messagesPerAck() > 1) && queue.sharesAcks();
    }

    @Override
    public int messagesPerAck() {
        return queue.sharesAcks() ? plan.messagesPerAck() : 1;
    }

    @Override
    public PrefetchBuffer buffer() {
        return buffer;
    }

    @Override
    public LateOutcomes<Disposition> lateFailures() {
        return lateFailures;
    }

    boolean sharesPool() {
        return sharesPool;
    }

    @Override
    public boolean isStarted() {
        return started;
    }

    @Override
    public boolean isAbandoned() {
        return abandoned;
    }

    boolean hasApplicationStarted() {
        return hasApplicationStarted;
    }

    @Override
    public boolean isWorking() {
        return started && hasApplicationStarted && !services.suspended().getAsBoolean() && !undeployment.isUnderWay();
    }

    @Override
    public boolean backsOff() {
        return backOff.isPausing();
    }

    @Override
    public boolean keepsOrder() {
        return isSequential && plan.concurrency() == 1;
    }

    void markStarted() {
        abandoned = false;
        started = true;
    }

    /** Until this call, even a started handler takes no message. */
    void noteApplicationStart() {
        hasApplicationStarted = true;
        resume();
    }

    /** Registers the group, so that it gets every message that is pushed from now on, and starts the slots. */
    void open() {
        try {
            queue.open();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "the queue of the handler {0} cannot be opened yet: {1}", plan.name(), e.toString());
        }
        resume();
    }

    /**
     * Runs several times a second. Enforces timeouts, releases stale messages, and restarts slots that stopped after a failure, a timeout
     * or a suspension. For a handler with a selector, it starts one slot to poll.
     */
    void resume() {
        slots.forEach(Slot::checkDeadline);
        slots.forEach(Slot::checkRun);
        overdue.noteBlocked(slots.stream().filter(Slot::isBlocked).count(), plan);
        activity.warnOfLongCalls(System.nanoTime(),
            (text, stack) -> LOG.log(System.Logger.Level.WARNING, LogText.of("Handler " + plan.name() + ", " + text), stack));
        log().catchUp(plan.name());
        undeployment.refresh();
        if (buffer.hasStale()) {
            services.threads().execute(releases::releaseStale);
        }
        if (isWorking() && !queue.isClosed()) {
            start(State.IDLE, ofSlots.resting() == State.IDLE ? 1 : slots.size());
        }
    }

    @Override
    public void wake(int most) {
        if (most > 0) {
            start(ofSlots.resting(), most);
        }
    }

    private void start(State state, int most) {
        slots.stream().filter(slot -> slot.isWanted() && slot.is(state)).limit(most).forEach(Slot::wake);
    }

    /** Takes no more messages, and asks running handlers to stop. */
    void requestStop() {
        started = false;
        slots.forEach(Slot::cancelWait);
        slots.forEach(Slot::skipLine);
    }

    boolean isIdle() {
        return slots.stream().noneMatch(Slot::isBusy) && completer.isDone() && acks.isDone();
    }

    /** Takes the messages away from calls that did not stop in time, and interrupts them. */
    void abandonCalls() {
        abandoned = true;
        releases.releaseBuffered();
        slots.forEach(Slot::cutOff);
    }

    @Override
    public HandlerCall call(List<HeldMessage> messages, CallState state, @Nullable BooleanSupplier hasTransaction) {
        HeldMessage first = messages.getFirst();
        if (hotPartition.note(first.message().partition(), first.waiting(), plan.concurrency(), System.nanoTime())) {
            hotPartitionAdvice()
                .ifPresent(text -> LOG.log(System.Logger.Level.WARNING, "Handler {0}: {1}", plan.name(), LogText.of(text)));
        }
        return new HandlerCall(handler, application, plan, messages, state, services.calls(),
            new CallContext.Signals(() -> !isWorking(), () -> messages.stream().anyMatch(buffer::isLost), hasTransaction), activity,
            undeployment, backOff);
    }

    @Override
    public HandlerLog log() {
        return activity.log();
    }

    HandlerActivity.Report report() {
        return activity.report(plan, started,
            overdue.advice().or(() -> overdue.adviceOnSlots(plan))
                .or(() -> hotPartitionAdvice().filter(_ -> !isIdle())).orElse(null));
    }

    private Optional<String> hotPartitionAdvice() {
        return hotPartition.advice("Only one slot works: the");
    }
}
