package dev.lockstep.platform.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats of instants in requests and responses (contract section 0.4). */
public final class WireTime {
    private static final DateTimeFormatter MICROS = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter MILLIS = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter TRIMMED = new DateTimeFormatterBuilder().appendPattern("yyyy-MM-dd'T'HH:mm:ss")
        .appendFraction(ChronoField.NANO_OF_SECOND, 0, 6, true).appendLiteral("+00:00").toFormatter().withZone(ZoneOffset.UTC);

    /** A date, a time, and the sign and size of an offset. In a query, a plus arrives as a space. */
    private static final Pattern TYPED = Pattern.compile("([+-]?\\d{4,9}-\\d\\d-\\d\\d)(?:[T ](\\d\\d:\\d\\d(?::\\d\\d(?:[.,]\\d{0,9})?)?)"
        + "(?: ?(?:(Z|UTC)|([-+ ])(\\d\\d(?:\\d\\d|:\\d\\d(?::\\d\\d)?)?)))?)?", Pattern.CASE_INSENSITIVE);

    private WireTime() {
    }

    /** Six fractional digits and Z, for messages, timers, leases and dead letters. */
    public static String micros(Instant at) {
        if (at == null) {
            return null;
        }
        if (at.isBefore(Instant.EPOCH)) {
            return MICROS.format(at);
        }
        // much faster than the formatter, and needed for each message. With an odd number of nanoseconds all nine digits are printed.
        String nanos = LocalDateTime.ofEpochSecond(at.getEpochSecond(), at.getNano() | 1, ZoneOffset.UTC).toString();
        return nanos.substring(0, nanos.length() - 3) + 'Z';
    }

    /** Writes a field as {@link #micros}. */
    public static final class Micros extends JsonSerializer<Instant> {
        @Override
        public void serialize(Instant at, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeString(micros(at));
        }
    }

    /** Three fractional digits and Z, for lists. */
    public static String millis(Instant at) {
        return at == null ? null : MILLIS.format(at);
    }

    /** Up to six fractional digits without trailing zeros, and +00:00, for KV responses. */
    public static String trimmed(Instant at) {
        return at == null ? null : TRIMMED.format(at.truncatedTo(ChronoUnit.MICROS));
    }

    /**
     * Reads a parameter or field.
     *
     * @throws Refusal bad_request if {@link #parse} cannot read it
     */
    public static Instant read(String name, String text) {
        return read(name, text, ZoneOffset.UTC);
    }

    /** The same, with the zone of a time that has no offset. */
    public static Instant read(String name, String text, ZoneId zone) {
        return parse(text, zone).orElseThrow(() -> new Refusal(ErrorCode.BAD_REQUEST,
            name + " must be an ISO-8601 instant, such as 2026-10-01T09:00:00Z"));
    }

    /**
     * Parses a time in ISO 8601, also as databases and shells print it. Without an offset it is in UTC, and a date alone is its midnight.
     * Returns nothing for other text, and for years that the database cannot store.
     */
    public static Optional<Instant> parse(String text) {
        return parse(text, ZoneOffset.UTC);
    }

    private static Optional<Instant> parse(String text, ZoneId zone) {
        Matcher typed = TYPED.matcher(text);
        if (!typed.matches()) {
            return Optional.empty();
        }
        try {
            LocalTime time = typed.group(2) == null ? LocalTime.MIDNIGHT : LocalTime.parse(typed.group(2).replace(',', '.'));
            ZoneId meant = typed.group(4) != null ? ZoneOffset.of(typed.group(4).replace(' ', '+') + typed.group(5))
                : typed.group(3) != null ? ZoneOffset.UTC : zone;
            Instant at = instant(LocalDate.parse(typed.group(1)).atTime(time), meant);
            return isStorable(at) ? Optional.of(at) : Optional.empty();
        } catch (DateTimeException notOne) {
            return Optional.empty();
        }
    }

    /** As for the runs of a schedule: a time that the clocks skip is the end of the gap, and one that they repeat is the first. */
    private static Instant instant(LocalDateTime time, ZoneId zone) {
        ZoneOffsetTransition change = zone.getRules().getTransition(time);
        return change != null && change.isGap() ? change.getInstant() : time.atZone(zone).toInstant();
    }

    /** The instant so many milliseconds after the start of 1970. Returns nothing for years that the database cannot store. */
    public static Optional<Instant> ofMillis(long millis) {
        return Optional.of(Instant.ofEpochMilli(millis)).filter(WireTime::isStorable);
    }

    /** Rounds up to microseconds, the precision of stored timestamps. */
    public static Instant inMicroseconds(Instant at) {
        Instant floor = at.truncatedTo(ChronoUnit.MICROS);
        return floor.equals(at) ? at : floor.plus(1, ChronoUnit.MICROS);
    }

    private static boolean isStorable(Instant at) {
        int year = at.atOffset(ZoneOffset.UTC).getYear();
        return year >= -4000 && year <= 9999;
    }
}
