package dev.lockstep.group;

import dev.lockstep.filter.Where;
import dev.lockstep.filter.WhereParser;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.KnownNames;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The body of the subscription route if it changes the filter of a group. */
@NullMarked
record FilterChange(String queue, Where where) {
    private static final KnownNames FIELDS = KnownNames.of("field beside where", "queue", "where")
        .advising("change the start and the filter in two calls", "subscriptionTimestamp");

    /** The response; it has the text form of the filter. */
    record Changed(boolean success, String consumerGroup, String queueName, String where) {
    }

    /** Empty if the body has no {@code where}. Throws a {@link Refusal} if it is invalid. */
    static Optional<FilterChange> parse(byte[] bytes) {
        JsonValue body = JsonBody.parse(bytes, 1, ErrorCode.BAD_REQUEST);
        JsonValue where = body.is(JsonValue.Kind.OBJECT) ? body.fieldOrNull("where") : null;
        if (where == null) {
            return Optional.empty();
        }
        FIELDS.check(body);
        String queue = Optional.ofNullable(body.field("queue")).map(JsonValue::stringOrNull)
            .filter(name -> !name.isEmpty() && Names.fault(name) == null)
            .orElseThrow(() -> new Refusal(ErrorCode.BAD_REQUEST, "where needs queue: the name of the queue whose filter changes"));
        String filter = where.is(JsonValue.Kind.STRING) ? where.string() : where.text();
        return Optional.of(new FilterChange(queue, WhereParser.parse(filter.isBlank() ? "[]" : filter)));
    }
}
