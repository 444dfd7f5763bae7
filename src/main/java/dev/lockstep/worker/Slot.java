package dev.lockstep.worker;

import dev.lockstep.hold.HandlerQueue;
import dev.lockstep.internal.AckWindow;
import dev.lockstep.internal.SlotTurns;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One of a handler's concurrent calls. It takes and handles messages until there are none, and then rests without a thread. */
@NullMarked
final class Slot {
    /** A slot that waits for its turn is {@code RUNNING}, without a thread. */
    enum State { IDLE, WAITING, RUNNING }

    /** Handles the messages of a slot. */
    interface Mode {
        /** @param watch gets the deadline of each call */
        void handle(Assignment taken, AckWindow window, Consumer<Deadline> watch);
    }

    /**
     * What the slots of one handler have in common.
     *
     * @param resting the state of a slot without work
     */
    record Shared(HandlerQueue queue, MessageDispatcher dispatcher, Mode mode, LeaseReleases releases,
                  SlotTurns.Bean turns, WorkerThreads threads, OverdueThreads overdue, State resting, Consumer<Throwable> failures) {
    }

    private static final System.Logger LOG = System.getLogger("dev.lockstep.worker.Worker");

    private final int number;
    private final RunningHandler worker;
    private final Shared shared;
    private final AtomicReference<State> state = new AtomicReference<>(State.IDLE);
    /** Of the latest call, until its thread returns: it refers to the messages, which may be large. */
    private final AtomicReference<@Nullable Deadline> deadline = new AtomicReference<>();
    private final AtomicReference<@Nullable Assignment> assignment = new AtomicReference<>();
    private volatile Runnable endWait = () -> { };
    private volatile SlotTurns.Turn turn;

    Slot(int number, RunningHandler worker, Shared shared) {
        this.number = number;
        this.worker = worker;
        this.shared = shared;
        this.turn = shared.turns().newTurn(this::begin);
    }

    /** Whether the concurrency needs this slot. */
    boolean isWanted() {
        return number < worker.plan().concurrency();
    }

    boolean is(State other) {
        return state.get() == other;
    }

    /** Lets a slot that waits for its turn run at once, so that it sees a stop. */
    void skipLine() {
        turn.skipLine();
    }

    private void startFrom(State from) {
        if (state.compareAndSet(from, State.RUNNING)) {
            askForTurn();
        }
    }

    private void askForTurn() {
        SlotTurns.Turn next = shared.turns().newTurn(this::begin);
        turn = next;
        next.ask();
        // a stop that came just before has missed this turn
        if (!worker.isStarted()) {
            next.skipLine();
        }
    }

    private void begin() {
        try {
            shared.threads().execute(this::run);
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
        Deadline latest = deadline.get();
        return state.get() == State.RUNNING || (worker.isAbandoned() && latest != null && latest.isOverdue());
    }

    void cutOff() {
        Deadline latest = deadline.get();
        if (latest != null && state.get() == State.RUNNING) {
            try {
                shared.threads().execute(() -> latest.cutOff(this::giveUpThread));
            } catch (RuntimeException noThread) {
                // a server that is stopping may create none
                latest.cutOff(this::giveUpThread);
            }
        }
    }

    boolean isBlocked() {
        Deadline latest = deadline.get();
        return worker.isStarted() && latest != null && latest.blocksItsSlot();
    }

    /** Releases the messages of an ordered partition that wait behind a long job. */
    void checkRun() {
        Optional.ofNullable(assignment.get()).flatMap(Assignment::cutShort)
            .ifPresent(running -> shared.threads().execute(() -> shared.releases().releaseBehind(running)));
    }

    void checkDeadline() {
        Deadline latest = deadline.get();
        if (latest != null && latest.isDue()) {
            shared.threads().execute(() -> latest.expire(this::giveUpThread));
        } else if (latest != null) {
            // read first: once the call has returned, the slot may have its next turn
            SlotTurns.Turn ofCall = turn;
            latest.dueRescue().ifPresent(rescue -> {
                ofCall.end();
                shared.threads().execute(rescue);
            });
        }
    }

    /** The next {@code Worker.resume} starts the slot with another thread. */
    private void giveUpThread() {
        shared.overdue().add();
        shared.overdue().advice().ifPresent(text -> LOG.log(System.Logger.Level.ERROR, "Handler {0}: {1}", worker.plan().name(), text));
        turn.end();
        state.set(State.IDLE);
    }

    private boolean mayTake() {
        return worker.isWorking() && !worker.backsOff() && isWanted() && !shared.queue().isClosed() && !shared.overdue().areTooMany();
    }

    private void run() {
        Watch watch = new Watch();
        SlotTurns.Turn own = turn;
        boolean waits = false;
        boolean yields = false;
        try {
            while (!yields && watch.takenOver().isEmpty() && mayTake() && handleNext(watch)) {
                yields = !own.mayGoOn();
            }
            if (watch.takenOver().isEmpty()) {
                // the next thread has another window
                watch.window.awaitEmpty();
            }
            waits = shared.resting() == State.WAITING && mayTake();
        } catch (RuntimeException | Error e) {
            shared.failures().accept(e);
        } finally {
            if (watch.takenOver().isEmpty()) {
                own.end();
                if (yields) {
                    askForTurn();
                } else {
                    rest(waits);
                }
            } else {
                shared.overdue().remove();
                watch.takenOver().ifPresent(Deadline::markReturned);
            }
            watch.forgetCall();
        }
    }

    /** Returns whether there was anything to do. */
    private boolean handleNext(Watch watch) {
        watch.forgetCall();
        Optional<Assignment> taken = shared.dispatcher().next();
        taken.ifPresent(messages -> handle(messages, watch));
        return taken.isPresent();
    }

    private void handle(Assignment taken, Watch watch) {
        assignment.set(taken);
        try {
            shared.mode().handle(taken, watch.window, watch);
        } finally {
            assignment.compareAndSet(taken, null);
        }
    }

    /** Follows the calls of one thread. After a takeover, the slot goes on with another thread. */
    private final class Watch implements Consumer<Deadline> {
        private final AckWindow window = new AckWindow();
        private Optional<Deadline> latest = Optional.empty();

        @Override
        public void accept(Deadline ofCall) {
            latest = Optional.of(ofCall);
            deadline.set(ofCall);
            if (worker.isAbandoned()) {
                // the grace period of a stop has ended during the claim
                cutOff();
            }
        }

        void forgetCall() {
            latest.ifPresent(ofCall -> deadline.compareAndSet(ofCall, null));
            latest = Optional.empty();
        }

        Optional<Deadline> takenOver() {
            return latest.filter(Deadline::isTakenOver);
        }
    }

    /** Whatever fails here, the slot does not stay running, so that {@code Worker.resume} can start it again. */
    private void rest(boolean waits) {
        HandlerQueue.Wait wait = null;
        try {
            if (waits) {
                wait = shared.queue().waiting(() -> startFrom(State.WAITING));
                endWait = wait.end();
            } else if (!worker.isWorking() || shared.queue().isClosed()) {
                shared.releases().releaseBuffered();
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
        if (!worker.isStarted() || !isWanted()) {
            cancelWait();
        } else if (worker.buffer().size() > 0) {
            wake();
        }
    }
}
