package dev.lockstep.platform.rest;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.WireTime;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Collectors;

/** Reads query parameters and parts of paths. An empty parameter counts as absent. */
public final class Parameters {
    private Parameters() {
    }

    /** @throws Refusal bad_request when the name contains a NUL */
    public static String name(String text) {
        if (text != null && text.indexOf('\0') >= 0) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "a name must not hold a NUL");
        }
        return isAbsent(text) ? null : text;
    }

    /** @throws Refusal bad_request when the text is not an ISO 8601 instant */
    public static Instant instant(String parameter, String text) {
        return isAbsent(text) ? null : WireTime.read(parameter, text);
    }

    /**
     * Reads a number; one below 1 counts as 1, one above the maximum as the maximum.
     *
     * @throws Refusal bad_request when the text is not an integer
     */
    public static long limit(String text, int absent, int max) {
        return Math.min(Math.max(number("limit", text, absent), 1), max);
    }

    /** @throws Refusal bad_request when the text is not an integer */
    public static long number(String parameter, String text, long absent) {
        try {
            return isAbsent(text) ? absent : Long.parseLong(text);
        } catch (NumberFormatException notANumber) {
            throw new Refusal(ErrorCode.BAD_REQUEST, parameter + " must be an integer");
        }
    }

    /**
     * Reads the name of an enum's value, in lower case.
     *
     * @throws Refusal bad_request if the enum has no such value
     */
    public static <E extends Enum<E>> E choice(String parameter, String text, E absent) {
        if (isAbsent(text)) {
            return absent;
        }
        List<E> all = List.of(absent.getDeclaringClass().getEnumConstants());
        return all.stream().filter(one -> wireName(one).equals(text)).findFirst().orElseThrow(() -> new Refusal(ErrorCode.BAD_REQUEST,
            parameter + " must be one of " + all.stream().map(Parameters::wireName).collect(Collectors.joining(", "))));
    }

    private static String wireName(Enum<?> one) {
        return one.name().toLowerCase(Locale.ROOT);
    }

    private static boolean isAbsent(String text) {
        return text == null || text.isEmpty();
    }

    /** A partition's id, which is decimal digits; empty when no partition can have this id. */
    public static OptionalLong partitionId(String text) {
        try {
            return text.matches("[0-9]{1,19}") ? OptionalLong.of(Long.parseLong(text)) : OptionalLong.empty();
        } catch (NumberFormatException tooLarge) {
            return OptionalLong.empty();
        }
    }

    /** Empty when the text does not have the form of a UUID. */
    public static Optional<UUID> uuid(String text) {
        try {
            // fromString also accepts groups of other lengths
            return Optional.of(UUID.fromString(text)).filter(id -> id.toString().equalsIgnoreCase(text));
        } catch (IllegalArgumentException notAUuid) {
            return Optional.empty();
        }
    }
}
