package dev.lockstep.jobs;

import static dev.lockstep.platform.error.Refusal.require;

import dev.lockstep.filter.Where;
import dev.lockstep.filter.WhereParser;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.JsonValue.Kind;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The body of a cancellation by a filter. A mistake could cancel the wrong jobs, so it refuses what other routes only warn about.
 *
 * @param after empty for the first page
 */
@NullMarked
record CancelJobsRequest(Where where, boolean dryRun, int limit, Optional<String> after) {
    private static final int MAX_LIMIT = 1000;
    private static final List<String> FIELDS = List.of("where", "dryRun", "limit", "after");

    /** @throws Refusal bad_request or bad_where */
    static CancelJobsRequest parse(byte[] bytes) {
        JsonValue body = JsonBody.parse(bytes, 1, ErrorCode.BAD_REQUEST);
        require(body.is(Kind.OBJECT), "the body must be a JSON object");
        body.fields().keySet().forEach(name ->
            require(FIELDS.contains(name), "there is no field " + Warnings.shown(name) + "; use " + String.join(", ", FIELDS)));
        JsonValue dryRun = body.field("dryRun");
        require(dryRun == null || dryRun.isBoolean(), "dryRun must be true or false");
        JsonValue limit = body.fieldOrNull("limit");
        require(limit == null || (limit.isLong() && limit.asLong() >= 1 && limit.asLong() <= MAX_LIMIT),
            "limit must be from 1 to " + MAX_LIMIT);
        Optional<JsonValue> after = Optional.ofNullable(body.fieldOrNull("after"));
        require(after.stream().allMatch(text -> text.is(Kind.STRING)), "after must be a string");
        Where where = Optional.ofNullable(body.fieldOrNull("where")).map(WhereParser::text).map(WhereParser::ofCancellation)
            .orElseThrow(() -> new Refusal(ErrorCode.BAD_REQUEST, "where is required"));
        return new CancelJobsRequest(where, dryRun != null && dryRun.is(Kind.TRUE), limit == null ? MAX_LIMIT : (int) limit.asLong(),
            after.map(JsonValue::string));
    }
}
