package dev.lockstep.schedule;

import dev.lockstep.schedule.CronField.Value;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Says in English when a cron expression runs. It goes by the values that decide the runs, not by how they were written. */
@NullMarked
final class CronWords {
    private static final int MAX_LISTED_TIMES = 6;
    private static final List<String> WEEKS = List.of("first", "second", "third", "fourth", "fifth", "last");

    private final CronExpression cron;

    private CronWords(CronExpression cron) {
        this.cron = cron;
    }

    static String of(CronExpression cron) {
        CronWords words = new CronWords(cron);
        return words.times() + ", " + words.days() + (cron.isEvery(CronField.MONTH) ? "" : ", in " + words.listed(CronField.MONTH));
    }

    private String times() {
        List<Integer> seconds = numbers(CronField.SECOND);
        List<Integer> minutes = numbers(CronField.MINUTE);
        List<Integer> hours = numbers(CronField.HOUR);
        if (seconds.size() * minutes.size() * hours.size() <= MAX_LISTED_TIMES) {
            return "at " + joined(hours.stream().flatMap(hour -> minutes.stream().flatMap(minute -> seconds.stream()
                .map(second -> LocalTime.of(hour, minute, second).toString()))).toList(), "and");
        }
        String words = seconds.equals(List.of(0)) ? rhythm(CronField.MINUTE) : within(rhythm(CronField.SECOND), CronField.MINUTE);
        return within(words, CronField.HOUR);
    }

    private String rhythm(CronField field) {
        List<Integer> numbers = numbers(field);
        int step = field.size() / numbers.size();
        if (numbers.size() > 1 && step * numbers.size() == field.size() && numbers.stream().allMatch(number -> number % step == 0)) {
            return step == 1 ? "every " + field.label() : "every " + step + " " + field.label() + "s";
        }
        return "at " + field.label() + " " + listed(field);
    }

    private String within(String words, CronField field) {
        if (cron.isEvery(field)) {
            return words.contains("every") && !words.contains(" of minute") ? words : words + " of every " + field.label();
        }
        return words + " of " + field.label() + " " + listed(field);
    }

    private String days() {
        if (cron.isEvery(CronField.DAY)) {
            return cron.isEvery(CronField.WEEKDAY) ? "every day" : "on " + joined(weekdays(), "and");
        }
        List<String> days = new ArrayList<>();
        if (!numbers(CronField.DAY).isEmpty()) {
            days.add("day " + listed(CronField.DAY));
        }
        cron.values(CronField.DAY).stream().filter(day -> day.number() < 0)
            .forEach(day -> days.add(day.number() == -1 ? "the last day" : "day " + -day.number() + " from the end"));
        return "on " + joined(days, "and") + " of the month"
            + (cron.isEvery(CronField.WEEKDAY) ? "" : " if it is " + joined(weekdays(), "or"));
    }

    private List<String> weekdays() {
        return Stream.concat(ranges(CronField.WEEKDAY).stream(), cron.values(CronField.WEEKDAY).stream().filter(day -> day.week() > 0)
            .map(day -> "the " + WEEKS.get(day.week() - 1) + " " + CronField.WEEKDAY.name(day.number()) + " of the month")).toList();
    }

    private List<Integer> numbers(CronField field) {
        return cron.values(field).stream().filter(value -> value.number() >= 0 && value.week() == 0).map(Value::number).toList();
    }

    private String listed(CronField field) {
        return joined(ranges(field), "and");
    }

    /** Three or more values in a row make a range. */
    private List<String> ranges(CronField field) {
        List<Integer> numbers = numbers(field);
        List<String> ranges = new ArrayList<>();
        int start = 0;
        while (start < numbers.size()) {
            int end = start;
            while (numbers.contains(numbers.get(end) + 1)) {
                end++;
            }
            boolean isRange = end - start >= 2;
            ranges.add(field.name(numbers.get(start)) + (isRange ? " to " + field.name(numbers.get(end)) : ""));
            start = (isRange ? end : start) + 1;
        }
        return ranges;
    }

    private static String joined(List<String> parts, String conjunction) {
        int last = parts.size() - 1;
        return last == 0 ? parts.getFirst() : String.join(", ", parts.subList(0, last)) + " " + conjunction + " " + parts.get(last);
    }
}
