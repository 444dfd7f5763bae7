package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.lockstep.client.internal.FailedCalls;
import dev.lockstep.client.internal.consumer.ConsumerContext;
import dev.lockstep.client.internal.sharing.SharedCalls;
import dev.lockstep.internal.WireText;
import dev.lockstep.step.Ack;
import dev.lockstep.step.AckError;
import dev.lockstep.step.SmallSteps;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One step on its way to the server. Each call for it has the same key, so it is committed once. */
@NullMarked
final class Submission {
    /** What to do if the step is refused for its size or content. */
    enum Remedy {
        NONE,
        /** Throw a {@link FailedCalls.RefusedBatchException}. */
        SPLIT,
        /** Send it with a short, plain text in place of the errors of its acks. */
        PLAIN_TEXT
    }

    private static final String PATH = "/api/v1/transaction";
    /** After this many doubtful refusals in a row, which take a second and a half, an error text is suspected. */
    private static final int DOUBTFUL_REFUSALS = 5;
    /** What the server accepts. The quotes that the standard puts around a key do not count. */
    private static final Pattern VALID_KEY = Pattern.compile("[!-~]{1,255}|\"[!#-~]{1,255}\"");

    private final Calls calls;
    private final Step step;
    private final ObjectNode tree;
    private final String body;
    private final @Nullable String key;
    private final Map<String, String> headers = new HashMap<>();
    /** The last failure after which the step may be committed. */
    private @Nullable StepFailedException unknown;
    private Remedy remedy = Remedy.NONE;
    /** Only the first call may be shared. */
    private boolean sharesNextCall;
    private Optional<SharedCalls.Member> job = Optional.empty();
    private int refusalsInARow;
    private List<String> plainerBodies = List.of();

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
        this.tree = body;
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

    /**
     * Lets a small step go with those of other threads.
     *
     * @param completed empty unless a handler has returned the step
     */
    Submission sharingItsCall(Optional<SharedCalls.Member> completed) {
        job = completed;
        sharesNextCall = body.length() <= SmallSteps.MAX_CHARACTERS && SmallSteps.hasSmallParts(step)
            && tree.path("pop").path("batch").asInt() <= SmallSteps.MAX_POPPED;
        return this;
    }

