package dev.lockstep.worker;

import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.HeldMessage.LeasedBatch;
import dev.lockstep.hold.WorkQueue;
import dev.lockstep.hold.WorkQueue.LeaseAttempt;
import dev.lockstep.platform.error.FailureLog;
import dev.lockstep.platform.error.LogText;
import dev.lockstep.platform.health.DeploymentState;
import dev.lockstep.pull.Pulls;
import dev.lockstep.worker.spi.DeployedHandler;
import dev.lockstep.worker.spi.HandlerRegistration.Selecting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/** Runs a deployed handler on this node, with as many slots as its concurrency. A slot handles one message at a time, or waits for one. */
final class Worker implements RunningHandler {
    /**
     * What all workers share.
     *
     * @param suspended whether the server is suspended, so that no message may be claimed
     */
    record Services(TransactionalModeService transactional, RegularMode regular, HandlerSettlementService steps, HandlerSqlRepository sql,
                    HandlerMetrics metrics, WorkerThreads threads, BooleanSupplier suspended, Pulls pulls) {
    }

    private static final System.Logger LOG = System.getLogger(Worker.class.getName());
    private static final FailureLog FAILURES = new FailureLog(LOG, "a handler cannot work at the moment");

    private final DeployedHandler handler;
    private final WorkQueue queue;
    private final Services services;
    private final Stock stock;
    private final Aftermath aftermath;
    /** Null unless the handler selects its messages. */
    private final Picks picks;
    private final List<Slot> slots = new CopyOnWriteArrayList<>();
    private final HandlerActivity activity = new HandlerActivity();
    private final IdleSlots idleSlots = new IdleSlots();
    private final Set<Runnable> leases = ConcurrentHashMap.newKeySet();
    private final Departure departure;
    private volatile HandlerPlan plan;
    private volatile boolean started;
    private volatile boolean abandoned;

    Worker(DeployedHandler handler, HandlerPlan plan, WorkQueue queue, Services services) {
        this.handler = handler;
        this.queue = queue;
        this.services = services;
        this.departure = new Departure(() -> DeploymentState.isIncomplete(handler.type()), System::nanoTime);
        this.stock = services.transactional().newStock();
        this.aftermath = new Aftermath(services.threads()::execute, () -> plan().concurrency(), e -> FAILURES.add(plan.name(), e));
        this.picks = handler.handler() instanceof Selecting selecting ? new Picks(services.pulls(), plan, selecting.wanted()) : null;
        setConcurrency(plan);
    }

    private void setConcurrency(HandlerPlan changed) {
        plan = changed;
        while (slots.size() < changed.concurrency()) {
            slots.add(new Slot(slots.size()));
        }
    }

