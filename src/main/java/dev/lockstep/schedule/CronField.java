package dev.lockstep.schedule;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import java.time.DayOfWeek;
import java.time.Month;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A field of a cron expression: a list of values, ranges and steps. */
@NullMarked
enum CronField {
    SECOND("second", 0, 59),
    MINUTE("minute", 0, 59),
    HOUR("hour", 0, 23),
    DAY("day of the month", 1, 31),
    MONTH("month", 1, 12),
    /** 0 and 7 are Sunday. */
    WEEKDAY("day of the week", 0, 7);

    /** The week of {@code FRI#L}. */
    static final int LAST_WEEK = 6;
    private static final int WEEK = 7;
    private static final Pattern RANGE = Pattern.compile("(-?[^-/]+)(?:-([^/]+))?(?:/(.+))?");

    private final String label;
    private final int min;
    private final int max;

    /**
     * A value of a field.
     *
     * @param number negative for a day that is counted from the end of its month; Sunday is 7
     * @param week of the month, for a day of the week; 0 for each
     */
    record Value(int number, int week) {
    }

    CronField(String label, int min, int max) {
        this.label = label;
        this.min = min;
        this.max = max;
    }

    String label() {
        return label;
    }

    /** How many values a star stands for. */
    int size() {
        return this == WEEKDAY ? WEEK : max - min + 1;
    }

    /**
     * The values of the field, in order.
     *
     * @throws Refusal bad_request with the part that is wrong
     */
    List<Value> parse(String field) {
        return Stream.of(field.replaceFirst("(?<=[^,]),+$", "").split(",", -1)).flatMap(item -> {
            try {
                return values(item.toUpperCase(Locale.ROOT)).stream();
            } catch (IllegalArgumentException e) {
                String names = this == MONTH ? " or JAN to DEC" : this == WEEKDAY ? " or MON to SUN" : "";
                throw new Refusal(ErrorCode.BAD_REQUEST, "cron has '%s' as %s; use %d to %d%s, in lists (1,3), ranges (1-5) or steps (*/2)"
                    .formatted(item.isEmpty() ? field : item, label, min, max, names));
            }
        }).distinct().sorted(Comparator.comparingInt(Value::week).thenComparingInt(Value::number)).toList();
    }

    private List<Value> values(String item) {
        if (this == DAY && item.matches("[^-/]*L")) {
            return List.of(new Value(item.length() == 1 ? -1 : -within(number(item.substring(0, item.length() - 1)), min, max), 0));
        }
        int hash = item.indexOf('#');
        if (this == WEEKDAY && hash > 0) {
            int week = item.startsWith("L", hash + 1) ? LAST_WEEK : within(Integer.parseInt(item.substring(hash + 1)), 1, LAST_WEEK);
            return List.of(value(number(item.substring(0, hash)), week));
        }
        return range(item).mapToObj(number -> value(number, 0)).toList();
    }

    /** A range whose end is before its start goes round, as {@code 22-2} does. */
    private IntStream range(String item) {
        Matcher range = RANGE.matcher(item);
        if (!range.matches()) {
            throw new IllegalArgumentException(item);
        }
        String last = range.group(2);
        boolean isAll = last == null && range.group(1).matches("[*?]");
        int start = isAll ? min : within(number(range.group(1)), min, max);
        int step = range.group(3) == null ? 1 : within(number(range.group(3)), 1, Integer.MAX_VALUE);
        boolean isOpen = last == null ? isAll || range.group(3) != null : last.equals("L");
        int end = isOpen ? max : last == null ? start : within(number(last), min, 99);
        IntStream numbers = IntStream.rangeClosed(start, end < start ? end + size() : end).filter(number -> (number - start) % step == 0);
        return end < start ? numbers.map(number -> number > max ? number - size() : number) : numbers;
    }

    private Value value(int number, int week) {
        return new Value(this == WEEKDAY && number == 0 ? WEEK : within(number, min, max), week);
    }

    private int number(String text) {
        if (this == MONTH || this == WEEKDAY) {
            for (int number = 1; number <= max; number++) {
                if (name(number).equalsIgnoreCase(text) || name(number).substring(0, 3).equalsIgnoreCase(text)) {
                    return this == WEEKDAY ? number % WEEK : number;
                }
            }
        }
        return Integer.parseInt(text);
    }

    /** The English name of a month or a day of the week; other numbers as they are. */
    String name(int number) {
        String name = this == MONTH ? Month.of(number).name() : this == WEEKDAY ? DayOfWeek.of(number).name() : Integer.toString(number);
        return name.charAt(0) + name.substring(1).toLowerCase(Locale.ROOT);
    }

    private static int within(int number, int least, int most) {
        if (number < least || number > most) {
            throw new IllegalArgumentException(Integer.toString(number));
        }
        return number;
    }
}
