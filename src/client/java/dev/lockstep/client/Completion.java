package dev.lockstep.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Step;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The step that settles a message, as a slot hands it to the {@link Completer}. */
@NullMarked
final class Completion {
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

    /** One pop of larger messages cannot keep the slots busy, and their outstanding acks would hold much memory. */
    private static final int MAX_CHARACTERS_FOR_BATCH = 65_536;

    final Thread thread = Thread.currentThread();
    final Owner owner;
    /** When its job began. */
    final long begunAt;
    final long finishedAt = System.nanoTime();
    final Leased message;
    final Step step;
    /** The finished messages before this one in its run. */
    final List<Leased> earlier;
    /** Empty unless the step is only an ack of this delivery. */
    private final Optional<Ack> onlyAck;
    private final Optional<ObjectNode> body;

    /** @throws IllegalArgumentException if HTTP cannot express the step */
    Completion(Owner owner, long begunAt, Leased message, Step step, List<Leased> earlier) {
        this.owner = owner;
        this.begunAt = begunAt;
        this.message = message;
        this.step = step;
        this.earlier = earlier;
        boolean isOneOperation = step.operations().size() == 1 && step.leases().isEmpty() && step.keys().isEmpty()
            && step.timers().isEmpty() && step.positions().isEmpty() && step.tenant() == null && step.producer() == null;
        this.onlyAck = isOneOperation && step.operations().get(0) instanceof Ack ack && message.isNamedBy(ack) ? Optional.of(ack)
            : Optional.empty();
        this.body = onlyAck.isPresent() ? Optional.empty() : Optional.of(StepJson.body(step));
    }

    ObjectNode body() {
        return body.orElseGet(() -> StepJson.body(step));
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

    /** A job in a sampled trace keeps the span of its own step, unless its consumer acks runs. */
    boolean mayShareStep() {
        return onlyAck.isPresent() && message.mayShareCall() && (message.lease().acksRuns() || !message.isSampled());
    }

    /** The slot waits for a failure that makes a dead letter, so that the observer runs on the handler's thread. */
    boolean mayGoInBatch() {
        return message.lease().batchesAcks() && message.mayShareCall() && characters() <= MAX_CHARACTERS_FOR_BATCH
            && (isPlainSuccess() || onlyAck.filter(this::leadsToRetry).isPresent());
    }

    private boolean leadsToRetry(Ack ack) {
        return ack.status() == Ack.Status.FAILED && message.hasRetryLeft()
            && Objects.toString(ack.error(), "").length() <= MAX_CHARACTERS_FOR_BATCH;
    }

    long characters() {
        return message.characters() + (earlier.isEmpty() ? 0 : earlier.stream().mapToLong(Leased::characters).sum());
    }
}
