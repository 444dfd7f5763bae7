package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.StepHandler.Delivery;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One delivery of a message to a {@link StepHandler}, from its call until the message is settled. The consumer renews the lease. */
@NullMarked
final class StepHandling {
    private final ConsumerContext context;
    private final Settlement settlement;
    private final ReceivedMessage received;
    private final Ack ack;
    private final Conflicts conflicts;

    private StepHandling(ConsumerContext context, Leased leased) {
        this.context = context;
        this.settlement = new Settlement(context, leased, true);
        this.received = leased.received();
        this.ack = received.ack();
        this.conflicts = new Conflicts(ack);
    }

    /** Handles the one message of an assignment, and returns the pop of its step. */
    static JsonNode run(ConsumerContext context, Assignment assignment, StepHandler handler) {
        Leased leased = assignment.next();
        if (leased == null) {
            return Settlement.NO_RESPONSE;
        }
        StepHandling handling = new StepHandling(context, leased);
        JsonNode response = handling.settlement.repeat(() -> handling.attempt(handler));
        if (response == null) {
            return Settlement.NO_RESPONSE;
        }
        assignment.settled(List.of(leased));
        return response.path("pop");
    }

    /** Returns null if the message is not settled, and the attempt does not count. */
    private @Nullable JsonNode attempt(StepHandler handler) {
        Step step;
        Submission submission;
        try {
            Delivery delivery = new Delivery(received.attempt(), ack);
            step = withAck(context.call(List.of(received), () -> handler.onMessage(received.message(), delivery)));
            submission = settlement.submission(step);
        } catch (Throwable e) {
            return settlement.wasStopped(e) ? null : fail(e.toString(), e);
        }
        try {
            return settlement.commit(submission);
        } catch (StepRefusedException e) {
            return Settlement.willPass(e) ? null : refused(step, e);
        } catch (StepFailedException e) {
            if (Settlement.willPass(e)) {
                throw e;
            }
            // if the step was committed after all, its lease has ended and this ack changes nothing
            return fail(e.getMessage(), e);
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
            case APPLIED_BEFORE -> settlement.settle(ack);
            case RUN_AGAIN -> null;
            case LEASE_LOST -> settlement.leaseLost(refusal);
            case FAILED -> fail(refusal.getMessage(), refusal);
        };
    }

    private JsonNode fail(@Nullable String error, Throwable cause) {
        return settlement.settle(settlement.failed(error, cause));
    }
}
