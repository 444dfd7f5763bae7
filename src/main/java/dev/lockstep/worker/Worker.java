package dev.lockstep.worker;

import dev.lockstep.hold.HandlerQueue;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.RetryBarrier;
import dev.lockstep.internal.CallState;
import dev.lockstep.internal.HotPartitionDetector;
import dev.lockstep.internal.SequentialHandler;
import dev.lockstep.platform.deployment.PayaraApplication;
import dev.lockstep.platform.deployment.WildFlyApplication;
import dev.lockstep.platform.error.FailureLog;
import dev.lockstep.platform.error.LogText;
import dev.lockstep.worker.UncountedFailures.LateFailures;
import dev.lockstep.worker.spi.DeployedHandler;
import dev.lockstep.worker.spi.HandlerRegistration.Selecting;
import dev.lockstep.worker.spi.PoolSharing;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Runs a deployed handler on this node, with as many slots as its concurrency. A slot repeats its mode's loop, or waits for messages. */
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
    private final LateFailures lateFailures = new LateFailures();
    private final LeaseReleases releases;
    private final MessageDispatcher dispatcher;
    private final boolean isSequential;
    private final boolean sharesPool;
    /** Without a limit, unless the handler shares the pool. */
    private final SlotTurns turns;
    private final Completer completer;
    /** The state of a slot without work. No event tells which messages a handler selects, so its slots do not wait for one. */
    private final State resting;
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
        this.services = services;
        this.resting = selecting == null ? State.WAITING : State.IDLE;
        this.undeployment = new UndeploymentDetector(
            () -> WildFlyApplication.isIncomplete(handler.type()) || PayaraApplication.isStopping(handler.type()), System::nanoTime);
        this.completer = new Completer(services.threads()::execute, () -> plan().concurrency(), e -> FAILURES.add(plan.name(), e));
        this.buffer = new PrefetchBuffer(services.sources().renewals());
        RetryBarrier barrier = new RetryBarrier(queue);
        this.releases = new LeaseReleases(this, barrier, services.sources());
        LeasingSource leasing = new LeasingSource(this, queue, barrier, releases, selecting, services.sources());
        this.dispatcher = new MessageDispatcher(this, queue, leasing, services.sources());
        Object code = selecting == null ? handler.handler() : selecting.handler();
        this.isSequential = code instanceof SequentialHandler;
        this.sharesPool = plan.isTransactional() && code instanceof PoolSharing sharing && sharing.sharesPool();
        this.turns = sharesPool ? services.sharedTurns() : new SlotTurns();
        addSlots();
    }

    private void addSlots() {
        while (slots.size() < plan.concurrency()) {
            slots.add(new Slot(slots.size()));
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
    public PrefetchBuffer buffer() {
        return buffer;
    }

    @Override
    public LateFailures lateFailures() {
        return lateFailures;
    }

    boolean sharesPool() {
        return sharesPool;
    }

    boolean isStarted() {
        return started;
    }

    boolean hasApplicationStarted() {
        return hasApplicationStarted;
    }

    @Override
    public boolean isWorking() {
        return started && hasApplicationStarted && !services.suspended().getAsBoolean() && !undeployment.isUnderWay();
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
        overdue.noteBlocked(slots.stream().filter(Slot::isBlocked).count(), plan);
        activity.warnOfLongCalls(System.nanoTime(),
            (text, stack) -> LOG.log(System.Logger.Level.WARNING, LogText.of("Handler " + plan.name() + ", " + text), stack));
        log().catchUp(plan.name());
        undeployment.refresh();
        if (buffer.hasStale()) {
            services.threads().execute(releases::releaseStale);
        }
        if (isWorking() && !queue.isClosed()) {
            start(State.IDLE, resting == State.IDLE ? 1 : slots.size());
        }
    }

    @Override
    public void wake(int most) {
        if (most > 0) {
            start(resting, most);
        }
    }

    private void start(State state, int most) {
        slots.stream().filter(slot -> slot.isWanted() && slot.state.get() == state).limit(most).forEach(Slot::wake);
    }

    /** Takes no more messages, and asks running handlers to stop. */
    void requestStop() {
        started = false;
        slots.forEach(Slot::cancelWait);
        slots.forEach(slot -> slot.turn.skipLine());
    }

    boolean isIdle() {
        return slots.stream().noneMatch(Slot::isBusy) && completer.isDone();
    }

    /** Takes the messages away from calls that did not stop in time, and interrupts them. */
    void abandonCalls() {
        abandoned = true;
        releases.releaseBuffered();
        slots.forEach(Slot::cutOff);
    }

    @Override
    public HandlerCall call(List<HeldMessage> messages, CallState state, @Nullable BooleanSupplier hasTransaction) {
        HeldMessage first = messages.get(0);
        if (hotPartition.note(first.message().partition(), first.waiting(), plan.concurrency(), System.nanoTime())) {
            hotPartitionAdvice()
                .ifPresent(text -> LOG.log(System.Logger.Level.WARNING, "Handler {0}: {1}", plan.name(), LogText.of(text)));
        }
        return new HandlerCall(handler, application, plan, messages, state, services.calls(),
            new CallContext.Signals(() -> !isWorking(), () -> messages.stream().anyMatch(buffer::isLost), hasTransaction), activity,
            undeployment);
    }

    @Override
    public HandlerLog log() {
        return activity.log();
    }

    HandlerActivity.Report report() {
        return activity.report(plan, started,
            overdue.advice().or(() -> overdue.adviceOnSlots(plan))
                .or(() -> hotPartitionAdvice().filter(any -> !isIdle())).orElse(null));
    }

    private Optional<String> hotPartitionAdvice() {
        return hotPartition.advice("Only one slot works: the");
    }

    /** A slot that waits for its turn is {@code RUNNING}, without a thread. */
    private enum State { IDLE, WAITING, RUNNING }

    private final class Slot {
        private final int number;
        private final AtomicReference<State> state = new AtomicReference<>(State.IDLE);
        /** Of the latest call. */
        private volatile @Nullable Deadline deadline;
        private volatile Runnable endWait = () -> { };
        private volatile SlotTurns.Turn turn = turns.newTurn(this::begin);

        Slot(int number) {
            this.number = number;
        }

        /** Whether the concurrency needs this slot. */
        boolean isWanted() {
            return number < plan.concurrency();
        }

        private void startFrom(State from) {
            if (state.compareAndSet(from, State.RUNNING)) {
                askForTurn();
            }
        }

        private void askForTurn() {
            SlotTurns.Turn next = turns.newTurn(this::begin);
            turn = next;
            next.ask();
            // a stop that came just before has missed this turn
            if (!started) {
                next.skipLine();
            }
        }

        private void begin() {
            try {
                services.threads().execute(this::run);
            } catch (RuntimeException | Error e) {
                turn.end();
                state.set(State.IDLE);
                LOG.log(System.Logger.Level.WARNING, "a handler got no thread", e);
            }
        }

        void cancelWait() {
            // read first: once the slot is idle, it may be started again and begin another wait
            Runnable end = endWait;
            if (state.compareAndSet(State.WAITING, State.IDLE)) {
                end.run();
            }
        }

        void wake() {
            cancelWait();
            startFrom(State.IDLE);
        }

        /** After a stop has interrupted its call, the slot is busy until that returns. */
        boolean isBusy() {
            Deadline latest = deadline;
            return state.get() == State.RUNNING || (abandoned && latest != null && latest.isOverdue());
        }

        void cutOff() {
            Deadline latest = deadline;
            if (latest != null && state.get() == State.RUNNING) {
                try {
                    services.threads().execute(() -> latest.cutOff(this::giveUpThread));
                } catch (RuntimeException noThread) {
                    // a server that is stopping may create none
                    latest.cutOff(this::giveUpThread);
                }
            }
        }

        boolean isBlocked() {
            Deadline latest = deadline;
            return started && latest != null && latest.blocksItsSlot();
        }

        void checkDeadline() {
            Deadline latest = deadline;
            if (latest != null && latest.isDue()) {
                services.threads().execute(() -> latest.expire(this::giveUpThread));
            } else if (latest != null) {
                // read first: once the call has returned, the slot may have its next turn
                SlotTurns.Turn ofCall = turn;
                latest.dueRescue().ifPresent(rescue -> {
                    ofCall.end();
                    services.threads().execute(rescue);
                });
            }
        }

        /** The next {@link #resume} starts the slot with another thread. */
        private void giveUpThread() {
            overdue.add();
            overdue.advice().ifPresent(text -> LOG.log(System.Logger.Level.ERROR, "Handler {0}: {1}", plan.name(), text));
            turn.end();
            state.set(State.IDLE);
        }

        private boolean mayTake() {
            return isWorking() && isWanted() && !queue.isClosed() && !overdue.areTooMany();
        }

        private void run() {
            Watch watch = new Watch();
            SlotTurns.Turn own = turn;
            boolean waits = false;
            boolean yields = false;
            try {
                while (!yields && watch.takenOver().isEmpty() && mayTake()) {
                    Optional<Assignment> taken = dispatcher.next();
                    if (taken.isEmpty()) {
                        break;
                    }
                    if (plan.isTransactional()) {
                        services.transactional().handle(Worker.this, releases, taken.get(), watch);
                    } else {
                        services.regular().handle(Worker.this, releases, taken.get(), watch);
                    }
                    yields = !own.mayGoOn();
                }
                waits = resting == State.WAITING && mayTake();
            } catch (RuntimeException | Error e) {
                FAILURES.add(plan.name(), e);
            } finally {
                if (watch.takenOver().isEmpty()) {
                    own.end();
                    if (yields) {
                        askForTurn();
                    } else {
                        rest(waits);
                    }
                } else {
                    overdue.remove();
                    watch.takenOver().ifPresent(Deadline::markReturned);
                }
            }
        }

        /** Follows the calls of one thread. After a takeover, the slot goes on with another thread. */
        private final class Watch implements Consumer<Deadline> {
            private Optional<Deadline> latest = Optional.empty();

            @Override
            public void accept(Deadline ofCall) {
                latest = Optional.of(ofCall);
                deadline = ofCall;
                if (abandoned) {
                    // the grace period of a stop has ended during the claim
                    cutOff();
                }
            }

            Optional<Deadline> takenOver() {
                return latest.filter(Deadline::isTakenOver);
            }
        }

        /** Whatever fails here, the slot does not stay running, so that {@link #resume} can start it again. */
        private void rest(boolean waits) {
            HandlerQueue.Wait wait = null;
            try {
                if (waits) {
                    wait = queue.waiting(() -> startFrom(State.WAITING));
                    endWait = wait.end();
                } else if (!isWorking() || queue.isClosed()) {
                    releases.releaseBuffered();
                }
            } finally {
                state.set(wait == null ? State.IDLE : State.WAITING);
            }
            if (wait != null) {
                await(wait);
            }
        }

        /** An event may start the slot before this returns. */
        private void await(HandlerQueue.Wait wait) {
            try {
                wait.begin().run();
            } catch (RuntimeException | Error e) {
                cancelWait();
                throw e;
            }
            // a stop or a wake-up that came before the wait began has missed this slot
            if (!started || !isWanted()) {
                cancelWait();
            } else if (buffer.size() > 0) {
                wake();
            }
        }
    }
}
