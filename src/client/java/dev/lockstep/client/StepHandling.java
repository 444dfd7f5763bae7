package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.Settlement.Result;
import dev.lockstep.client.StepHandler.Delivery;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One delivery of a message to a {@link StepHandler}, from its call until the message is settled. The consumer renews the lease. */
@NullMarked
final class StepHandling {
    private final ConsumerContext context;
    private final Assignment assignment;
    private final Leased leased;
    private final Settlement settlement;
    private final Ack ack;
    private final Conflicts conflicts;

    private StepHandling(ConsumerContext context, Assignment assignment, Leased leased) {
        this.context = context;
        this.assignment = assignment;
        this.leased = leased;
        this.settlement = new Settlement(context, leased, true);
        this.ack = leased.received().ack();
        this.conflicts = new Conflicts(ack);
    }

    /** Handles the one message of an assignment, and returns the pop of its step. */
    static JsonNode run(ConsumerContext context, Assignment assignment, StepHandler handler) {
        return assignment.next().map(turn -> new StepHandling(context, assignment, turn.message()).handle(handler))
            .orElse(PoppedBatch.NO_POP);
    }

    private JsonNode handle(StepHandler handler) {
        for (int repetition = 1; assignment.goesOn(); repetition++) {
            Optional<Result> result = attempt(handler);
            if (result.isPresent()) {
                return settled(result.get());
            }
            context.pauseBeforeRepetition(repetition);
        }
        return PoppedBatch.NO_POP;
    }

    private JsonNode settled(Result result) {
        assignment.settled(List.of(leased));
        return result instanceof Result.Committed committed ? committed.response().path("pop") : PoppedBatch.NO_POP;
    }

    /** Empty if the message is not settled, and the attempt does not count. */
    private Optional<Result> attempt(StepHandler handler) {
        Delivery delivery = new Delivery(leased.received().attempt(), ack);
        RunningCall call = assignment.beginCall(List.of(leased),
            timeout -> failedUnlessStopped(timeout).map(this::settled).orElse(PoppedBatch.NO_POP));
        Submission submission;
        try {
            Step returned = call.run(List.of(leased), delivery, () -> handler.onMessage(leased.received().message(), delivery));
            if (!call.finish()) {
                return Optional.empty();
            }
            submission = settlement.submission(withAck(returned));
        } catch (Throwable e) {
            return call.finish() ? failedUnlessStopped(e) : Optional.empty();
        } finally {
            call.close();
        }
        // the lease may be alive after all, if only the responses to its renewals were lost
        return call.hasToldOfLostLease() ? Optional.of(settlement.leaseLost("its handler was asked to stop")) : commit(submission);
    }

    private Optional<Result> failedUnlessStopped(Throwable failure) {
        return settlement.wasStopped(failure) ? Optional.empty() : Optional.of(fail(failure.toString(), failure));
    }

    private Optional<Result> commit(Submission submission) {
        try {
            return Optional.of(settlement.commit(submission));
        } catch (StepRefusedException e) {
            return Settlement.willPass(e) ? Optional.empty() : refused(submission.step(), e);
        } catch (StepFailedException e) {
            if (Settlement.willPass(e)) {
                throw e;
            }
            // if the step was committed after all, its lease has ended and this ack changes nothing
            return Optional.of(fail(e.getMessage(), e));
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

    private Optional<Result> refused(Step step, StepRefusedException refusal) {
        return switch (conflicts.judge(step, refusal)) {
            case APPLIED_BEFORE -> Optional.of(settlement.settle(ack));
            case RUN_AGAIN -> Optional.empty();
            case LEASE_LOST -> Optional.of(settlement.leaseLost(refusal.getMessage()));
            case FAILED -> Optional.of(fail(refusal.getMessage(), refusal));
        };
    }

    private Result fail(@Nullable String error, Throwable cause) {
        return settlement.settle(settlement.failed(error, cause));
    }
}
