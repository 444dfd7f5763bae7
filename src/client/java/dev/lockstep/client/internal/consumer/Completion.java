package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.internal.TraceParents;
import dev.lockstep.client.internal.sharing.SharedCalls;
import dev.lockstep.internal.AckWindow;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Step;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The step that settles a message, as a slot hands it to the {@link Completer}. */
@NullMarked
final class Completion implements SharedCalls.Member {
    /** Handles the outcome of a completion. */
    interface Owner {
        void onDeadLetter(Ack ack);

        /**
         * The batch's thread calls this, because the slot has not waited. Returns whether the message is settled.
         *
         * @param commit returns or throws as {@link Completer#commit} would have
         */
        boolean afterBatch(Completion completion, Runnable commit);
    }

    /**
     * Allows a slot to go on before the ack is confirmed.
     *
     * @param work what the job counts in the window, in nanoseconds
     */
    record Background(AckWindow window, long work) {
    }

    /** An outstanding ack holds its message in memory, so it counts once more for each of these. */
    private static final int CHARACTERS_PER_PERMIT = 65_536;
    /** One pop of larger messages cannot keep the slots busy. */
    private static final int MAX_CHARACTERS_FOR_BATCH = 500_000;
    private static final int FEW_OPERATIONS = 4;

    private final Thread thread = Thread.currentThread();
    final Owner owner;
    private final long jobTime;
    final Leased message;
    final Step step;
    /** The trace that its pushes continue. */
    final @Nullable String traceparent;
    /** Whether its slot needs a new message afterwards. Otherwise a step for which it waits pops nothing for it. */
    private final boolean freesSlot;
    /** Empty if the slot must wait. */
    private final Optional<Background> background;
    /** Empty unless the step is only an ack of this delivery. */
    private final Optional<Ack> onlyAck;
    private final ConsumerCalls calls;
    /** Empty for a bare ack, which mostly goes in a step with others. */
    private final Optional<ConsumerCalls.Sendable> sendable;
    private volatile boolean isConfirmed;
    /** Of the call that carries its ack with others; null until that call has ended. */
    volatile AckSender.@Nullable Outcome outcome;

    /** @throws IllegalArgumentException if the server cannot be told the step */
    Completion(Owner owner, long begunAt, Leased message, Step step, @Nullable String traceparent, boolean freesSlot,
               Optional<Background> background) {
        this.owner = owner;
        this.jobTime = System.nanoTime() - begunAt;
        this.message = message;
        this.step = step;
        this.traceparent = traceparent;
        this.freesSlot = freesSlot;
        this.background = background;
        boolean isOneOperation = step.operations().size() == 1 && step.leases().isEmpty() && step.keys().isEmpty()
            && step.timers().isEmpty() && step.positions().isEmpty() && step.tenant() == null && step.producer() == null;
        this.onlyAck = isOneOperation && step.operations().getFirst() instanceof Ack ack && message.isNamedBy(ack) ? Optional.of(ack)
            : Optional.empty();
        this.calls = message.lease().calls();
        this.sendable = onlyAck.isPresent() ? Optional.empty() : Optional.of(calls.prepare(step));
    }

    ConsumerCalls.Sendable sendable() {
        return sendable.orElseGet(() -> calls.prepare(step));
    }

    boolean isOnlyAck() {
        return onlyAck.isPresent();
    }

    /** Call this only for a completion that shares a call. */
    Ack ack() {
        return onlyAck.orElseThrow();
    }

    /** Whether the job has succeeded, and has returned no step. */
    boolean isPlainSuccess() {
        return onlyAck.filter(message.received().ack()::equals).isPresent();
    }

    /** Whether the step leaves the lease of the next messages as it is. */
    boolean keepsLease() {
        return step.positions().isEmpty()
            && step.operations().stream().allMatch(part -> !(part instanceof Ack) || part.equals(message.received().ack()));
    }

    /** For how many slots its step pops. */
    int freedSlots() {
        return freesSlot ? 1 : 0;
    }

    /** A job in a sampled trace keeps the span of its own step. */
    boolean mayShareStep() {
        return (freesSlot || message.lease().confirmsEachJobOfRun()) && onlyAck.isPresent() && message.mayShareCall()
            && !TraceParents.isSampled(traceparent);
    }

    /**
     * The slot waits for a failure that makes a dead letter, so that the observer runs on the handler's thread. On an ordered partition it
     * waits for any failure, which ends the lease.
     */
    boolean mayGoInBatch() {
        return background.isPresent() && message.mayShareCall() && characters() <= MAX_CHARACTERS_FOR_BATCH
            && (isPlainSuccess() || !message.lease().isOrdered() && onlyAck.filter(this::leadsToRetry).isPresent());
    }

    @Override
    public Thread thread() {
        return thread;
    }

    @Override
    public long jobTime() {
        return jobTime;
    }

    /** The acks of one work queue commit one after the other. The commit of a few pushes takes far longer than their rows. */
    @Override
    public boolean prefersOneCall() {
        return isOnlyAck() ? !message.lease().isOrdered() : step.operations().size() <= FEW_OPERATIONS;
    }

    @Override
    public int permits() {
        return 1 + message.characters() / CHARACTERS_PER_PERMIT;
    }

    /** The slot calls this when it has left the ack to a batch. It returns when the slot may begin its next job. */
    void enterWindow() {
        Background own = background.orElseThrow();
        own.window().add(own.work());
        own.window().awaitRoom();
    }

    /** The batch has committed this ack. */
    void confirm() {
        isConfirmed = true;
    }

    /** The batch has ended. */
    void leaveWindow() {
        Background own = background.orElseThrow();
        if (!isConfirmed && message.lease().isOrdered()) {
            own.window().refuseRun();
        }
        own.window().remove(own.work());
    }

    private boolean leadsToRetry(Ack ack) {
        return ack.status() == Ack.Status.FAILED && message.delivery().hasRetryLeft()
            && Objects.toString(ack.error(), "").length() <= CHARACTERS_PER_PERMIT;
    }

    @Override
    public long characters() {
        return message.characters();
    }
}