    Submission ifBodyIsRefused(Remedy chosen) {
        remedy = chosen;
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
                return send(calls.hasPatience(attempt == 1 ? System.nanoTime() : firstFailure));
            } catch (StepFailedException e) {
                boolean isFinal = e.code().equals(FailedCalls.FORBIDDEN);
                unknown = e.isOutcomeUnknown() ? e : unknown;
                firstFailure = attempt == 1 ? System.nanoTime() : firstFailure;
                if (isFinal || !calls.awaitRepetition(attempt, firstFailure)) {
                    throw unknown == null ? e : unknown;
                }
            }
        }
    }

    private JsonNode send(boolean hasPatience) {
        StepAnswer answer = remedied(answer(body), hasPatience);
        if (answer.isCommitted()) {
            return answer.body();
        }
        // rights are checked before the key, so the earlier call may have committed
        if (unknown != null && answer.code().equals(FailedCalls.FORBIDDEN)) {
            throw failure(FailedCalls.FORBIDDEN, answer.message(), true, unknown);
        }
        // a refused token or route says nothing of an earlier call
        if (answer.isRefusal() && (unknown == null || answer.isAboutStep())) {
            throw answer.code().equals(QueueFullException.CODE) ? new QueueFullException(answer.message())
                : new StepRefusedException(answer.code(), answer.message(), StepJson.precondition(step, answer.body()));
        }
        throw failure(answer.code(), answer.message(), answer.isUnknown(), null);
    }

    /** Each attempt begins with the original body, so that the error texts outlast an outage that looks like a refusal. */
    private StepAnswer remedied(StepAnswer answer, boolean hasPatience) {
        refusalsInARow = answer.mayRefuseBody() ? refusalsInARow + 1 : 0;
        // a body that may have passed before is not blamed at once
        boolean blamesBody = answer.refusesBody() && unknown == null
            || refusalsInARow >= (hasPatience ? DOUBTFUL_REFUSALS : 1) && !acksWithError().isEmpty();
        if (remedy == Remedy.SPLIT && blamesBody) {
            throw new FailedCalls.RefusedBatchException(answer.status());
        }
        boolean needsPlainText = remedy == Remedy.PLAIN_TEXT && (blamesBody || answer.isKeyUsed()) && !acksWithError().isEmpty();
        return needsPlainText ? sendPlainText(answer) : answer;
    }

    private List<Ack> acksWithError() {
        return step.operations().stream().filter(Ack.class::isInstance).map(Ack.class::cast).filter(ack -> ack.error() != null).toList();
    }

    /** First without the causes, so that they never cost a dead letter its reason. */
    private List<String> plainerBodies(int status) {
        // it names no class, because firewalls refuse some of those too
        String plain = bodyWith(error -> "The error text was refused with HTTP " + status + ". See the log of the consumer");
        UnaryOperator<String> withoutCauses = error -> Objects.toString(AckError.read(error).error());
        boolean hasCauses = acksWithError().stream().anyMatch(ack -> !withoutCauses.apply(ack.error()).equals(ack.error()));
        return hasCauses ? List.of(bodyWith(withoutCauses), plain) : List.of(plain);
    }

    private String bodyWith(UnaryOperator<String> errors) {
        ObjectNode copy = tree.deepCopy();
        copy.remove("pop");
        StepJson.stream(copy.path("operations")).filter(part -> part.hasNonNull("error"))
            .forEach(ack -> ((ObjectNode) ack).put("error", errors.apply(ack.path("error").asText())));
        return copy.toString();
    }

    private StepAnswer sendPlainText(StepAnswer refusal) {
        if (plainerBodies.isEmpty()) {
            plainerBodies = plainerBodies(refusal.status());
        }
        StepAnswer answer = refusal;
        for (String plainer : plainerBodies) {
            if (answer.mayRefuseBody() || answer.isKeyUsed()) {
                answer = answer(plainer);
            }
        }
        if (answer.isCommitted()) {
            acksWithError().forEach(ack -> ConsumerContext.LOG.log(Level.WARNING, "The failure of message "
                + TextNode.valueOf(ack.transactionId()) + " has counted, but its error text was refused: "
                + TextNode.valueOf(ack.error())));
        }
        return answer.isKeyUsed() ? refusal : answer;
    }

    private StepAnswer answer(String sent) {
        try {
            return post(sent);
        } catch (SendLimit.NoTurnException e) {
            throw failure("overloaded", String.valueOf(e.getMessage()), false, e);
        } catch (ConnectException | HttpConnectTimeoutException e) {
            throw failure("unreachable", "cannot connect to " + calls.server(), false, e);
        } catch (IOException e) {
            throw failure("outcome_unknown", "the response was lost", true, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure("interrupted", "the thread was interrupted", true, e);
        } catch (FailedCalls.NoTokenException e) {
            // a consumer decides how long it waits for a token, and its lease fences an earlier call
            throw e;
        } catch (RuntimeException e) {
            // of the supplier of tokens, for example
            throw unknown == null ? e : failure("outcome_unknown", "the call could not be repeated", true, e);
        }
    }

    private StepAnswer post(String sent) throws IOException, InterruptedException {
        if (!sharesNextCall || key == null) {
            return StepAnswer.of(calls.post(PATH, sent, headers));
        }
        Calls.Way way = calls.way();
        sharesNextCall = false;
        SharedSteps.Entry entry = new SharedSteps.Entry(sent, key, headers.get("traceparent"), job);
        return switch (calls.sharedSteps().send(calls, way, entry, () -> StepAnswer.of(calls.post(PATH, sent, headers, way)))) {
            case SharedSteps.Answered(StepAnswer answer) -> answer;
            case SharedSteps.Failed(IOException failure) -> throw failure;
            case SharedSteps.Returned.NOT_APPLIED -> post(sent);
            case SharedSteps.Returned.MAYBE_APPLIED -> {
                unknown = failure("outcome_unknown", "the response was lost", true, null);
                yield post(sent);
            }
        };
    }

    private StepFailedException failure(String code, String message, boolean isUnknown, @Nullable Throwable cause) {
        return new StepFailedException(code, message, !isUnknown, isUnknown, cause, key);
    }
}
