package dev.lockstep.worker;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.trace.TraceContext;
import dev.lockstep.push.PushItemParser;
import dev.lockstep.step.Ack;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyOperation.Write;
import dev.lockstep.step.Position;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.step.Timer;
import dev.lockstep.timer.TimerParser;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The step of a handler. Its parts are kept until the handler has completed, and stored together so that locks are taken in one order. */
public final class HandlerOutput {
    private static final PushItemParser PUSHES = new PushItemParser(ErrorCode.BAD_REQUEST);

    private record TimerName(String queue, String timerKey) {
    }

    private final TraceContext trace;
    private final List<Push> pushes = new ArrayList<>();
    private final Map<TimerName, Timer> timers = new LinkedHashMap<>();
    private final List<Write> writes = new ArrayList<>();
    private final List<KeyOperation> keys = new ArrayList<>();
    private final List<Position> positions = new ArrayList<>();

    /** @param trace the trace that the messages continue, or null */
    HandlerOutput(TraceContext trace) {
        this.trace = trace;
    }

    /** @throws IllegalArgumentException if a name is invalid or too long */
    synchronized void add(Push push) {
        check(() -> PUSHES.check(push, "the message"));
        pushes.add(push);
    }

    /** Adds a timer in place of one with the same name. @throws IllegalArgumentException if something is invalid or out of range */
    synchronized void add(Timer timer) {
        check(() -> TimerParser.check(List.of(timer)));
        timers.put(new TimerName(timer.queue(), timer.timerKey()), timer);
    }

    /** Adds all parts of a step, or none. @param rules throws if a step is invalid */
    synchronized void add(Step step, Consumer<Step> rules) {
        if (step.tenant() != null || step.producer() != null || step.operations().stream().anyMatch(Ack.class::isInstance)) {
            throw new IllegalArgumentException("the step of a handler has no ack, tenant or producer: its result settles the message");
        }
        Step together = new Step();
        step.operations().forEach(push -> together.push((Push) push));
        step.timers().forEach(together::timer);
        Stream.concat(keys.stream(), step.keys().stream()).forEach(together::key);
        Stream.concat(positions.stream(), step.positions().stream()).forEach(together::position);
        if (Stream.of(step.operations(), step.timers(), step.keys(), step.positions()).anyMatch(parts -> !parts.isEmpty())) {
            check(() -> rules.accept(together));
        }
        step.operations().forEach(push -> pushes.add((Push) push));
        step.timers().forEach(this::add);
        keys.addAll(step.keys());
        positions.addAll(step.positions());
    }

    /** Notes a write that was applied at once. */
    synchronized void note(Write applied) {
        writes.add(applied);
    }

    private static void check(Runnable rules) {
        try {
            rules.run();
        } catch (Refusal | StepRefusedException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    TraceContext trace() {
        return trace;
    }

    /** What was applied at once. */
    synchronized List<Write> writes() {
        return List.copyOf(writes);
    }

    /** Whether nothing but the ack is still to be applied. */
    synchronized boolean isEmpty() {
        return pushes.isEmpty() && timers.isEmpty() && keys.isEmpty() && positions.isEmpty();
    }

    synchronized boolean movesGroups() {
        return !positions.isEmpty();
    }

    /** What is still to be applied, without the ack. */
    synchronized Step step() {
        Step step = new Step();
        pushes.forEach(step::push);
        timers.values().forEach(step::timer);
        keys.forEach(step::key);
        positions.forEach(step::position);
        return step;
    }
}
