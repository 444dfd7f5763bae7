package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.lockstep.client.StepHandler.Delivery;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.worker.spi.Message;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One delivery of a message to a {@link Consumer}, from the call of the handler until it is settled. The consumer renews the lease. */
@NullMarked
final class Handling {
    private static final System.Logger LOG = System.getLogger("dev.lockstep.client.Consumer");
    /** Failures that the step itself may cause, on the server or on a gateway. Waiting could block the partition for ever. */
    private static final Set<String> FAULTS_OF_STEP = Set.of("internal", "http_400", "http_403", "http_413", "http_500");
    /** Refusals that are no fault of the message. */
    private static final Set<String> PASSING = Set.of("kv_disabled", "timers_disabled", "queue_full", "http_401", "body_too_slow");
    private static final JsonNode NO_RESPONSE = MissingNode.getInstance();

    /** What it needs of its consumer. */
    record Host(Function<Step, Submission> submission, BooleanSupplier isClosing, LongConsumer awaitClosing,
                IntFunction<Duration> delayAfter) {
    }

    private final Host consumer;
    private final Message message;
    private final Delivery delivery;
    private final Ack ack;
    private final Conflicts conflicts;

    Handling(Host consumer, Message message, Delivery delivery) {
        this.consumer = consumer;
        this.message = message;
        this.delivery = delivery;
        this.ack = delivery.ack();
        this.conflicts = new Conflicts(ack);
    }

    /** Returns the response to the step that settled the message; missing if the lease was lost. */
    JsonNode run(StepHandler handler) {
        for (int round = 1; !consumer.isClosing().getAsBoolean(); round++) {
            JsonNode response = attempt(handler);
            if (response != null) {
                return response;
            }
            consumer.awaitClosing().accept(ThreadLocalRandom.current().nextLong(1L << Math.min(round, 8)));
        }
        return settle(ack.retry());
    }

    /** Returns null if the message is not settled, and the attempt does not count. */
    private @Nullable JsonNode attempt(StepHandler handler) {
        Step step;
        Submission submission;
        try {
            step = withAck(call(handler));
            submission = consumer.submission().apply(step);
        } catch (Throwable e) {
            return fail(e.toString(), e);
        }
        try {
            return commit(submission);
        } catch (StepRefusedException e) {
            return PASSING.contains(e.code()) ? null : refused(step, e);
        } catch (StepFailedException e) {
            if (!FAULTS_OF_STEP.contains(e.code())) {
                throw e;
            }
            // if the step was committed after all, its lease has ended and this ack changes nothing
            return fail(e.getMessage(), e);
        }
    }

    private @Nullable Step call(StepHandler handler) throws Exception {
        try {
            return handler.onMessage(message, delivery);
        } finally {
            // only the interrupt of close() may end the calls that follow
            if (Thread.interrupted() && consumer.isClosing().getAsBoolean()) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** A copy, because the handler may return its step again. */
    private Step withAck(@Nullable Step returned) {
        Step step = returned == null ? new Step() : copy(returned);
        return step.operations().stream().anyMatch(conflicts::isOwnAck) ? step : step.ack(ack);
    }

    private static Step copy(Step step) {
        Step copy = new Step().tenant(step.tenant()).producer(step.producer());
        for (Step.Operation operation : step.operations()) {
            if (operation instanceof Push push) {
                copy.push(push);
            } else {
                copy.ack((Ack) operation);
            }
        }
        step.leases().forEach(copy::lease);
        step.keys().forEach(copy::key);
        step.timers().forEach(copy::timer);
        step.positions().forEach(copy::position);
        return copy;
    }

    private @Nullable JsonNode refused(Step step, StepRefusedException refusal) {
        return switch (conflicts.judge(step, refusal)) {
            case APPLIED_BEFORE -> settle(ack);
            case RUN_AGAIN -> null;
            case LEASE_LOST -> leaseLost(refusal);
            case FAILED -> fail(refusal.getMessage(), refusal);
        };
    }

    private JsonNode fail(@Nullable String error, Throwable cause) {
        LOG.log(Level.WARNING, "The handler of queue " + message.queue() + " failed for message " + message.transactionId(), cause);
        return settle(ack.failed(error).delay(consumer.delayAfter().apply(delivery.attempt())));
    }

    private JsonNode settle(Ack outcome) {
        try {
            return commit(consumer.submission().apply(new Step().ack(outcome)));
        } catch (StepRefusedException e) {
            if (e.reason() != StepRefusedException.Reason.REJECTED_ACK) {
                throw e;
            }
            return leaseLost(e);
        }
    }

    private JsonNode leaseLost(StepRefusedException refusal) {
        LOG.log(Level.WARNING, "The lease of message " + message.transactionId() + " of queue " + message.queue() + " is lost, so its"
            + " step was not committed. It is delivered again, unless it was settled meanwhile: " + refusal.getMessage());
        return NO_RESPONSE;
    }

    /** Waits for the end of a pause, an overload or an outage, until the consumer is closed. */
    private JsonNode commit(Submission submission) {
        for (int failures = 1;; failures++) {
            try {
                return submission.commit();
            } catch (StepRefusedException | StepFailedException e) {
                if (!willPass(e) || consumer.isClosing().getAsBoolean()) {
                    throw e;
                }
                LOG.log(failures == 1 ? Level.WARNING : Level.DEBUG,
                    "The step of message " + message.transactionId() + " of queue " + message.queue() + " waits: " + e.getMessage());
                consumer.awaitClosing().accept(Math.min(1000, 50L << Math.min(failures, 5)));
            }
        }
    }

    private static boolean willPass(RuntimeException failure) {
        return failure instanceof StepRefusedException refusal ? PASSING.contains(refusal.code())
            : !FAULTS_OF_STEP.contains(((StepFailedException) failure).code());
    }
}
