package dev.lockstep.spring;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.internal.Delays;
import dev.lockstep.internal.WireText;
import dev.lockstep.step.Bundle;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepBody;
import dev.lockstep.step.Timer;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataIntegrityViolationException;

/**
 * Checks for the input that the SQL functions {@code push} and {@code set_timer} refuse with the server's default settings. Each check
 * throws the exception that the {@link LockstepTemplate} would throw on a database. {@code SpringRecordingIT} compares the two.
 */
@NullMarked
final class PushLimits {
    private static final int NAME_BYTES = 411;
    private static final int ID_BYTES = 65_535;
    private static final int TIMER_KEY_BYTES = 2048;
    private static final int PAYLOAD_BYTES = 1024 * 1024;
    private static final int PAYLOAD_DEPTH = 997;
    private static final int HEADERS = 64;
    private static final int HEADER_BYTES = 8192;
    private static final long MILLIS = 9_007_199_254_740L;
    private static final Pattern HEADER_NAME = Pattern.compile("(?!queen-)[a-z0-9._-]{1,64}");

    private PushLimits() {
    }

    static void check(Push message) {
        if (message.traceId() != null) {
            throw new IllegalArgumentException("a push in SQL cannot have a trace id; put it into a header");
        }
        checkMessage(message.queue(), message.partition(), message.transactionId(), message.payload(), message.headers());
        JsonNode options = StepBody.of(new Step().push(message)).at("/operations/0");
        checkRange(options, "priority", 0, 9);
        checkRange(options, "delayMs", 0, Delays.PLAUSIBLE.toMillis());
        checkRange(options, "ttlMs", 1, MILLIS);
    }

    static void check(Timer timer) {
        if (!(timer instanceof Timer.Schedule set)) {
            return;
        }
        if (set.isEncrypted()) {
            throw new IllegalArgumentException("a timer in SQL cannot have an encrypted payload; set it over HTTP");
        }
        checkText(set.timerKey());
        require(bytes(set.timerKey()) > 0 && bytes(set.timerKey()) <= TIMER_KEY_BYTES,
            "the key of a timer has 1 to " + TIMER_KEY_BYTES + " bytes");
        require(!set.partition().isEmpty() && !"".equals(set.transactionId()), "partition and transactionId must not be empty");
        checkMessage(set.queue(), set.partition(), set.transactionId(), jsonOf(set.payload()), set.headers());
        Bundle after = set.after();
        if (after != null) {
            require(Stream.of(Bundle.OUTCOME_HEADER, Bundle.DEAD_HEADER).noneMatch(set.headers()::containsKey),
                "the server sets the headers " + Bundle.OUTCOME_HEADER + " and " + Bundle.DEAD_HEADER + " of a timer with after");
            require(!after.name().equals(set.headers().get(Bundle.HEADER)) || !after.queues().contains(set.queue()),
                "the timer would be a member of the bundle that it waits for");
        }
    }

    private static Json jsonOf(byte[] payload) {
        try {
            return new Json(new String(payload, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            throw new DataIntegrityViolationException("the payload of a timer in SQL must be JSON", e);
        }
    }

    private static void checkMessage(String queue, String partition, @Nullable String id, Json payload, Map<String, String> headers) {
        Stream.of(queue, partition, id).filter(Objects::nonNull).forEach(PushLimits::checkText);
        require(!queue.isEmpty(), "queue is required");
        require(bytes(queue) + bytes(partition) <= NAME_BYTES,
            "the names of a queue and its partition have at most " + NAME_BYTES + " bytes together");
        require(id == null || bytes(id) <= ID_BYTES, "a transactionId has at most " + ID_BYTES + " bytes");
        require(bytes(payload.text()) <= PAYLOAD_BYTES, "a payload has at most " + PAYLOAD_BYTES + " bytes");
        checkNode(payload.tree(), 1);
        checkHeaders(headers);
    }

    private static void checkNode(JsonNode node, int depth) {
        require(!node.isContainerNode() || depth <= PAYLOAD_DEPTH, "a payload nests at most " + PAYLOAD_DEPTH + " levels");
        if (node.isTextual()) {
            checkUnicode(node.textValue());
        }
        node.fieldNames().forEachRemaining(PushLimits::checkUnicode);
        node.forEach(child -> checkNode(child, depth + 1));
    }

    private static void checkUnicode(String ofPayload) {
        require(WireText.encodableJson(ofPayload).equals(ofPayload), "a payload cannot hold half of a surrogate pair");
    }

    private static void checkHeaders(Map<String, String> headers) {
        long size = 2;
        for (Map.Entry<String, String> header : headers.entrySet()) {
            require(HEADER_NAME.matcher(header.getKey()).matches(),
                "the header name " + header.getKey() + " must match [a-z0-9._-]{1,64} and not begin with queen-");
            checkText(header.getValue());
            size += 3 + header.getKey().length() + bytes(header.getValue());
        }
        require(headers.size() <= HEADERS, "a message has at most " + HEADERS + " headers, unless LOCKSTEP_MAX_HEADERS is set");
        require(size <= HEADER_BYTES, "headers have at most " + HEADER_BYTES + " bytes, unless LOCKSTEP_MAX_HEADER_BYTES is set");
    }

    private static void checkText(String text) {
        require(WireText.requireUnicode(text).indexOf('\0') < 0, "PostgreSQL cannot store the character NUL in a name or a header");
    }

    private static void checkRange(JsonNode options, String name, long least, long most) {
        BigDecimal value = options.has(name) ? options.get(name).decimalValue() : BigDecimal.valueOf(least);
        require(value.compareTo(BigDecimal.valueOf(least)) >= 0 && value.compareTo(BigDecimal.valueOf(most)) <= 0,
            name + " must be from " + least + " to " + most);
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    private static void require(boolean holds, String limit) {
        if (!holds) {
            throw new DataIntegrityViolationException(limit);
        }
    }
}
