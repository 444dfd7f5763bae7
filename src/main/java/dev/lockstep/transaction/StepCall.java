package dev.lockstep.transaction;

import dev.lockstep.ack.OpenAcks;
import dev.lockstep.append.Origin;
import dev.lockstep.cursor.CursorLockRepository.NamedCursor;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.kv.KvKey;
import dev.lockstep.message.NewMessage;
import dev.lockstep.platform.contention.Footprint;
import dev.lockstep.platform.idempotency.IdempotencyKey;
import dev.lockstep.platform.idempotency.KeyedCall;
import dev.lockstep.platform.security.CallRights;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.trace.TraceContext;
import dev.lockstep.pop.StepPop;
import dev.lockstep.step.Ack;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.Push;
import dev.lockstep.step.SmallSteps;
import dev.lockstep.step.Step;
import dev.lockstep.step.Timer;
import dev.lockstep.timer.TimerKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A caller's step, ready to be applied.
 *
 * @param acks the acks of the step, each with its lease
 * @param messages the pushed messages
 * @param pop claims what comes next; null if the step has no pop
 * @param key null if the step has none
 * @param handler null unless the step is that of a handler
 * @param isAtCommit whether a Java caller has left the step for the commit of its transaction
 * @param rights of the caller's token, for the acks
 * @param trace the trace that the pushed messages and the timers continue, or null
 */
