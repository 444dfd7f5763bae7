package dev.lockstep.worker;

import dev.lockstep.hold.HandlerQueue;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.internal.SequentialHandler;
import dev.lockstep.platform.error.FailureLog;
import dev.lockstep.platform.error.LogText;
import dev.lockstep.platform.health.DeploymentState;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.worker.spi.DeployedHandler;
import dev.lockstep.worker.spi.HandlerRegistration.Selecting;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Runs a deployed handler on this node, with as many slots as its concurrency. A slot repeats its mode's loop, or waits for messages. */
@NullMarked
final class Worker implements RunningHandler {
    /** The beans that all workers use. No message is taken while the server is {@code suspended}. */
    record Services(TransactionalMode transactional, RegularMode regular, MessageSource.Services sources, HandlerCall.Services calls,
                    TransactionSharing.Services sharing, WorkerThreads threads, BooleanSupplier suspended) {
    }

    private static final System.Logger LOG = System.getLogger(Worker.class.getName());
    private static final FailureLog FAILURES = new FailureLog(LOG, "a handler cannot work at the moment");

    private final DeployedHandler handler;
    private final ApplicationCode application;
    private final HandlerQueue queue;
    private final Services services;
    private final LeasingSource source;
    private final MessageDispatcher dispatcher;
    private final boolean isSequential;
    private final Completer completer;
    private final TransactionSharing sharing;
    /** The state of a slot without work. No event tells which messages a handler selects, so its slots do not wait for one. */
    private final State resting;
    private final List<Slot> slots = new CopyOnWriteArrayList<>();
    private final HandlerActivity activity = new HandlerActivity();
    private final HotPartitionDetector hotPartition = new HotPartitionDetector();
    private final OverdueThreads overdue = new OverdueThreads();
    private final UndeploymentDetector undeployment;
    private volatile HandlerPlan plan;
    private volatile boolean started;
    private volatile boolean abandoned;

    Worker(DeployedHandler handler, HandlerPlan plan, HandlerQueue queue, Services services) {
        this.application = new ApplicationCode(handler, services.sources().transaction(), services.calls().metrics());
        Selecting selecting = application.selecting();
        this.handler = handler;
        this.plan = plan;
        this.queue = queue;
        this.services = services;
        this.resting = selecting == null ? State.WAITING : State.IDLE;
        this.undeployment = new UndeploymentDetector(() -> DeploymentState.isIncomplete(handler.type()), System::nanoTime);
        this.completer = new Completer(services.threads()::execute, () -> plan().concurrency(), e -> FAILURES.add(plan.name(), e));
        this.sharing = new TransactionSharing(plan.name(), services.sharing());
        this.source = new LeasingSource(this, queue, selecting, services.sources());
        this.dispatcher = new MessageDispatcher(this, queue, source, services.sources());
        this.isSequential = (selecting == null ? handler.handler() : selecting.handler()) instanceof SequentialHandler;
        addSlots();
    }

    private void addSlots() {
        while (slots.size() < plan.concurrency()) {
            slots.add(new Slot(slots.size()));
        }
    }

