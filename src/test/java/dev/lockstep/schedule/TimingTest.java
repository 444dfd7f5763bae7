package dev.lockstep.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.error.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimingTest {
    private static Timing cron(String expression, String zone) {
        return new Timing(expression, null, ZoneId.of(zone), null, null);
    }

    private static Timing every(long seconds) {
        return new Timing(null, seconds, ZoneOffset.UTC, null, null);
    }

    /** The runs of a day, as the clock on the wall shows them. */
    private static String runsOn(String day, String expression, String zone) {
        Instant start = Instant.parse(day + "T00:00:00Z").minus(Duration.ofDays(1));
        return cron(expression, zone).after(start).map(run -> run.atZone(ZoneId.of(zone)).toOffsetDateTime())
            .dropWhile(run -> run.toLocalDate().toString().compareTo(day) < 0).takeWhile(run -> run.toLocalDate().toString().equals(day))
            .map(run -> run.toString().substring(11)).collect(Collectors.joining(" "));
    }

    /** New York and Havana change at 02:00 and 00:00, São Paulo did at midnight, Lord Howe changes by half an hour, Samoa left out a day. */
    @ParameterizedTest
    @CsvSource({
        "2026-03-29, 30 2 * * *, Europe/Berlin, 03:00+02:00",
        "2026-03-30, 30 2 * * *, Europe/Berlin, 02:30+02:00",
        "2026-03-29, */30 1-3 * * *, Europe/Berlin, 01:00+01:00 01:30+01:00 03:00+02:00 03:30+02:00",
        "2026-03-08, 0 2 * * *, America/New_York, 03:00-04:00",
        "2026-03-08, 0 0 * * *, America/Havana, 01:00-04:00",
        "2018-11-04, 15 0 * * *, America/Sao_Paulo, 01:00-02:00",
        "2026-10-04, 15 2 * * *, Australia/Lord_Howe, 02:30+11:00",
        "2011-12-31, 0 12 * * *, Pacific/Apia, 00:00+14:00 12:00+14:00"})
    void runsAtTheEndOfTheGapIfTheTimeDoesNotExist(String day, String expression, String zone, String runs) {
        assertEquals(runs, runsOn(day, expression, zone));
    }

    @ParameterizedTest
    @CsvSource({
        "2026-10-25, 30 2 * * *, Europe/Berlin, 02:30+02:00",
        "2026-10-25, */30 1-3 * * *, Europe/Berlin, 01:00+02:00 01:30+02:00 02:00+02:00 02:30+02:00 03:00+01:00 03:30+01:00",
        "2026-11-01, 30 1 * * *, America/New_York, 01:30-04:00",
        "2026-11-01, 0 0 * * *, America/Havana, 00:00-04:00",
        "2026-04-05, 45 1 * * *, Australia/Lord_Howe, 01:45+11:00"})
    void runsOnceIfTheTimeExistsTwice(String day, String expression, String zone, String runs) {
        assertEquals(runs, runsOn(day, expression, zone));
    }

    @ParameterizedTest
    @CsvSource({"2026-03-29, Europe/Berlin, 23", "2026-10-25, Europe/Berlin, 25", "2026-10-24, Europe/Berlin, 24", "2026-11-01, America/New_York, 25",
        "2026-03-08, America/New_York, 23"})
    void runsEachHourOfADay(String day, String zone, int hours) {
        assertEquals(hours, runsOn(day, "0 * * * *", zone).split(" ").length);
        assertEquals(hours, runsOn(day, "40 * * * *", zone).split(" ").length);
    }

    @Test
    void countsTheHoursOfTheRightSeason() {
        assertEquals(Instant.parse("2026-12-31T23:00:00Z"), cron("0 * 1 1 *", "Europe/Berlin").next(Instant.parse("2026-03-01T00:00:00Z")));
    }

    @ParameterizedTest
    @CsvSource({
        "0 0 * * *, 2026-01-02T00:00:00Z", "15 0 0 * * *, 2026-01-01T00:00:15Z", "  5   0 * *  * , 2026-01-01T00:05:00Z",
        "10-50/20 9 * * *, 2026-01-01T09:10:00Z", "0 0 L * *, 2026-01-31T00:00:00Z", "0 0 29 2 *, 2028-02-29T00:00:00Z",
        "0 0 13 * FRI, 2026-02-13T00:00:00Z", "0 0 * * 5#5, 2026-01-30T00:00:00Z", "0 0 * * 0, 2026-01-04T00:00:00Z",
        "0 0 * * 7, 2026-01-04T00:00:00Z", "0 0 * * 1-5/4, 2026-01-02T00:00:00Z", "'0 0 1 mar,jul *', 2026-03-01T00:00:00Z"})
    void understandsTheExpressionsOfCron(String expression, String next) {
        assertEquals(Instant.parse(next), cron(expression, "UTC").next(Instant.parse("2026-01-01T00:00:00Z")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "* * * *", "* * * * * * *", "60 * * * *", "* 24 * * *", "* * 0 * *", "* * * 13 *", "* * * * 8", "0 0 30 2 *", "x * * * *",
        ", * * * *", "*/0 * * * *", "0 0 * * FRI#", "@reboot", "0 0 * * 99999999999"})
    void refusesAnExpressionThatIsWrongOrFitsNoDay(String expression) {
        assertTrue(assertThrows(Refusal.class, () -> cron(expression, "UTC")).getMessage().startsWith("cron "));
    }

    @Test
    void limitsTheLengthOfAnExpression() {
        assertEquals(Instant.parse("2026-01-01T00:01:00Z"), cron("* * * * *" + " ".repeat(191), "UTC").next(Instant.parse("2026-01-01T00:00:00Z")));
        assertThrows(Refusal.class, () -> cron("* * * * *" + " ".repeat(192), "UTC"));
    }

    @Test
    void countsIntervalsFromTheStart() {
        Instant from = Instant.parse("2026-01-01T00:00:07Z");
        Timing bounded = new Timing(null, 300L, ZoneOffset.UTC, from, from.plusSeconds(900));

        assertEquals(List.of(from, from.plusSeconds(300), from.plusSeconds(600)), bounded.after(Instant.EPOCH).toList());
        assertEquals(List.of(from.plusSeconds(300), from.plusSeconds(600)), bounded.after(from).toList());
        assertNull(bounded.next(from.plusSeconds(600)));
        assertEquals(Instant.parse("2026-01-01T00:05:00Z"), every(300).next(from));
    }

    @Test
    void limitsIntervals() {
        assertEquals(Instant.EPOCH.plusSeconds(1), every(1).next(Instant.EPOCH));
        assertEquals(Instant.EPOCH.plusSeconds(Timing.MAX_INTERVAL), every(Timing.MAX_INTERVAL).next(Instant.EPOCH));
        assertThrows(Refusal.class, () -> every(0));
        assertThrows(Refusal.class, () -> every(Timing.MAX_INTERVAL + 1));
        assertThrows(Refusal.class, () -> new Timing("* * * * *", 1L, ZoneOffset.UTC, null, null));
        assertThrows(Refusal.class, () -> new Timing(null, null, ZoneOffset.UTC, null, null));
    }

    /** The runs that a schedule does at once after a downtime. */
    private static List<String> madeUp(Timing timing, Instant due, Instant now, int missed) {
        List<String> runs = new ArrayList<>();
        for (Instant next = due; next != null && !next.isAfter(now); ) {
            Instant run = timing.current(next, now, missed);
            if (run != null) {
                runs.add(run.toString());
            }
            next = timing.next(run == null ? now : run);
        }
        return runs;
    }

    @Test
    void makesUpTheNewestOfTheRunsThatWereMissed() {
        Timing daily = cron("0 2 * * *", "UTC");
        Instant due = Instant.parse("2026-01-01T02:00:00Z");
        Instant morning = Instant.parse("2026-01-04T08:00:00Z");

        assertEquals(List.of(), madeUp(daily, due, morning, 0));
        assertEquals(List.of("2026-01-04T02:00:00Z"), madeUp(daily, due, morning, 1));
        assertEquals(List.of("2026-01-03T02:00:00Z", "2026-01-04T02:00:00Z"), madeUp(daily, due, morning, 2));
        assertEquals(4, madeUp(daily, due, morning, 1000).size());
    }

    @Test
    void doesNotCountARunAsMissedThatIsAMinuteLate() {
        Timing daily = cron("0 2 * * *", "UTC");
        Instant due = Instant.parse("2026-01-01T02:00:00Z");

        assertEquals(List.of(due.toString()), madeUp(daily, due, due.plusSeconds(60), 0));
        assertEquals(List.of(), madeUp(daily, due, due.plusSeconds(61), 0));
        assertEquals(List.of("2026-01-03T02:00:00Z"), madeUp(daily, due, Instant.parse("2026-01-03T02:00:30Z"), 0));
    }

    @Test
    void findsTheNewestOfMillionsOfRuns() {
        Instant now = Instant.parse("2026-01-01T00:00:00Z");
        Timing often = cron("* * * * * *", "Europe/Berlin");

        assertEquals(now.minusSeconds(999), often.current(Instant.parse("2020-01-01T00:00:00Z"), now, 1000));
        assertEquals(now, often.current(Instant.parse("2020-01-01T00:00:00Z"), now, 0));
    }
}
