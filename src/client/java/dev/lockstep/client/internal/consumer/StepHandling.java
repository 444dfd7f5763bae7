package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.ReceivedMessage;
import dev.lockstep.client.StepHandler;
import dev.lockstep.client.StepHandler.Delivery;
import dev.lockstep.client.StepListHandler;
import dev.lockstep.client.internal.consumer.Settlement.Result;
import dev.lockstep.internal.PrefetchPolicy;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One delivery of a single message to a handler that returns a step, from its call until the message is settled. The consumer renews the
 * lease.
 */
@NullMarked
public final class StepHandling {
    private final ConsumerContext context;
    private final Completer completer;
    private final Assignment assignment;
    private final Leased leased;
    private final Settlement settlement;
    private final Ack ack;
    private boolean keepsLease;
    private long begunAt;

    private StepHandling(ConsumerContext context, Completer completer, Assignment assignment, Leased leased) {
        this.context = context;
        this.completer = completer;
        this.assignment = assignment;
        this.leased = leased;
        this.settlement = new Settlement(context, completer, leased, !assignment.hasMore());
        this.ack = leased.received().ack();
    }

    /** A handler for one message gets lists of one. */
    public static Function<Completer, ConsumerLoops.Handler> of(ConsumerContext context, StepHandler handler) {
        return ofLists(context, (one, delivery) -> handler.onMessage(one.getFirst(), delivery));
    }

    public static Function<Completer, ConsumerLoops.Handler> ofLists(ConsumerContext context, StepListHandler handler) {
        return completer -> assignment -> takeTurns(context, completer, assignment, handler);
    }

    private static void takeTurns(ConsumerContext context, Completer completer, Assignment assignment, StepListHandler handler) {
        for (Optional<Assignment.Turn> turn = assignment.next(); turn.isPresent(); turn = assignment.next()) {
            Leased first = turn.get().message();
            List<Leased> list = turn.get().mayBeginList() ? assignment.listFrom(first, _ -> true) : List.of(first);
            boolean goesOn = list.size() == 1 ? new StepHandling(context, completer, assignment, first).handle(handler)
                : new ListHandling(context, completer, assignment, list)
                    .handle(handler, () -> takeTurns(context, completer, assignment, handler));
            if (!goesOn) {
                return;
            }
        }
    }

    static Delivery delivery(Leased leased, RunningCall call) {
        ReceivedMessage received = leased.received();
        return new Delivery(received.attempt(), received.ack(), call.signal()::isStopRequested, call.signal()::isLeaseLost);
    }

    /** Returns whether the assignment goes on. On an ordered partition, anything but success ends the lease of the later messages. */
    private boolean handle(StepListHandler handler) {
        for (int repetition = 1; assignment.goesOn(); repetition++) {
            Result result = attempt(handler);
            if (result != Result.UNSETTLED) {
                boolean isLeaseKept = result == Result.COMMITTED && keepsLease || result == Result.APPLIED_BEFORE;
                return assignment.hasMore() && (leased.lease().isOrdered() ? isLeaseKept : result != Result.LEASE_LOST);
            }
            context.pauseBeforeRepetition(repetition);
        }
        return false;
    }

    private Result attempt(StepListHandler handler) {
        RunningCall call = assignment.beginCall(List.of(leased), this::failUnlessStopped);
        Completion completion;
        keepsLease = false;
        settlement.setBackground(Optional.empty());
        begunAt = context.prefetch().now();
        try {
            Step returned = call.run(List.of(leased), settlement.mdc(),
                () -> handler.onMessages(List.of(leased.received().message()), delivery(leased, call)));
            if (!finish(call)) {
                return Result.UNSETTLED;
            }
            completion = settlement.completion(withAck(returned));
        } catch (Throwable e) {
            return finish(call) ? failUnlessStopped(e) : Result.UNSETTLED;
        } finally {
            call.close();
        }
        if (call.hasToldOfLostLease()) {
            return afterFinished(this::drop);
        }
        keepsLease = completion.keepsLease();
        return completion.mayGoInBatch() ? noted(settlement.commit(completion)) : afterFinished(() -> settlement.commit(completion));
    }

    /** On an ordered partition, this outcome must not overtake the acks of the earlier jobs. If one has failed, the job comes again. */
    private Result afterFinished(Supplier<Result> settle) {
        return assignment.awaitAcksOfRun() ? noted(settle.get()) : Result.LEASE_LOST;
    }

    private Result noted(Result result) {
        if (result != Result.UNSETTLED) {
            assignment.settled(List.of(leased));
        }
        return result;
    }

    private boolean finish(RunningCall call) {
        boolean isInTime = call.finish();
        if (isInTime) {
            noteEndOfJob(context.prefetch().now() - begunAt);
        }
        if (call.hasLoggedLostLease()) {
            settlement.noteLossIsLogged();
        }
        return isInTime;
    }

    /** The last job of a run waits for its step, which also pops the next run. */
    private void noteEndOfJob(long took) {
        assignment.noteEndOfJob(took);
        BackgroundAcks allowed = leased.lease().backgroundAcks();
        if (allowed.covers(PrefetchPolicy.isShort(took)) && (!leased.lease().isOrdered() || assignment.hasRest())) {
            long work = allowed == BackgroundAcks.ALL_JOBS ? 0 : took;
            settlement.setBackground(Optional.of(new Completion.Background(assignment.window(), work)));
        }
    }

    /**
     * Releases the message, because its lease may still be valid if only the responses to its renewals were lost. Other jobs would then
     * keep renewing it. As with an expired lease, this counts as a delivery but not as a failure.
     */
    private Result drop() {
        Result lost = settlement.leaseLost("its handler was asked to stop");
        if (leased.lease().sharesAcks() && leased.lease().size() > 1 && !leased.lease().hasDenied(leased.received().message())) {
            new Settlement(context, completer, leased, false).settle(ack.retry().delay(Duration.ZERO));
        }
        return lost;
    }

    private Result failUnlessStopped(Throwable failure) {
        return afterFinished(() -> settlement.ackOf(settlement.verdictOn(failure, 0), failure).map(settlement::settle)
            .orElse(Result.UNSETTLED));
    }

    private Step withAck(@Nullable Step returned) {
        Step step = copy(returned);
        return step.operations().stream().anyMatch(new Conflicts(ack)::isOwnAck) ? step : step.ack(ack);
    }

    /** The acks go into a copy, because the handler may return its step again. */
    static Step copy(@Nullable Step step) {
        if (step == null) {
            return new Step();
        }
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
}
