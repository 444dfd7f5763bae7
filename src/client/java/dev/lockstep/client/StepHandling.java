package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.Settlement.Result;
import dev.lockstep.client.StepHandler.Delivery;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One delivery of a message to a {@link StepHandler}, from its call until the message is settled. The consumer renews the lease. */
@NullMarked
final class StepHandling {
    /** One pop of larger messages cannot keep the slots busy, and their outstanding acks would hold much memory. */
    private static final int MAX_CHARACTERS_FOR_BATCH = 65_536;

    /** The ways in which the acks of a consumer's slots share calls. */
    record Sharing(SharedSteps steps, OutstandingAcks outstanding) {
    }

    private final ConsumerContext context;
    private final Assignment assignment;
    private final Leased leased;
    private final Sharing sharing;
    private final Settlement settlement;
    private final Ack ack;
    private final Conflicts conflicts;

    private StepHandling(ConsumerContext context, Assignment assignment, Leased leased, Sharing sharing, Settlement settlement) {
        this.context = context;
        this.assignment = assignment;
        this.leased = leased;
        this.sharing = sharing;
        this.settlement = settlement;
        this.ack = leased.received().ack();
        this.conflicts = new Conflicts(ack);
    }

    /** Handles the one message of an assignment, and returns the pop of its step. */
    static JsonNode run(ConsumerContext context, Assignment assignment, Sharing sharing, StepHandler handler) {
        return assignment.next().map(turn -> new StepHandling(context, assignment, turn.message(), sharing,
            new Settlement(context, turn.message(), Optional.of(sharing.steps()))).handle(handler)).orElse(PoppedBatch.NO_POP);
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
        Step step;
        Supplier<Result> commit;
        try {
            Step returned = call.run(List.of(leased), delivery, () -> handler.onMessage(leased.received().message(), delivery));
            if (!finish(call)) {
                return Optional.empty();
            }
            step = withAck(returned);
            commit = settlement.prepare(step);
        } catch (Throwable e) {
            return finish(call) ? failedUnlessStopped(e) : Optional.empty();
        } finally {
            call.close();
        }
        if (call.hasToldOfLostLease()) {
            return Optional.of(drop());
        }
        return goesInBatch(step) && sharing.outstanding().add(new AckBatches.Completed(leased, () -> commitLater(step)))
            ? Optional.of(new Result.Outstanding()) : commit(step, commit);
    }

    private boolean finish(RunningCall call) {
        boolean isInTime = call.finish();
        if (call.hasLoggedLostLease()) {
            settlement.noteLossIsLogged();
        }
        return isInTime;
    }

    /**
     * The lease may be alive after all, if only the responses to its renewals were lost. Other jobs would then go on renewing it, so the
     * message is given back. As at the end of a lease, its delivery counts, and no failure does.
     */
    private Result drop() {
        Result lost = settlement.leaseLost("its handler was asked to stop");
        if (leased.lease().sharesAcks() && leased.lease().size() > 1 && !leased.lease().hasDenied(leased.received().message())) {
            new Settlement(context, leased).settle(ack.retry().delay(Duration.ZERO));
        }
        return lost;
    }

    private boolean goesInBatch(Step step) {
        return leased.lease().batchesAcks() && leased.received().message().payload().length() <= MAX_CHARACTERS_FOR_BATCH
            && settlement.sharableAck(step).filter(ack::equals).isPresent();
    }

    /** For an ack whose batch has failed. The slot has gone on, so this step pops nothing. Returns whether the message is settled. */
    private boolean commitLater(Step step) {
        Settlement plain = new Settlement(context, leased);
        return new StepHandling(context, assignment, leased, sharing, plain).commit(step, plain.prepare(step)).isPresent();
    }

    private Optional<Result> failedUnlessStopped(Throwable failure) {
        return settlement.wasStopped(failure) ? Optional.empty() : Optional.of(fail(failure.toString(), failure));
    }

    private Optional<Result> commit(Step step, Supplier<Result> commit) {
        try {
            return Optional.of(commit.get());
        } catch (StepRefusedException e) {
            return StepSender.willPass(e) ? Optional.empty() : refused(step, e);
        } catch (StepFailedException e) {
            if (StepSender.willPass(e)) {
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
        context.droppedSteps().note(leased.subject(), step, refusal);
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
