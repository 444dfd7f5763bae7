package dev.lockstep.filter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.lockstep.filter.FieldCondition.Operator;
import dev.lockstep.message.MessageHeaders;
import dev.lockstep.platform.configuration.InputLimits;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.json.JsonValue;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads a filter in either of its forms, and checks its conditions. Everything that is wrong is a {@link Refusal} with bad_where. */
@NullMarked
public final class WhereParser {
    static final int MAX_CHARACTERS = 16_384;
    static final int MAX_STEPS = 16;

    private static final Pattern FIELD = Pattern.compile("queue|partition|transactionId|data(\\.[^.]++){0," + MAX_STEPS + "}");
    private static final List<String> PARTS = List.of("field", "op", "value");

    private WhereParser() {
    }

    /** Reads the filter that a caller gives a group. Before it is stored, call {@link Where#requireSound}. */
    public static Where parse(String filter) {
        return checked(filter, Purpose.GROUP);
    }

    /** Reads the filter of a cancellation. A mistake could cancel the wrong jobs, so what a group is warned of is a refusal. */
    public static Where ofCancellation(String filter) {
        return ofSearch(filter, "to remove all messages, purge the queue");
    }

    /** Reads a filter for dead letters, which is the same as that of a cancellation. */
    public static Where ofDeadLetters(String filter) {
        return ofSearch(filter, "leave out what you do not filter by");
    }

    /** The filter in a field of a body, which is a string or the list form itself. */
    public static String text(JsonValue field) {
        return field.is(JsonValue.Kind.STRING) ? field.string() : field.text();
    }

    private static Where ofSearch(String filter, String adviceIfEmpty) {
        Where where = withoutWarnings(filter.isBlank() ? "[]" : filter, Purpose.SEARCH);
        if (where.conditions().isEmpty()) {
            throw new Refusal(ErrorCode.BAD_WHERE, "where needs a condition; " + adviceIfEmpty);
        }
        return where;
    }

    private static Where checked(String filter, Purpose purpose) {
        require(filter.length() <= MAX_CHARACTERS, "a filter has at most " + MAX_CHARACTERS + " characters");
        Where where = read(filter, purpose);
        InputLimits limits = InputLimits.current();
        require(where.conditions().size() <= limits.conditions(), "a filter has at most " + limits.conditions() + " conditions");
        require(where.conditions().stream().allMatch(one -> one.operator() != Operator.IN || one.operand().size() <= limits.inValues()),
            "in needs a list of at most " + limits.inValues() + " values");
        require(StandardCharsets.UTF_8.newEncoder().canEncode(where.stored()), "it holds half of a surrogate pair");
        return where;
    }

    /** The {@link Where#stored stored form} of a filter that Java code declares; null if it is blank. A warning is a refusal here. */
    public static @Nullable String declaredOrNull(String option) {
        return option.isBlank() ? null : withoutWarnings(option, Purpose.GROUP).stored();
    }

    private static Where withoutWarnings(String filter, Purpose purpose) {
        List<String> warnings = Warnings.of(() -> checked(filter, purpose));
        if (!warnings.isEmpty()) {
            throw new Refusal(ErrorCode.BAD_WHERE, String.join(". ", warnings));
        }
        return read(filter, purpose).requireSound();
    }

    /** Reads the stored form, which may be longer than what the caller wrote, and beyond the limits of this node. */
    public static Where ofStored(String filter) {
        return read(filter, Purpose.GROUP);
    }

    /** Whether a stored filter is the one of this {@link Where#stored} text. Another version of Java may have spelt its numbers. */
    public static boolean isSame(String stored, String text) {
        return stored.equals(text) || ofStored(stored).stored().equals(text);
    }

    private static Where read(String filter, Purpose purpose) {
        JsonNode json = FilterValues.at(filter, List.of());
        JsonNode list = json.isArray() ? json : WhereText.toList(filter);
        require(FilterValues.isWritable(list), "a number is too large, or it has more than " + FilterValues.MAX_DEPTH + " levels");
        return new Where(FilterValues.elements(list).map(element -> condition(element, purpose)).toList());
    }

    private static FieldCondition condition(JsonNode element, Purpose purpose) {
        List<JsonNode> parts = PARTS.stream().map(name -> element.isArray() ? element.path(PARTS.indexOf(name)) : element.path(name))
            .toList();
        require(parts.get(0).isTextual() && parts.get(1).isTextual() && element.size() == (parts.get(2).isMissingNode() ? 2 : 3),
            "a condition is [field, op, value], or an object with these three keys");
        String field = parts.get(0).textValue();
        if (purpose == Purpose.SEARCH) {
            JmsProperties.whyNone(field.replaceFirst("^(properties|headers)\\.", "")).ifPresent(why -> {
                throw WhereText.refusal(why);
            });
        }
        require(isField(field, purpose), "there is no field '" + Warnings.shown(field) + "'; use queue, partition, transactionId, "
            + "headers.<name in lower case>, " + (purpose == Purpose.SEARCH ? "properties.<name>, " : "")
            + "or data with a path of at most " + MAX_STEPS + " steps" + adviceOnProperty(field, purpose));
        Operator operator = Operator.of(parts.get(1).textValue())
            .orElseThrow(() -> WhereText.refusal("there is no operator '" + Warnings.shown(parts.get(1).textValue()) + "'"));
        JsonNode none = JsonNodeFactory.instance.nullNode();
        JsonNode operand = parts.get(2).isMissingNode() ? none : parts.get(2);
        switch (operator) {
            case EQUAL, UNEQUAL -> { }
            case LESS, AT_MOST, GREATER, AT_LEAST ->
                require(operand.isNumber() || operand.isTextual(), operator.text() + " needs a number or a string");
            case IN -> require(operand.isArray(), "in needs a list of values");
            case EXISTS -> {
                if (!operand.isNull() && !operand.booleanValue()) {
                    Warnings.add("where: the value of exists is ignored, so the condition holds if " + Warnings.shown(field) + " is there");
                }
            }
            case PREFIX, NO_PREFIX -> require(operand.isTextual(), operator.text() + " needs a string");
        }
        return new FieldCondition(field, operator, operator == Operator.EXISTS ? none : operand, purpose);
    }

    private static boolean isField(String field, Purpose purpose) {
        if (field.startsWith(FieldCondition.PROPERTIES)) {
            return purpose == Purpose.SEARCH && !field.equals(FieldCondition.PROPERTIES);
        }
        return field.startsWith(FieldCondition.HEADERS) ? MessageHeaders.isName(field.substring(FieldCondition.HEADERS.length()))
            : FIELD.matcher(field).matches();
    }

    private static String adviceOnProperty(String field, Purpose purpose) {
        if (purpose == Purpose.GROUP) {
            return field.startsWith(FieldCondition.PROPERTIES) ? ". A group reads no JMS properties; a consumer needs a selector" : "";
        }
        return field.startsWith(FieldCondition.HEADERS)
            ? ". For a JMS property, use " + FieldCondition.PROPERTIES + Warnings.shown(field.substring(FieldCondition.HEADERS.length()))
            : "";
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw WhereText.refusal(otherwise);
        }
    }
}
