package dev.lockstep.queue;

import dev.lockstep.internal.Backoff;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Json;
import jakarta.persistence.AttributeConverter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The queue option {@code retryBackoff}: how long a message waits after it has failed.
 *
 * @param initialMs the wait after the first failure
 * @param factor by which each further failure lengthens it
 * @param maxMs the longest wait, without the jitter
 * @param jitter the most that chance adds, as a part of the wait
 */
@NullMarked
public record RetryBackoff(long initialMs, double factor, long maxMs, double jitter) {
    private static final long MAX_MILLIS = Ack.MAX_DELAY.toMillis();
    private static final Set<String> FIELDS = Set.of("initialMs", "factor", "maxMs", "jitter");

    /** Stores the option as JSON. */
    public static class AsText implements AttributeConverter<@Nullable RetryBackoff, @Nullable String> {
        @Override
        public @Nullable String convertToDatabaseColumn(@Nullable RetryBackoff backoff) {
            return backoff == null ? null : Json.of(backoff).text();
        }

        @Override
        public @Nullable RetryBackoff convertToEntityAttribute(@Nullable String text) {
            return ofColumn(text);
        }
    }

    /** Reads what {@link AsText} has stored. */
    public static @Nullable RetryBackoff ofColumn(@Nullable String text) {
        return text == null ? null : new Json(text).as(RetryBackoff.class);
    }

    /** Reads the option of a request, or refuses it. */
    static RetryBackoff parse(JsonValue option) {
        if (!option.is(JsonValue.Kind.OBJECT)) {
            throw malformed();
        }
        JsonValue object = JsonBody.parse(option.text().getBytes(StandardCharsets.UTF_8), 1, ErrorCode.BAD_REQUEST);
        if (object.fieldOrNull("initialMs") == null || !FIELDS.containsAll(object.fields().keySet())) {
            throw malformed();
        }
        return new RetryBackoff((long) Math.ceil(number(object, "initialMs", 0, 0, MAX_MILLIS)), number(object, "factor", 2, 1, 100),
            (long) Math.ceil(number(object, "maxMs", 3_600_000, 0, MAX_MILLIS)), number(object, "jitter", 0.1, 0, 1));
    }

    private static Refusal malformed() {
        return new Refusal(ErrorCode.BAD_REQUEST,
            "retryBackoff must be null, or an object with initialMs and at most factor, maxMs and jitter");
    }

    private static double number(JsonValue object, String name, double absent, long least, long most) {
        JsonValue value = object.fieldOrNull(name);
        if (value == null) {
            return absent;
        }
        double number = value.is(JsonValue.Kind.NUMBER) ? Double.parseDouble(value.text()) : -1;
        if (number < least || number > most) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "retryBackoff." + name + " must be a number between " + least + " and " + most);
        }
        return number;
    }

    /** The wait after so many failures, with a chance from 0 to 1. */
    public Duration after(long failures, double chance) {
        return new Backoff(initialMs, factor, maxMs, jitter).after(failures, chance, Ack.MAX_DELAY);
    }
}
