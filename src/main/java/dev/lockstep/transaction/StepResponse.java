package dev.lockstep.transaction;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.github.f4b6a3.uuid.UuidCreator;
import dev.lockstep.kv.KvResponse;
import dev.lockstep.message.MemberHeader;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.pop.PopResponse;
import dev.lockstep.pop.UndeliverablePops.WithMessages;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.step.StepRefusedException.FailedPrecondition;
import dev.lockstep.step.StepResult;
import dev.lockstep.step.StepResult.Acked;
import dev.lockstep.step.StepResult.Pushed;
import dev.lockstep.timer.TimerResponse;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * The response about a step (contract section A.9).
 *
 * @param transactionId created for this call; not a deduplication key
 * @param reason absent if the step was committed, like {@code error} and {@code precondition}
 * @param pop absent if the step has no pop, or was not committed
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record StepResponse(UUID transactionId, boolean success, String reason, String error, List<Element> results,
                    @JsonUnwrapped Precondition precondition, PopResponse pop) implements WithMessages {

    /** What a failed precondition adds. */
    record Precondition(boolean ok, int failedIndex, String kvReason, long version, @JsonRawValue @JsonInclude String value) {
        static Precondition of(Step step, FailedPrecondition failed) {
            KvResponse.Written write = KvResponse.Written.of(step.keys().get(failed.index()), failed.result());
            return new Precondition(false, step.operations().size() + failed.index(), write.reason(), write.version(), write.value());
        }
    }

    /**
     * An element of the results. {@code index} counts through all parts: operations, keys, timers, positions; {@code opIndex} counts inside
     * the part.
     */
    sealed interface Element {
    }

    /** @param dlq whether the message is now a dead letter */
    record OfAck(int index, String type, boolean success, String transactionId, String error, boolean dlq) implements Element {
    }

    /** @param duplicate true if the step pushes the message twice, otherwise absent */
    record OfPush(int index, String type, boolean success, String transactionId, UUID messageId, String queueName,
                  @JsonInclude(JsonInclude.Include.NON_NULL) Boolean duplicate) implements Element {
    }

    record OfKey(int index, @JsonUnwrapped KvResponse result, int opIndex, String type) implements Element {
    }

    record OfTimer(@JsonUnwrapped TimerResponse result, int opIndex, int index, String type) implements Element {
    }

    record OfPosition(int index, int opIndex, String type, boolean success) implements Element {
    }

    static StepResponse committed(Step step, Outcome outcome, PopResponse pop) {
        StepResult result = outcome.result();
        List<Element> elements = new ArrayList<>();
        Iterator<Acked> acks = result.acks().iterator();
        Iterator<Pushed> pushes = result.pushes().iterator();
        for (Step.Operation operation : step.operations()) {
            elements.add(operation instanceof Ack ? ofAck(elements.size(), acks.next()) : ofPush(elements.size(), pushes.next()));
        }
        for (int i = 0; i < result.keys().size(); i++) {
            elements.add(new OfKey(elements.size(), KvResponse.of(step.keys().get(i), result.keys().get(i)), i, "kv"));
        }
        for (int i = 0; i < result.timers().size(); i++) {
            elements.add(new OfTimer(TimerResponse.of(result.timers().get(i)), i, elements.size(), "timer"));
        }
        for (int i = 0; i < step.positions().size(); i++) {
            elements.add(new OfPosition(elements.size(), i, "position", true));
        }
        return new StepResponse(outcome.id(), true, null, null, elements, null, pop);
    }

    /** The same, and warns the caller of pushes that were left out. */
    static StepResponse told(Step step, Outcome outcome, PopResponse pop) {
        StepResponse response = committed(step, outcome, pop);
        for (Element result : response.results()) {
            if (result instanceof OfPush push && push.duplicate() != null) {
                MemberHeader.warnOfDuplicate(((Push) step.operations().get(push.index())).headers());
            }
        }
        return response;
    }

    private static Element ofAck(int index, Acked ack) {
        return new OfAck(index, "ack", true, ack.transactionId(), null, ack.deadLettered());
    }

    private static Element ofPush(int index, Pushed push) {
        return new OfPush(index, "push", true, push.transactionId(), push.messageId(), push.queue(), push.repeated() ? true : null);
    }

    /** @param step null if its body could not be read */
    static StepResponse refused(Step step, StepRefusedException e) {
        return new StepResponse(newId(), false, e.code(), e.getMessage(), List.of(),
            e.precondition() == null ? null : Precondition.of(step, e.precondition()), null);
    }

    static StepResponse refused(ErrorCode code, String error) {
        return new StepResponse(newId(), false, code.wireName(), error, List.of(), null, null);
    }

    @Override
    public Runnable release() {
        return pop == null ? () -> { } : pop.release();
    }

    @Override
    public IntStream popSizes() {
        return pop == null ? IntStream.empty() : pop.popSizes();
    }

    private static UUID newId() {
        return UuidCreator.getTimeOrderedEpochPlus1();
    }
}
