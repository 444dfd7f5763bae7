package dev.lockstep.kv;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.KnownNames;
import dev.lockstep.platform.rest.ErrorResponse;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the routes of keys and locks share: how they read bodies and answer. */
@NullMarked
public final class KvRoutes {
    private static final KnownNames FIELDS = KnownNames.of("field of this call's body", "operations");

    private static final int ENVELOPE_DEPTH = 2;

    private KvRoutes() {
    }

    /** A refusal: {@code error} is its kind, {@code reason} the rule, {@code detail} is for people. */
    record Refused(String error, String reason, @Nullable String detail) {
        static Refused of(Refusal refusal) {
            return new Refused(kind(refusal.code()), refusal.code().wireName(), refusal.getMessage());
        }

        private static String kind(ErrorCode code) {
            return switch (code) {
                case KV_KEY_TOO_LARGE, KV_VALUE_TOO_LARGE -> "payload_too_large";
                case KV_DISABLED -> code.wireName();
                default -> ErrorCode.KV_BAD_REQUEST.wireName();
            };
        }
    }

    static Response ok(Object body) {
        return Response.ok(body, MediaType.APPLICATION_JSON_TYPE).build();
    }

    /** The response of the call. A refusal gets the form that the KV routes have for it. */
    static Response respond(Supplier<Response> call) {
        try {
            return call.get();
        } catch (Refusal refusal) {
            return refusal.code() == ErrorCode.FORBIDDEN ? ErrorResponse.of(refusal.code(), refusal.getMessage())
                : ErrorResponse.response(refusal.code(), Refused.of(refusal));
        }
    }

    /** Refuses a query string, because access logs would record the key that it names. */
    static void requireNoQuery(@Nullable String rawQuery) {
        if (rawQuery != null && !rawQuery.isEmpty()) {
            throw new Refusal(ErrorCode.KV_NO_QUERY_STRING, "this route takes no query parameters; a prefix or a key goes into the body"
                + " of POST /api/v1/kv");
        }
    }

    /** The elements of an array, or of an object's {@code operations}. */
    static List<JsonValue> operations(byte[] body) {
        JsonValue value = JsonBody.parse(body, ENVELOPE_DEPTH, ErrorCode.KV_BAD_BODY);
        FIELDS.check(value);
        JsonValue operations = value.is(JsonValue.Kind.OBJECT) ? value.field("operations") : value;
        if (operations == null || !operations.is(JsonValue.Kind.ARRAY)) {
            throw new Refusal(ErrorCode.KV_BAD_BODY, "the body must be an array of operations, or {\"operations\":[...]}");
        }
        return operations.elements();
    }

    static Map<String, JsonValue> object(byte[] body) {
        return fields(JsonBody.parse(body, 1, ErrorCode.KV_BAD_BODY));
    }

    /** The same, for a body that may be missing or null. */
    static Map<String, JsonValue> objectOrNothing(byte @Nullable [] body) {
        if (body == null || body.length == 0) {
            return Map.of();
        }
        JsonValue value = JsonBody.parse(body, 1, ErrorCode.KV_BAD_BODY);
        return value.is(JsonValue.Kind.NULL) ? Map.of() : fields(value);
    }

    static Map<String, JsonValue> fields(JsonValue value) {
        if (!value.is(JsonValue.Kind.OBJECT)) {
            throw new Refusal(ErrorCode.KV_BAD_BODY, "the body must be a JSON object");
        }
        return value.fields();
    }
}
