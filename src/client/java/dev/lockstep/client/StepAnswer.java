package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.internal.FailedCalls;
import dev.lockstep.client.internal.Gateways;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The HTTP response to a step. It may be that of a gateway, which knows nothing of what became of the step. */
@NullMarked
record StepAnswer(int status, String text, JsonNode body) {
    /** The codes of Lockstep's errors that do not have the form of a step's response, by their status. */
    private static final Map<Integer, Set<String>> CODES = Map.of(
        400, Set.of("bad_request", "bad_body"),
        403, Set.of("cross_site", "unknown_host", "limit_exceeded", "forbidden"),
        404, Set.of("no_such_route"),
        408, Set.of("body_too_slow"),
        413, Set.of("too_large", "name_too_long"),
        422, Set.of("idempotency_key_reused"),
        429, Set.of("overloaded"),
        500, Set.of("internal"),
        503, Set.of("retry", "timeout", "outcome_unknown"),
        507, Set.of("storage_full"));
    /** Refusals of a token have no code. */
    private static final Set<String> TOKEN_ERRORS = Set.of("Authentication required", "Bad token header", "Unsupported token algorithm",
        "Unknown key ID", "Invalid token signature", "Token has expired", "Token not yet valid", "Token issued in the future",
        "Invalid token issuer", "Invalid token audience", "Insufficient permissions");
    private static final Pattern BODY_TOO_LARGE = Pattern.compile("the body has more than \\d+ bytes");

    static StepAnswer of(HttpResponse<String> response) {
        return new StepAnswer(response.statusCode(), response.body(), ResponseJson.read(response.body()));
    }

    /** Whether the server has looked at the step itself. If an earlier call had committed it, this would be the response to that call. */
    boolean isAboutStep() {
        return body.path("success").isBoolean() && body.path("results").isArray() && body.has("transactionId");
    }

    boolean isCommitted() {
        return status == 200 && isAboutStep() && body.path("success").booleanValue();
    }

    /** Whether this call may have committed the step, although the answer does not say so. */
    boolean isUnknown() {
        return !isOfLockstep() || code().equals("outcome_unknown");
    }

    /** Whether Lockstep would answer the same again. */
    boolean isRefusal() {
        return isOfLockstep() && status < 500 && !FailedCalls.isBusy(code());
    }

    /** Whether the status says that the size or content of the call is to blame. */
    boolean refusesBody() {
        return status == 413 || !isOfLockstep() && Gateways.refuseBodiesWith(code());
    }

    /** Some gateways refuse a body with a status that has other causes too, such as 404, 500, or 200 with an error page. */
    boolean mayRefuseBody() {
        return refusesBody() || !isOfLockstep() && !FailedCalls.isOutage(status) && status != 401 && status != 407;
    }

    /** Whether a call with the same key and another body has committed. */
    boolean isKeyUsed() {
        return code().equals("idempotency_key_reused");
    }

    private boolean isOfLockstep() {
        return isAboutStep()
            || (body.path("error").isTextual() && CODES.getOrDefault(status, Set.of()).contains(body.path("code").asText()))
            || (body.size() == 1 && TOKEN_ERRORS.contains(body.path("error").asText()))
            || BODY_TOO_LARGE.matcher(text).matches();
    }

    String code() {
        String ofStatus = "http_" + status;
        return isOfLockstep() ? body.path("reason").asText(body.path("code").asText(ofStatus)) : ofStatus;
    }

    String message() {
        return isOfLockstep() ? body.path("error").asText(text) : "something other than Lockstep answered " + status;
    }
}
