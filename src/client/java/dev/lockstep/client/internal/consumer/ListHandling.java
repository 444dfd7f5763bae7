package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.StepListHandler;
import dev.lockstep.client.internal.FailedCalls;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.worker.spi.Message;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One call of a {@link StepListHandler} with several messages. Its step completes all of them, or else each gets a call of its own, which
 * decides what a failure or a refusal means. So a duplicate among the pushes never acks the other messages.
 */
@NullMarked
final class ListHandling {
    private final ConsumerContext context;
    private final Completer completer;
    private final Assignment assignment;
    private final List<Leased> list;
    private final Settlement first;

    ListHandling(ConsumerContext context, Completer completer, Assignment assignment, List<Leased> list) {
        this.context = context;
        this.completer = completer;
        this.assignment = assignment;
        this.list = list;
        this.first = new Settlement(context, completer, list.getFirst(), false);
    }

    /**
     * Returns whether the assignment has further turns. Otherwise what is unsettled is released.
     *
     * @param resume takes those turns on the thread that takes over after a timeout
     */
    boolean handle(StepListHandler handler, Runnable resume) {
        RunningCall call = assignment.beginCall(list, timeout -> {
            if (split(Level.WARNING, timeout)) {
                resume.run();
            }
        });
        List<Message> messages = list.stream().map(one -> one.received().message()).toList();
        Completion completion;
        try {
            Step returned = call.run(list, first.mdc(), () -> handler.onMessages(messages, StepHandling.delivery(list.getFirst(), call)));
            if (!call.finish() || call.hasToldOfLostLease()) {
                return false;
            }
            Step step = StepHandling.copy(returned);
            if (hasOtherOutcome(step) || repeatsAPush(step)) {
                return split(Level.DEBUG, null);
            }
            completion = new Settlement(context, completer, list.getLast(), true).completion(withAcks(step), commonTrace(messages));
        } catch (Throwable e) {
            return call.finish() && split(Level.WARNING, e);
        } finally {
            call.close();
        }
        return commit(completion);
    }

    private boolean hasOtherOutcome(Step step) {
        return acksOf(step).stream().anyMatch(ack -> ack.status() != Ack.Status.COMPLETED
            && list.stream().anyMatch(one -> new Conflicts(one.received().ack()).isOwnAck(ack)));
    }

    /** The server would only leave the second push out. In a step of its own, it makes the whole step a duplicate. */
    private static boolean repeatsAPush(Step step) {
        Set<List<String>> seen = new HashSet<>();
        return step.operations().stream().anyMatch(part -> part instanceof Push push && push.transactionId() != null
            && !seen.add(List.of(push.queue(), push.partition(), push.transactionId())));
    }

    /** The ack of the last message of an ordered partition settles those before it, unless each ack has to be seen. */
    private Step withAcks(Step step) {
        Lease lease = list.getFirst().lease();
        Set<Ack> present = Set.copyOf(acksOf(step));
        (lease.isOrdered() && lease.sharesAcks() ? List.of(list.getLast()) : list).stream().map(one -> one.received().ack())
            .filter(ack -> !present.contains(ack)).forEach(step::ack);
        return step;
    }

    private static List<Ack> acksOf(Step step) {
        return step.operations().stream().filter(Ack.class::isInstance).map(Ack.class::cast).toList();
    }

    /** Nothing tells which push follows from which message, so the pushes continue a trace only if all messages have it. */
    private static @Nullable String commonTrace(List<Message> messages) {
        String trace = messages.getFirst().traceparent();
        return messages.stream().allMatch(message -> Objects.equals(trace, message.traceparent())) ? trace : null;
    }

    private boolean commit(Completion completion) {
        try {
            completer.commit(completion);
            assignment.settled(list);
            return false;
        } catch (StepRefusedException e) {
            if (e.reason() == StepRefusedException.Reason.REJECTED_ACK && hasOnlyOwnAcks(completion.step)) {
                first.leaseLost(e.getMessage());
                return false;
            }
            return !FailedCalls.willPass(e) && split(Level.DEBUG, e);
        } catch (StepFailedException e) {
            if (FailedCalls.willPass(e)) {
                throw e;
            }
            // if the step was committed after all, its leases have ended and fence the single steps
            return split(Level.WARNING, e);
        }
    }

    private boolean hasOnlyOwnAcks(Step step) {
        return list.stream().map(one -> one.received().ack()).collect(Collectors.toSet()).containsAll(acksOf(step));
    }

    /** A message whose lease is lost must not run again here: another consumer may have it. */
    private boolean split(Level level, @Nullable Throwable cause) {
        if (context.isClosing() || list.stream().anyMatch(Leased::isLost)) {
            return false;
        }
        first.logFailedList(level, cause);
        assignment.repeatEach(list, false);
        return true;
    }
}