    /** Starts more slots, or ends those that are too many once their message is settled. */
    void setConcurrency(int concurrency) {
        plan = plan.withConcurrency(concurrency);
        addSlots();
        slots.stream().filter(slot -> !slot.isWanted()).forEach(Slot::cancelWait);
        resume();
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
    public TransactionSharing sharing() {
        return sharing;
    }

    boolean isStarted() {
        return started;
    }

    @Override
    public boolean isWorking() {
        return started && !services.suspended().getAsBoolean() && !undeployment.isUnderWay();
    }

    @Override
    public boolean keepsOrder() {
        return isSequential && plan.concurrency() == 1;
    }

    void markStarted() {
        sharing.resume();
        abandoned = false;
        started = true;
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
        sharing.checkLocks(services.threads()::execute);
        undeployment.refresh();
        if (source.hasStale()) {
            services.threads().execute(source::releaseStale);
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
    }

    boolean isIdle() {
        return slots.stream().noneMatch(slot -> slot.state.get() == State.RUNNING) && completer.isDone();
    }

    @Override
    public boolean isAbandoned() {
        return abandoned;
    }

    /** Gives up the leases of handlers that did not stop in time, and interrupts them. */
    void abandonHandlers() {
        abandoned = true;
        source.abandon();
        slots.forEach(Slot::interrupt);
    }

    @Override
    public HandlerCall call(HeldMessage message, @Nullable BooleanSupplier hasTransaction) {
        if (hotPartition.note(message.message().partition(), message.waiting(), plan.concurrency(), System.nanoTime())) {
            hotPartition.advice()
                .ifPresent(text -> LOG.log(System.Logger.Level.WARNING, "Handler {0}: {1}", plan.name(), LogText.of(text)));
        }
        return new HandlerCall(handler, application, plan, message, Caller.ANONYMOUS, services.calls(),
            new CallContext.Signals(() -> !isWorking(), () -> source.isLost(message), hasTransaction), activity, undeployment);
    }

    HandlerActivity.Report report() {
        return activity.report(plan, started, overdue.advice().or(() -> hotPartition.advice().filter(any -> !isIdle())).orElse(null));
    }

    private enum State { IDLE, WAITING, RUNNING }

    private final class Slot {
        private final int number;
        private final AtomicReference<State> state = new AtomicReference<>(State.IDLE);
        private volatile @Nullable Thread thread;
        private volatile @Nullable Deadline deadline;
        private volatile Runnable endWait = () -> { };

        Slot(int number) {
            this.number = number;
        }

        /** Whether the concurrency needs this slot. */
        boolean isWanted() {
            return number < plan.concurrency();
        }

        private void startFrom(State from) {
            if (state.compareAndSet(from, State.RUNNING)) {
                try {
                    services.threads().execute(this::run);
                } catch (RuntimeException | Error e) {
                    state.set(State.IDLE);
                    LOG.log(System.Logger.Level.WARNING, "a handler got no thread", e);
                }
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

        void interrupt() {
            Thread running = thread;
            if (state.get() == State.RUNNING && running != null) {
                running.interrupt();
            }
        }

        void checkDeadline() {
            Deadline current = deadline;
            if (current != null && current.isDue(System.nanoTime())) {
                services.threads().execute(() -> current.expire(this::giveUpThread));
            }
        }

        /** The next {@link #resume} starts the slot with another thread. */
        private void giveUpThread() {
            overdue.add();
            overdue.advice().ifPresent(text -> LOG.log(System.Logger.Level.ERROR, "Handler {0}: {1}", plan.name(), text));
            thread = null;
            state.set(State.IDLE);
        }

        private boolean mayTake() {
            return isWorking() && isWanted() && !queue.isClosed() && !overdue.areTooMany();
        }

        private void run() {
            thread = Thread.currentThread();
            boolean waits = false;
            Deadline own = null;
            try {
                while ((own == null || own.meet()) && mayTake()) {
                    own = new Deadline();
                    deadline = own;
                    Assignment taken = dispatcher.next().orElse(null);
                    if (taken == null) {
                        break;
                    }
                    if (plan.isTransactional()) {
                        services.transactional().handle(Worker.this, source, taken, own);
                    } else {
                        services.regular().handle(Worker.this, source, taken);
                    }
                }
                waits = resting == State.WAITING && mayTake();
            } catch (RuntimeException | Error e) {
                FAILURES.add(plan.name(), e);
            } finally {
                if (own == null || own.meet()) {
                    rest(waits);
                } else {
                    overdue.remove();
                }
            }
        }

        /** Whatever fails here, the slot does not stay running, so that {@link #resume} can start it again. */
        private void rest(boolean waits) {
            thread = null;
            HandlerQueue.Wait wait = null;
            try {
                if (waits) {
                    wait = queue.waiting(() -> startFrom(State.WAITING));
                    endWait = wait.end();
                } else if (!isWorking() || queue.isClosed()) {
                    source.releaseBuffered();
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
            } else if (source.buffered() > 0) {
                wake();
            }
        }
    }
}