    /** Starts more slots, or ends those that are too many once their message is settled. */
    void setConcurrency(int concurrency) {
        setConcurrency(plan.withConcurrency(concurrency));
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
    public WorkQueue queue() {
        return queue;
    }

    @Override
    public Stock stock() {
        return stock;
    }

    @Override
    public Aftermath aftermath() {
        return aftermath;
    }

    boolean isStarted() {
        return started;
    }

    @Override
    public boolean isWorking() {
        return started && !services.suspended().getAsBoolean() && !departure.isUnderWay();
    }

    void markStarted() {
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

    /** Starts the slots that neither run nor wait, after a failure or a suspension. */
    void resume() {
        departure.refresh();
        List<HeldMessage> stale = stock.removeStale(false);
        if (!stale.isEmpty()) {
            services.threads().execute(() -> services.transactional().release(stale));
        }
        if (isWorking() && !queue.isClosed()) {
            startIdle(picks == null ? slots.size() : 1);
        }
    }

    private void startIdle(int most) {
        slots.stream().filter(slot -> slot.isWanted() && slot.state.get() == State.IDLE).limit(most).forEach(Slot::start);
    }

    /** Claims no more messages, and asks running handlers to stop. */
    void requestStop() {
        started = false;
        slots.forEach(Slot::cancelWait);
    }

    boolean isIdle() {
        return slots.stream().noneMatch(slot -> slot.state.get() == State.RUNNING) && aftermath.isDone();
    }

    @Override
    public boolean isAbandoned() {
        return abandoned;
    }

    /** Releases the leases of handlers that did not stop in time, and interrupts them. */
    void abandonHandlers() {
        abandoned = true;
        leases.forEach(Runnable::run);
        stock.abandon();
        slots.forEach(Slot::interrupt);
    }

    @Override
    public void addLease(Runnable release) {
        leases.add(release);
    }

    @Override
    public void removeLease(Runnable release) {
        leases.remove(release);
    }

    @Override
    public HandlerCall call(HeldMessage message, BooleanSupplier leaseLost, BooleanSupplier hasTransaction) {
        if (idleSlots.note(message.message().partition(), message.waiting(), plan.concurrency(), System.nanoTime())) {
            idleSlots.advice().ifPresent(advice -> LOG.log(System.Logger.Level.WARNING, "Handler {0}: {1}", plan.name(), LogText.of(advice)));
        }
        return new HandlerCall(handler, plan, message, queue.caller(),
            new HandlerCall.Services(services.steps(), services.sql(), services.metrics()),
            new CallContext.Signals(() -> !isWorking(), leaseLost, hasTransaction), activity, departure);
    }

    HandlerActivity.Report report() {
        return activity.report(plan, started, isIdle() ? null : idleSlots.advice().orElse(null));
    }

    /** Handles one message, or one lease. Returns false if there is none. */
    private boolean handleNext() {
        if (picks != null) {
            return handlePicked();
        }
        if (plan.isTransactional()) {
            Optional<Long> partition = stock.isLow() ? queue.next() : Optional.empty();
            partition.ifPresent(this::handleInTransaction);
            return isWorking() && services.transactional().handleStock(this) || partition.isPresent();
        }
        if (plan.leasesAhead() && queue.leasesAhead() || stock.size() > 0) {
            Optional<Long> partition = stock.isLow() ? queue.next() : Optional.empty();
            partition.flatMap(this::leaseAhead).ifPresent(ordered -> services.regular().handle(this, ordered));
            return isWorking() && services.regular().handleStock(this) || partition.isPresent();
        }
        Optional<LeasedBatch> batch = queue.lease();
        wake(batch.filter(LeasedBatch::sharesMore).isPresent() ? 2 : 0);
        batch.ifPresent(leased -> services.regular().handle(this, leased));
        return batch.isPresent();
    }

    /** Adds messages of a shared cursor to the stock. Returns the lease of any other partition. */
    private Optional<LeasedBatch> leaseAhead(long partitionId) {
        LeaseAttempt attempt = new LeaseAttempt(null, HandlerTransactions.PAUSE);
        try {
            attempt = queue.lease(partitionId, stock.wanted(plan.concurrency()));
            Optional.ofNullable(attempt.lease()).filter(LeasedBatch::isShared).ifPresent(stock::add);
        } finally {
            queue.release(partitionId, attempt.later());
        }
        wake(stock.size());
        return Optional.ofNullable(attempt.lease()).filter(lease -> !lease.isShared());
    }

    private boolean handlePicked() {
        Optional<LeasedBatch> picked = picks.next();
        if (picked.isPresent()) {
            startIdle(1);
            if (plan.isTransactional()) {
                services.transactional().handleLease(this, picked.get());
            } else {
                services.regular().handle(this, picked.get());
            }
        }
        return picked.isPresent();
    }

    /** Starts waiting slots. An event wakes one for each partition, but a shared cursor has work for many. */
    private void wake(int most) {
        if (most > 0) {
            slots.stream().filter(slot -> slot.state.get() == State.WAITING).limit(most).forEach(Slot::wake);
        }
    }

    private void handleInTransaction(long partitionId) {
        Optional<Duration> lookAgain = Optional.of(HandlerTransactions.PAUSE);
        try {
            lookAgain = services.transactional().handleNext(this, partitionId);
        } finally {
            queue.release(partitionId, lookAgain.orElse(null));
        }
        wake(stock.size() - (lookAgain.filter(Duration::isZero).isPresent() ? 0 : 1));
    }

    private enum State { IDLE, WAITING, RUNNING }

    private final class Slot {
        private final int number;
        private final AtomicReference<State> state = new AtomicReference<>(State.IDLE);
        private volatile Thread thread;
        private volatile Runnable endWait = () -> { };

        Slot(int number) {
            this.number = number;
        }

        /** Whether the concurrency needs this slot. */
        boolean isWanted() {
            return number < plan.concurrency();
        }

        void start() {
            startFrom(State.IDLE);
        }

        private void startFrom(State from) {
            if (state.compareAndSet(from, State.RUNNING)) {
                try {
                    services.threads().execute(this::run);
                } catch (RuntimeException | Error e) {
                    LOG.log(System.Logger.Level.WARNING, "a handler got no thread", e);
                    state.set(State.IDLE);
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
            start();
        }

        void interrupt() {
            Thread running = thread;
            if (state.get() == State.RUNNING && running != null) {
                running.interrupt();
            }
        }

        private void run() {
            thread = Thread.currentThread();
            boolean wait = false;
            try {
                while (!wait && isWorking() && isWanted() && !queue.isClosed()) {
                    wait = !handleNext();
                }
            } catch (RuntimeException | Error e) {
                FAILURES.add(plan.name(), e);
            } finally {
                thread = null;
                wait &= picks == null;
                if (!wait) {
                    services.transactional().release(stock.removeStale(!isWorking() || queue.isClosed()));
                    state.set(State.IDLE);
                }
            }
            if (wait) {
                await();
            }
        }

        /** An event may start the slot before this returns. A stop that came before it was waiting has not ended it, hence the check. */
        private void await() {
            WorkQueue.Wait wait = queue.waiting(() -> startFrom(State.WAITING));
            endWait = wait::end;
            state.set(State.WAITING);
            wait.begin();
            if (!started || !isWanted()) {
                cancelWait();
            } else if (stock.size() > 0) {
                wake();
            }
        }
    }
}
