package dev.lockstep.pop;

import dev.lockstep.claim.PopRequest;
import dev.lockstep.claim.PopTarget;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.JsonValue.Kind;
import dev.lockstep.platform.json.KnownNames;
import dev.lockstep.ready.ReadinessIndex;
import java.util.List;

/**
 * The pop of a step: the transaction that commits the step also claims what comes next for the worker. It does not wait for messages.
 *
 * @param index null if the target is one partition, or before {@link Pops#prepare}
 * @param call null before that too
 */
public record StepPop(PopTarget target, PopRequest request, ReadinessIndex index, PopCall call) {
    private static final KnownNames FIELDS = PopRequest.PARAMETERS.and("queue", "partition");

    /**
     * Reads the field {@code pop} of a step. Its fields are the parameters of a pop.
     *
     * @throws Refusal bad_request, or name_too_long
     */
    public static StepPop parse(JsonValue pop, Settings settings) {
        if (!pop.is(Kind.OBJECT)) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "pop must be an object");
        }
        FIELDS.check(pop);
        PopRequest request = PopRequest.of(name -> parameter(pop, name), settings);
        String queue = PopRequest.text(name -> parameter(pop, name), "queue");
        String partition = PopRequest.text(name -> parameter(pop, name), "partition");
        if (queue.isEmpty()) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "pop: queue is required");
        }
        if (request.waits()) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "pop: a step does not wait for messages; leave out wait, and poll if pop returns none");
        }
        if (request.contradiction() != null) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "pop: " + request.contradiction());
        }
        Names.requireFit(queue, request.group());
        Names.requireFit(queue, partition);
        return new StepPop(partition.isEmpty() ? PopTarget.queue(queue) : PopTarget.partition(queue, partition), request, null, null);
    }

    private static String parameter(JsonValue pop, String name) {
        JsonValue value = pop.fieldOrNull(name);
        if (value == null) {
            return null;
        }
        if (name.equals("where") && value.is(Kind.ARRAY)) {
            return value.text();
        }
        return switch (value.kind()) {
            case STRING -> value.string();
            case NUMBER, TRUE, FALSE -> value.text();
            case NULL -> null;
            case OBJECT, ARRAY -> throw new Refusal(ErrorCode.BAD_REQUEST, "pop: " + name + " must be a text, a number or a boolean");
        };
    }

    /** Whether it can share a transaction with other steps. */
    public boolean fitsBatch() {
        return call != null && call.fitsBatch() && (index == null || !index.isFiltered());
    }

    /** The cursors that it may move. */
    public List<CursorKey> cursors() {
        return call == null ? List.of() : call.conflicts().stream().map(id -> new CursorKey(id, request.group())).toList();
    }
}
