package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Brings one delivery of a message to its end, for any kind of handler. A response may hold the consumer's next message. */
@NullMarked
final class Settlement {
    static final System.Logger LOG = System.getLogger("dev.lockstep.client.Consumer");
    static final JsonNode NO_RESPONSE = MissingNode.getInstance();
    /** Failures that the step itself may cause, on the server or on a gateway. Waiting could block the partition for ever. */
    private static final Set<String> FAULTS_OF_STEP = Set.of("internal", "http_400", "http_403", "http_413", "http_500");
    /** Refusals that are no fault of the message. */
    private static final Set<String> PASSING = Set.of("kv_disabled", "timers_disabled", "queue_full", "http_401", "body_too_slow");

    /**
     * What it needs of its consumer.
     *
     * @param submission of a step, and whether it may take the next message
     */
    record Host(BiFunction<Step, Boolean, Submission> submission, BooleanSupplier isClosing, LongConsumer awaitClosing,
                IntFunction<Duration> delayAfter, ConsumerObserver observer) {
    }

    private final Host consumer;
    private final ReceivedMessage received;
    private @Nullable Throwable lastCause;

    Settlement(Host consumer, ReceivedMessage received) {
        this.consumer = consumer;
        this.received = received;
    }

    ReceivedMessage received() {
        return received;
    }

    /** Names the message in the log. */
    String subject() {
        return "message " + received.message().transactionId() + " of queue " + received.message().queue();
    }

    boolean isClosing() {
        return consumer.isClosing().getAsBoolean();
    }

    /** Makes attempts until one returns a response. A consumer that closes gives the message back. */
    JsonNode repeat(Supplier<@Nullable JsonNode> attempt) {
        for (int round = 1; !isClosing(); round++) {
            JsonNode response = attempt.get();
            if (response != null) {
                return response;
            }
            consumer.awaitClosing().accept(ThreadLocalRandom.current().nextLong(1L << Math.min(round, 8)));
        }
        return settle(received.ack().retry());
    }

    <T> @Nullable T call(Callable<T> handler) throws Exception {
        try {
            return consumer.observer().aroundCall(List.of(received), handler);
        } finally {
            // only the interrupt of close() may end the calls that follow
            if (Thread.interrupted() && isClosing()) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Logs a failure, and returns the ack that counts it. */
    Ack failed(@Nullable String error, @Nullable Throwable cause) {
        lastCause = cause;
        LOG.log(Level.WARNING, "The handler of queue " + received.message().queue() + " failed for message "
            + received.message().transactionId() + (cause == null ? ": " + error : ""), cause);
        return received.ack().failed(error).delay(consumer.delayAfter().apply(received.attempt()));
    }

    /** Returns {@link #NO_RESPONSE} if the lease is lost. */
    JsonNode settle(Ack outcome) {
        return settle(outcome, true);
    }

    /** Leaves the message to other consumers, and takes no next one. No attempt counts. */
    void giveBack() {
        settle(received.ack().retry(), false);
    }

    private JsonNode settle(Ack outcome, boolean takesNext) {
        try {
            JsonNode response = commit(consumer.submission().apply(new Step().ack(outcome), takesNext));
            noteDeadLetter(outcome, response.at("/results/0"));
            return response;
        } catch (StepRefusedException e) {
            if (e.reason() != StepRefusedException.Reason.REJECTED_ACK) {
                throw e;
            }
            return leaseLost(e);
        }
    }

    /** Tells the observer if the result of an ack says that it has made a dead letter. */
    void noteDeadLetter(Ack outcome, JsonNode result) {
        try {
            if (result.path("dlq").asBoolean()) {
                consumer.observer().onDeadLetter(received, Objects.toString(outcome.error(), ""), lastCause);
            }
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "The observer failed at the dead letter of " + subject(), e);
        }
    }

    JsonNode leaseLost(Throwable refusal) {
        LOG.log(Level.WARNING, "The lease of " + subject() + " is lost, so its step was not committed. It is delivered again, unless it"
            + " was settled meanwhile: " + refusal.getMessage());
        return NO_RESPONSE;
    }

    Submission submission(Step step) {
        return consumer.submission().apply(step, true);
    }

    /** Waits for the end of a pause, an overload or an outage, until the consumer is closed. */
    JsonNode commit(Submission submission) {
        for (int failures = 1;; failures++) {
            try {
                return submission.commit();
            } catch (StepRefusedException | StepFailedException e) {
                if (!willPass(e) || isClosing()) {
                    throw e;
                }
                LOG.log(failures == 1 ? Level.WARNING : Level.DEBUG, "The step of " + subject() + " waits: " + e.getMessage());
                consumer.awaitClosing().accept(Math.min(1000, 50L << Math.min(failures, 5)));
            }
        }
    }

    static boolean willPass(RuntimeException failure) {
        return failure instanceof StepRefusedException refusal ? PASSING.contains(refusal.code())
            : !FAULTS_OF_STEP.contains(((StepFailedException) failure).code());
    }
}