public record StepCall(Caller caller, Step step, List<Ack> acks, List<NewMessage> messages, StepPop pop, IdempotencyKey key,
                       HandlerPart handler, boolean isAtCommit, CallRights rights, TraceContext trace) implements KeyedCall<Outcome> {
    public static StepCall of(Caller caller, Step step, TraceContext trace) {
        List<NewMessage> messages = parts(step, Push.class, push -> NewMessage.of(push, caller.producerSub(), trace));
        return new StepCall(caller, step, acks(step), messages, null, null, null, false, CallRights.UNRESTRICTED, trace);
    }

    StepCall with(StepPop next) {
        return new StepCall(caller, step, acks, messages, next, key, handler, isAtCommit, rights, trace);
    }

    StepCall with(IdempotencyKey newKey) {
        return new StepCall(caller, step, acks, messages, pop, newKey, handler, isAtCommit, rights, trace);
    }

    public StepCall with(HandlerPart part) {
        return new StepCall(caller, step, acks, messages, pop, key, part, isAtCommit, rights, trace);
    }

    /** The completed messages of a transactional handler. */
    List<HeldMessage> held() {
        return handler == null ? List.of() : handler.held();
    }

    /** The messages that a handler copies to the archive. */
    List<HeldMessage> archived() {
        return handler == null ? List.of() : handler.archived();
    }

    StepCall with(CallRights restricted) {
        return new StepCall(caller, step, acks, messages, pop, key, handler, isAtCommit, restricted, trace);
    }

    StepCall atCommit() {
        return new StepCall(caller, step, acks, messages, pop, key, handler, true, rights, trace);
    }

    /**
     * The messages of which the caller learns nothing, because its transaction commits next and no duplicate refuses its step. A repeat
     * of a transactionId can be told only inside its step.
     */
    List<NewMessage> unseen() {
        if (!held().isEmpty() && !NewMessage.repeatAnId(messages)) {
            return messages;
        }
        return isAtCommit || !held().isEmpty() ? messages.stream().filter(message -> message.transactionId() == null).toList() : List.of();
    }

    Origin origin() {
        return handler == null && acks.isEmpty() && step.positions().isEmpty() ? Origin.STEP : Origin.SETTLING_STEP;
    }

    /** Whether it brings new messages, now or by a timer. */
    boolean addsMessages() {
        return !messages.isEmpty() || step.timers().stream().anyMatch(Timer.Schedule.class::isInstance);
    }

    boolean isOnePush() {
        return messages.size() == 1 && acks.isEmpty() && step.timers().isEmpty() && step.positions().isEmpty() && step.keys().isEmpty();
    }

    /** Whether anything may have to be written once the step is decided. */
    boolean mayWrite() {
        return !step.operations().isEmpty() || !step.timers().isEmpty() || !step.positions().isEmpty()
            || step.keys().stream().anyMatch(KeyOperation.Write.class::isInstance);
    }

    /** Whether it usually needs a second round trip for its writes. */
    boolean writesAfterLoad() {
        return mayWrite() && !isOnePush();
    }

    /** Gives acks without a lease the one that the step names, if it names only one (contract section A.3). */
    private static List<Ack> acks(Step step) {
        List<Ack> acks = parts(step, Ack.class, ack -> ack);
        if (acks.isEmpty() || acks.stream().noneMatch(ack -> ack.leaseId() == null || ack.leaseId().isEmpty())) {
            return acks;
        }
        List<String> leases = Stream.concat(step.leases().stream(), acks.stream().map(Ack::leaseId))
            .filter(lease -> lease != null && !lease.isEmpty()).distinct().toList();
        return leases.size() == 1 ? acks.stream().map(ack -> ack.lease(leases.get(0))).toList() : acks;
    }

    /** What the caller is told if it has named leases that do not fence its step. */
    List<String> warningsOfLeases() {
        if (step.leases().isEmpty() && acks.size() < 2) {
            return List.of();
        }
        Set<String> checked = acks.stream().map(ack -> Objects.toString(ack.leaseId(), "")).collect(Collectors.toSet());
        boolean hasUnchecked = step.leases().stream().anyMatch(lease -> !lease.isEmpty() && !checked.contains(lease));
        if (checked.contains("") && (hasUnchecked || checked.size() > 1)) {
            return List.of("leaseId is missing from an ack, and the step names several leases, so no lease is checked for that ack");
        }
        return hasUnchecked ? List.of("requiredLeases has a lease that no ack has, so it is not checked") : List.of();
    }

    private static <T, R> List<R> parts(Step step, Class<T> kind, Function<T, R> converted) {
        List<R> parts = new ArrayList<>();
        for (Object operation : step.operations()) {
            if (kind.isInstance(operation)) {
                parts.add(converted.apply(kind.cast(operation)));
            }
        }
        return List.copyOf(parts);
    }

    UUID tenant() {
        return caller.tenant();
    }

    /** Whether the step is small enough for a batch. */
    boolean fitsBatch() {
        return SmallSteps.hasSmallParts(step) && characters() <= SmallSteps.MAX_CHARACTERS && (pop == null || pop.fitsBatch())
            && archived().isEmpty();
    }

    private long characters() {
        long characters = 0;
        for (NewMessage message : messages) {
            characters += message.payload().length();
        }
        for (KeyOperation operation : step.keys()) {
            characters += operation instanceof KeyOperation.Write write && write.value() != null ? write.value().text().length() : 0;
        }
        for (Timer timer : step.timers()) {
            characters += timer instanceof Timer.Schedule schedule ? schedule.payload().length : 0;
        }
        return characters;
    }

    /** Whether its batch waits for a shared cursor: it has a failed ack of a work queue, and nothing but acks. */
    boolean isPatient() {
        return messages.isEmpty() && step.keys().isEmpty() && step.timers().isEmpty() && !OpenAcks.sharedCursors(acks).isEmpty();
    }

    @Override
    public Object kind() {
        return isPatient() ? List.of(caller, OpenAcks.sharedCursors(acks)) : caller;
    }

    @Override
    public int weight() {
        return pop == null ? 0 : pop.request().batch();
    }

    /** The cursors, keys and timers that the step changes, and the transactionIds that it pushes. */
    @Override
    public List<Object> conflicts() {
        List<Object> conflicts = new ArrayList<>(NewMessage.conflicts(messages));
        acks.stream().flatMap(OpenAcks::conflicts).forEach(conflicts::add);
        conflicts.addAll(keysAndTimers());
        if (pop != null) {
            conflicts.addAll(pop.cursors());
        }
        if (key != null) {
            conflicts.add(key.text());
        }
        return conflicts;
    }

    /** Returns the step's conflicts, the partitions that it pushes to, and the cursors that it shares with other calls. */
    @Override
    public List<Object> locks() {
        List<Object> locks = conflicts();
        acks.stream().flatMap(OpenAcks::locks).forEach(locks::add);
        messages.forEach(message -> locks.add(message.target()));
        if (pop != null) {
            locks.addAll(pop.call().locks());
        }
        return locks;
    }

    Footprint footprint() {
        List<Object> overwritten = keysAndTimers();
        step.positions().forEach(position -> overwritten.add(new NamedCursor(position.queue(), position.partition(), position.consumerGroup())));
        List<Object> others = new ArrayList<>();
        acks.stream().flatMap(OpenAcks::locks).forEach(others::add);
        if (pop != null) {
            others.add(List.of(pop.target(), pop.request().group()));
        }
        return Footprint.of(tenant(), overwritten, messages.stream().map(NewMessage::target).toList(), others);
    }

    private List<Object> keysAndTimers() {
        List<Object> written = new ArrayList<>(KvKey.writtenBy(step.keys()));
        step.timers().forEach(timer -> written.add(new TimerKey(timer.queue(), timer.timerKey())));
        return written;
    }

    @Override
    public boolean isKeptByService() {
        return true;
    }

    /** Without the popped messages. */
    @Override
    public Object response(Outcome outcome) {
        return outcome.refused() == null ? StepResponse.committed(step, outcome, null) : null;
    }
}
