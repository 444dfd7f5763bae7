package dev.lockstep.schedule;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.schedule.CronField.Value;
import java.time.Month;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The values that a cron expression names.
 *
 * @param doubt why its author probably meant something else, or null. Such an expression still runs if it is stored
 */
@NullMarked
record CronExpression(Map<CronField, List<Value>> fields, @Nullable String doubt) {
    private static final int MAX_LENGTH = 200;
    private static final Map<String, String> NICKNAMES = Map.of("@yearly", "0 0 1 1 *", "@annually", "0 0 1 1 *", "@monthly", "0 0 1 * *",
        "@weekly", "0 0 * * 0", "@daily", "0 0 * * *", "@midnight", "0 0 * * *", "@hourly", "0 * * * *");
    private static final Pattern STEPS = Pattern.compile("(\\d{1,2})-(\\d{1,2})/([1-9]\\d?)");

    /**
     * Reads five fields, six with the second first, or a nickname.
     *
     * @throws Refusal bad_request if the expression is invalid
     */
    static CronExpression parse(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "cron has at most " + MAX_LENGTH + " characters");
        }
        String expression = NICKNAMES.getOrDefault(text.strip().toLowerCase(Locale.ROOT), text.strip());
        String doubt = doubt(expression);
        try {
            return new CronExpression(read(expression), doubt);
        } catch (Refusal refusal) {
            String why = doubt == null ? String.valueOf(refusal.getMessage()) : doubt;
            try {
                return new CronExpression(read(withStepsAsLists(expression)), why);
            } catch (Refusal neither) {
                throw new Refusal(ErrorCode.BAD_REQUEST, why);
            }
        }
    }

    /** Stored expressions may have steps inside a larger item, as in {@code 1-5/2#2}, which is {@code 1,3,5#2}. */
    private static String withStepsAsLists(String expression) {
        return STEPS.matcher(expression).replaceAll(range -> IntStream.iterate(Integer.parseInt(range.group(1)),
                number -> number <= Integer.parseInt(range.group(2)), number -> number + Integer.parseInt(range.group(3)))
            .mapToObj(Integer::toString).reduce((list, number) -> list + "," + number).orElse(range.group()));
    }

    private static Map<CronField, List<Value>> read(String expression) {
        List<String> texts = new ArrayList<>(List.of(expression.split("\\s+", -1)));
        if (texts.size() == 5) {
            texts.add(0, "0");
        }
        if (texts.size() != 6) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "cron needs five fields (minute, hour, day of the month, month, day of the week), or "
                + "six with seconds in front, or one of @hourly, @daily, @weekly, @monthly and @yearly; it is '" + expression + "'");
        }
        Iterator<String> next = texts.iterator();
        return Stream.of(CronField.values()).collect(Collectors.toMap(field -> field, field -> field.parse(next.next())));
    }

    private static @Nullable String doubt(String expression) {
        String[] texts = expression.split("\\s+", -1);
        if (texts.length > 5 && expression.matches("(?s).*(,\\s|\\s,).*")) {
            return "cron has a space beside a comma in '" + expression + "', and a space begins the next field; leave it out";
        }
        if (texts.length == 6 && (texts[2].equals("?") || texts[4].equals("?"))) {
            return "cron seems to end with a year in '" + expression + "', but of six fields the first is the second; leave out the year, "
                + "and write days of the week as names";
        }
        return null;
    }

    List<Value> values(CronField field) {
        return Objects.requireNonNull(fields.get(field));
    }

    /** Whether a field has all its values, however that is written. */
    boolean isEvery(CronField field) {
        return values(field).stream().filter(value -> value.number() >= 0 && value.week() == 0).count() == field.size();
    }

    /**
     * Expressions for the platform's trigger that together have these runs. They are nothing but lists, because it misreads some ranges and
     * steps. A day such as {@code 30L} has one of its own, because the trigger leaves out all days of a month that lacks it.
     */
    List<String> asLists() {
        return values(CronField.DAY).stream().collect(Collectors.groupingBy(day -> Math.min(day.number(), -Month.FEBRUARY.minLength())))
            .values().stream().map(this::asLists).toList();
    }

    private String asLists(List<Value> days) {
        return Stream.of(CronField.values()).map(field -> (field == CronField.DAY ? days : values(field)).stream()
            .map(value -> text(field, value)).collect(Collectors.joining(","))).collect(Collectors.joining(" "));
    }

    private static String text(CronField field, Value value) {
        String name = field.name(Math.abs(value.number())).toUpperCase(Locale.ROOT);
        if (value.week() > 0) {
            return name + "#" + (value.week() == CronField.LAST_WEEK ? "L" : Integer.toString(value.week()));
        }
        return value.number() < 0 ? name + "L" : name;
    }
}
