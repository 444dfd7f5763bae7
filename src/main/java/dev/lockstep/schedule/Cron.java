package dev.lockstep.schedule;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import jakarta.enterprise.concurrent.CronTrigger;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * A cron expression in a time zone. The platform's {@link CronTrigger} finds the times of the clock on the wall. Their instants are found here,
 * because it leaves out a day whose time does not exist.
 */
final class Cron {
    private final List<CronTrigger> times;
    private final ZoneId zone;
    private final boolean isHourly;

    /** @throws Refusal bad_request if the expression is invalid or fits no time */
    Cron(String expression, ZoneId zone) {
        CronExpression parsed = CronExpression.parse(expression);
        this.times = parsed.asLists().stream().map(lists -> new CronTrigger(lists, ZoneOffset.UTC)).toList();
        this.zone = zone;
        this.isHourly = parsed.isEvery(CronField.HOUR);
        if (first(LocalDateTime.of(2000, 1, 1, 0, 0)) == null) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "cron is invalid: there is no such day");
        }
    }

    /** The first run after an instant; null if there is none. */
    Instant next(Instant after) {
        return isHourly ? nextOfEveryHour(after) : nextOfNamedHours(after);
    }

    /** A time that does not exist stands for the end of the gap. One that exists twice stands for the first. */
    private Instant nextOfNamedHours(Instant after) {
        LocalDateTime time = LocalDateTime.ofInstant(after, zone);
        while (true) {
            time = first(time.plusNanos(1));
            if (time == null) {
                return null;
            }
            ZoneOffsetTransition change = zone.getRules().getTransition(time);
            Instant run = change != null && change.isGap() ? change.getInstant() : time.atZone(zone).toInstant();
            if (run.isAfter(after)) {
                return run;
            }
        }
    }

    /** An expression for every hour goes on through a change of the clocks, as if there were none. */
    private Instant nextOfEveryHour(Instant after) {
        LocalDateTime from = LocalDateTime.ofInstant(after, zone).plusNanos(1);
        ZoneOffset offset = zone.getRules().getOffset(after);
        ZoneOffsetTransition change = zone.getRules().nextTransition(after);
        while (true) {
            LocalDateTime time = first(from);
            if (time == null || change == null || time.toInstant(offset).isBefore(change.getInstant())) {
                return time == null ? null : time.toInstant(offset);
            }
            from = change.getDateTimeAfter();
            offset = change.getOffsetAfter();
            change = zone.getRules().nextTransition(change.getInstant());
        }
    }

    /** The first time of the expression, not before another one; null if there is none. */
    private LocalDateTime first(LocalDateTime from) {
        return times.stream().map(trigger -> first(trigger, from)).filter(Objects::nonNull).min(Comparator.naturalOrder()).orElse(null);
    }

    private static LocalDateTime first(CronTrigger trigger, LocalDateTime from) {
        try {
            return trigger.getNextRunTime(null, from.atZone(ZoneOffset.UTC)).toLocalDateTime();
        } catch (DateTimeException noSuchDay) {
            return null;
        }
    }
}
