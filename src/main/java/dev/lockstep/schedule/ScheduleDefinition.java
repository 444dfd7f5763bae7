package dev.lockstep.schedule;

import static dev.lockstep.platform.error.Refusal.require;

import dev.lockstep.platform.Names;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LimitRefusal;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.JsonValue.Kind;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.push.PushItemParser;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Push;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.Set;

/**
 * What a caller says about a schedule.
 *
 * @param message what each run pushes; its transactionId is that of the run
 * @param overlap whether a run pushes although the group has not settled the message of the last one
 * @param consumerGroup the group that counts for {@code overlap}
 * @param missed how many of the runs that were missed to make up after a downtime
 * @param paused null to leave it as it is; a new schedule is not paused
 */
public record ScheduleDefinition(String name, Timing timing, Push message, boolean overlap, String consumerGroup, int missed, Boolean paused) {
    static final int MAX_PAYLOAD_BYTES = 65_536;
    static final int MAX_MISSED = 1000;
    private static final Set<String> FIELDS = Set.of("cron", "everySeconds", "timeZone", "from", "until", "queue", "partition", "payload", "overlap",
        "consumerGroup", "missed", "paused", "headers");

    /** @throws Refusal if something is invalid or too long */
    public ScheduleDefinition {
        if (name.isEmpty() || name.getBytes(StandardCharsets.UTF_8).length > Names.BUDGET_BYTES) {
            throw new LimitRefusal(ErrorCode.NAME_TOO_LONG, "the name of a schedule has 1 to " + Names.BUDGET_BYTES + " bytes");
        }
        require(timing.doubt() == null, timing.doubt());
        new PushItemParser(ErrorCode.BAD_REQUEST).check(message, "the schedule");
        if (!consumerGroup.equals(Ack.QUEUE_MODE)) {
            Names.requireFit(message.queue(), consumerGroup);
        }
        if (message.payload().text().getBytes(StandardCharsets.UTF_8).length > MAX_PAYLOAD_BYTES) {
            throw new Refusal(ErrorCode.TOO_LARGE, "the payload of a schedule has at most " + MAX_PAYLOAD_BYTES + " bytes");
        }
        if (missed < 0 || missed > MAX_MISSED) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "missed must be 0 to " + MAX_MISSED);
        }
    }

    ScheduleDefinition named(String other) {
        return new ScheduleDefinition(other, timing, message, overlap, consumerGroup, missed, paused);
    }

    /**
     * Reads the body of a request. A schedule replaces the one before, so a field with a typing error must not be ignored.
     *
     * @throws Refusal bad_request if the body is invalid
     */
    static ScheduleDefinition parse(String name, byte[] bytes) {
        JsonValue body = JsonBody.parse(bytes, 1, ErrorCode.BAD_REQUEST);
        if (!body.is(Kind.OBJECT)) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "the body must be a JSON object");
        }
        Set<String> unknown = new HashSet<>(body.fields().keySet());
        unknown.removeAll(FIELDS);
        require(unknown.isEmpty(), "there is no field " + String.join(", ", unknown));
        String consumerGroup = text(body, "consumerGroup");
        ZoneId zone = zone(text(body, "timeZone"));
        Timing timing = new Timing(text(body, "cron"), integer(body, "everySeconds"), zone, instant(body, "from", zone),
            instant(body, "until", zone));
        warn(body, timing);
        Long missed = integer(body, "missed");
        require(missed == null || missed.intValue() == missed, "missed must be 0 to " + MAX_MISSED);
        return new ScheduleDefinition(name, timing, new PushItemParser(ErrorCode.BAD_REQUEST).parse(body, "the schedule"),
            !Boolean.FALSE.equals(flag(body, "overlap")), consumerGroup == null || consumerGroup.isEmpty() ? Ack.QUEUE_MODE : consumerGroup,
            missed == null ? 1 : missed.intValue(), flag(body, "paused"));
    }

    private static void warn(JsonValue body, Timing timing) {
        if (timing.cron() == null && body.fieldOrNull("timeZone") != null) {
            Warnings.add("timeZone has no effect on an interval, except on a from or until without an offset; use cron for a time of the day");
        }
        if (body.fieldOrNull("consumerGroup") != null && !Boolean.FALSE.equals(flag(body, "overlap"))) {
            Warnings.add("consumerGroup has no effect unless overlap is false: every group of the queue gets the message");
        }
        if (timing.cron() != null) {
            CronWarnings.of(timing.cron()).forEach(why -> Warnings.add(why + ", so it runs " + timing.description()));
        }
    }

    /** @throws Refusal bad_request if there is no such time zone */
    public static ZoneId zone(String name) {
        try {
            return name == null || name.isEmpty() ? ZoneId.of("UTC") : ZoneId.of(name);
        } catch (DateTimeException e) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "there is no time zone " + name);
        }
    }

    private static String text(JsonValue body, String field) {
        JsonValue value = body.fieldOrNull(field);
        require(value == null || value.is(Kind.STRING) && Names.fault(value.string()) == null, field + " must be a string without a NUL");
        return value == null ? null : value.string();
    }

    private static Long integer(JsonValue body, String field) {
        JsonValue value = body.fieldOrNull(field);
        require(value == null || value.isLong(), field + " must be an integer");
        return value == null ? null : (Long) value.asLong();
    }

    private static Boolean flag(JsonValue body, String field) {
        JsonValue value = body.fieldOrNull(field);
        require(value == null || value.isBoolean(), field + " must be true or false");
        return value == null ? null : (Boolean) value.is(Kind.TRUE);
    }

    private static Instant instant(JsonValue body, String field, ZoneId zone) {
        String text = text(body, field);
        return text == null ? null : WireTime.inMicroseconds(WireTime.read(field, text, zone));
    }
}
