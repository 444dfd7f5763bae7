package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.internal.WireText;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One step on its way to the server. Each call for it has the same body and key, so it is committed once. */
@NullMarked
final class Submission {
    /** What the server accepts. The quotes that the standard puts around a key do not count. */
    private static final Pattern VALID_KEY = Pattern.compile("[!-~]{1,255}|\"[!#-~]{1,255}\"");

    private final Calls calls;
    private final Step step;
    private final String body;
    private final @Nullable String key;
    private final Map<String, String> headers = new HashMap<>();
    /** The last failure after which the step may be committed. */
    private @Nullable StepFailedException unknown;
    private Predicate<String> finalCodes = code -> false;

    /**
     * Sends nothing yet.
     *
     * @param key the {@code Idempotency-Key}; null if the step writes nothing
     * @throws StepRefusedException if the server would reject the key
     */
    Submission(Calls calls, Step step, ObjectNode body, @Nullable String key, @Nullable String traceparent) {
        if (key != null && !VALID_KEY.matcher(key).matches()) {
            throw new StepRefusedException("bad_request", "an idempotency key has 1 to 255 visible ASCII characters, without spaces");
        }
        this.calls = calls;
        this.step = step;
        this.body = body.toString();
        this.key = key;
        Optional.ofNullable(key).ifPresent(value -> headers.put("Idempotency-Key", value));
        // the server ignores an invalid trace context, too
        Optional.ofNullable(traceparent).map(String::strip).filter(WireText::isPrintableAscii)
            .ifPresent(value -> headers.put("traceparent", value));
    }

    Step step() {
        return step;
    }

    /** Stops retrying at these error codes, unless an earlier call may have committed the step. */
    Submission givingUpAt(Predicate<String> codes) {
        finalCodes = codes;
        return this;
    }

    /**
     * Repeats the call until the server has decided, or the client's patience has ended. May be called again after an exception.
     *
     * @return the response of the committed step
     */
    JsonNode commit() {
        long firstFailure = 0;
        for (int attempt = 1;; attempt++) {
            try {
                return send();
            } catch (StepFailedException e) {
                boolean isFinal = e.code().equals(FailedCalls.FORBIDDEN) || (unknown == null && finalCodes.test(e.code()));
                unknown = e.isOutcomeUnknown() ? e : unknown;
                firstFailure = attempt == 1 ? System.nanoTime() : firstFailure;
                if (isFinal || !calls.awaitRepetition(attempt, firstFailure)) {
                    throw unknown == null ? e : unknown;
                }
            }
        }
    }

    private JsonNode send() {
        StepAnswer answer = answer();
        if (answer.isCommitted()) {
            return answer.body();
        }
        // rights are checked before the key, so the earlier call may have committed
        if (unknown != null && answer.code().equals(FailedCalls.FORBIDDEN)) {
            throw failure(FailedCalls.FORBIDDEN, answer.message(), true, unknown);
        }
        String message = answer.message() + calls.adviceOn(answer.status(), answer.body());
        // a refused token or route says nothing of an earlier call
        if (answer.isRefusal() && (unknown == null || answer.isAboutStep())) {
            throw answer.code().equals(QueueFullException.CODE) ? new QueueFullException(answer.message())
                : new StepRefusedException(answer.code(), message, StepJson.precondition(step, answer.body()));
        }
        throw failure(answer.code(), message, answer.isUnknown(), null);
    }

    private StepAnswer answer() {
        try {
            return StepAnswer.of(calls.post("/api/v1/transaction", body, headers));
        } catch (ConnectException | HttpConnectTimeoutException e) {
            throw failure("unreachable", "cannot connect to " + calls.server(), false, e);
        } catch (IOException e) {
            throw failure("outcome_unknown", "the response was lost", true, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure("interrupted", "the thread was interrupted", true, e);
        } catch (RuntimeException e) {
            // of the supplier of tokens, for example
            throw unknown == null ? e : failure("outcome_unknown", "the call could not be repeated", true, e);
        }
    }

    private StepFailedException failure(String code, String message, boolean isUnknown, @Nullable Throwable cause) {
        return new StepFailedException(code, message, !isUnknown, isUnknown, cause, key);
    }
}
