package dev.lockstep.transaction;

import dev.lockstep.platform.batch.BatchCommitter;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.JsonValue.Kind;
import dev.lockstep.platform.json.KnownNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** One of several steps of a request, with the headers that a request of its own would have. */
@NullMarked
record StepEntry(JsonValue step, Optional<String> idempotencyKey, Optional<String> traceparent) {
    private static final KnownNames FIELDS = KnownNames.of("field of a batch of steps", "steps");
    private static final KnownNames ENTRY_FIELDS = KnownNames.of("field of an entry of steps", "step", "idempotencyKey", "traceparent");
    private static final int LEVELS_ABOVE_STEP = 3;

    /**
     * Reads all but the steps themselves.
     *
     * @throws Refusal bad_request
     */
    static List<StepEntry> parse(byte[] body) {
        JsonValue root = JsonBody.parse(body, LEVELS_ABOVE_STEP + StepParser.BODY_DEPTH, ErrorCode.BAD_REQUEST);
        JsonValue steps = root.is(Kind.OBJECT) ? root.fieldOrNull("steps") : null;
        if (steps == null || !steps.is(Kind.ARRAY) || steps.elements().isEmpty() || steps.elements().size() > BatchCommitter.MAX_CALLS) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "steps must be an array of 1 to " + BatchCommitter.MAX_CALLS + " entries");
        }
        FIELDS.check(root);
        List<JsonValue> entries = steps.elements();
        return IntStream.range(0, entries.size()).mapToObj(index -> of(entries.get(index), index)).toList();
    }

    private static StepEntry of(JsonValue entry, int index) {
        JsonValue step = entry.is(Kind.OBJECT) ? entry.fieldOrNull("step") : null;
        if (step == null || !step.is(Kind.OBJECT)) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "entry at index " + index + ": step must be an object");
        }
        ENTRY_FIELDS.check(entry);
        return new StepEntry(step, text(entry, "idempotencyKey", index), text(entry, "traceparent", index));
    }

    private static Optional<String> text(JsonValue entry, String field, int index) {
        JsonValue value = entry.fieldOrNull(field);
        if (value != null && !value.is(Kind.STRING)) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "entry at index " + index + ": " + field + " must be a string");
        }
        return Optional.ofNullable(value).map(JsonValue::string);
    }
}
