package dev.lockstep.platform.rest;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.WireTime;
import java.time.Duration;
import java.time.Instant;

/**
 * The time that statistics are about, divided into buckets.
 *
 * @param now by the database's clock
 */
public record Window(Instant now, Instant from, Instant to, int bucketMinutes) {
    private static final Duration DEFAULT = Duration.ofHours(1);

    /** The window as responses show it. */
    public record TimeRange(String from, String to) {
    }

    /**
     * The window of a filter: without instants the last hour.
     *
     * @throws Refusal bad_request when the window ends before it starts
     */
    public static Window of(Instant from, Instant to, Instant now) {
        Instant end = to == null ? now : to;
        Instant start = from == null ? end.minus(DEFAULT) : from;
        if (start.isAfter(end)) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "from must not be after to");
        }
        return new Window(now, start, end, bucketMinutes(Duration.between(start, end)));
    }

    /** So that a window has some hundred buckets at most. */
    private static int bucketMinutes(Duration span) {
        if (span.compareTo(Duration.ofHours(1)) <= 0) {
            return 1;
        }
        if (span.compareTo(Duration.ofHours(12)) <= 0) {
            return 5;
        }
        return (int) (span.compareTo(Duration.ofDays(7)) <= 0 ? Duration.ofHours(1) : Duration.ofDays(1)).toMinutes();
    }

    public TimeRange range() {
        return new TimeRange(WireTime.millis(from), WireTime.millis(to));
    }
}
