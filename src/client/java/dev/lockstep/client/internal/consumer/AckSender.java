package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.internal.FailedCalls;
import dev.lockstep.client.internal.consumer.ConsumerCalls.Committed;
import dev.lockstep.client.internal.sharing.SharedCalls;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Makes the calls of the {@link Completer}. Each waits for the end of a pause, an overload or an outage, until the consumer stops. */
@NullMarked
final class AckSender {
    /** The outcome of a call that carries the acks of several jobs. */
    sealed interface Outcome {
    }

    /** @param rejected the members whose lease was lost, with the server's reason */
    record Answered(Set<Completion> deadLetters, Map<Completion, String> rejected) implements Outcome {
    }

    /** Separate calls would have failed too, as in an outage during a stop. The call may have committed. */
    record Failed(RuntimeException failure) implements Outcome {
    }

    /** One member may have caused the failure, so each sends its own step. If the call did commit, the leases fence these steps. */
    record EachAlone() implements Outcome {
    }

    /** Allocated ahead, because the heap may be full. */
    static final Outcome EACH_ALONE = new EachAlone();

    private final ConsumerContext context;
    private final Fetcher fetcher;
    private final ConsumerCalls calls;

    AckSender(ConsumerContext context, Fetcher fetcher) {
        this.context = context;
        this.fetcher = fetcher;
        this.calls = context.calls();
    }

    /** Commits one completion in its own step, which also pops for {@code slots} slots. Its pushes continue the message's trace. */
    void alone(Completion one, int slots) {
        // a bare ack has had its chance of company
        Optional<SharedCalls.Member> job = one.isOnlyAck() ? Optional.empty() : Optional.of(one);
        Committed committed = persist(one.sendable().ofJob(fetcher.popOfStep(slots), one.traceparent, job), List.of(one));
        Conflicts own = new Conflicts(one.message.received().ack());
        committed.deadLetters().stream().sorted().map(one.step.operations()::get).filter(own::isOwnAck).findFirst()
            .ifPresent(ack -> one.owner.onDeadLetter((Ack) ack));
        committed.popped().ifPresent(fetcher::store);
    }

    /** Commits acks in one step. Buffers the popped messages before any slot is free, so that the fetcher does not pop for it too. */
    Outcome inStep(List<Completion> members, int slots) {
        Step step = new Step();
        members.forEach(member -> step.ack(member.ack()));
        return together(members, calls.prepare(step).ofJobs(fetcher.popOfStep(slots)), committed -> {
            committed.popped().ifPresent(fetcher::store);
            return new Answered(committed.deadLetters().stream().map(members::get).collect(Collectors.toSet()), Map.of());
        });
    }

    /** Sends the acks of successful jobs. The server checks each ack separately, and accepts repeated acks. */
    Outcome inBatch(List<Completion> members) {
        List<Ack> acks = members.stream().map(Completion::ack).toList();
        return together(members, () -> calls.ackAll(acks), rejected -> new Answered(Set.of(),
            rejected.entrySet().stream().collect(Collectors.toMap(one -> members.get(one.getKey()), Map.Entry::getValue))));
    }

    private <T> Outcome together(List<Completion> members, Supplier<T> call, Function<T, Outcome> reader) {
        T response;
        try {
            response = persist(call, members);
        } catch (RuntimeException e) {
            ConsumerContext.LOG.log(Level.DEBUG, "A call with several acks has failed", e);
            return FailedCalls.willPass(e) ? new Failed(e) : EACH_ALONE;
        }
        return reader.apply(response);
    }

    private <T> T persist(Supplier<T> call, List<Completion> members) {
        long start = System.nanoTime();
        int pauses = 0;
        TokenWait token = new TokenWait(context, members.getFirst().message.lease());
        for (int failures = 1;; failures++) {
            try {
                return token.attempt(call);
            } catch (RuntimeException e) {
                if (token.isEndedByStop()) {
                    throw e;
                }
                boolean hasUsedPatience = e instanceof StepRefusedException || e instanceof StepFailedException;
                if (FailedCalls.willPass(e) && !hasUsedPatience && calls.awaitRepetition(failures, start)) {
                    continue;
                }
                if (!FailedCalls.willPass(e) || context.isClosing()) {
                    throw e;
                }
                ConsumerContext.LOG.log(++pauses == 1 ? Level.WARNING : Level.DEBUG, "The step of " + members.getFirst().message.subject()
                    + (members.size() > 1 ? " and " + (members.size() - 1) + " more" : "") + " waits: " + e.getMessage());
                context.pauseAfterFailedCall(failures);
            }
        }
    }
}
