package dev.lockstep.filter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.lockstep.platform.input.Warnings;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Compares a field of a message with a value of {@link FilterValues}. */
@NullMarked
record FieldCondition(String field, Operator operator, JsonNode operand, Purpose purpose) {
    static final String HEADERS = "headers.";
    static final String PROPERTIES = "properties.";

    /** The first spelling is the one that responses show. */
    enum Operator {
        EQUAL("=", "=="), UNEQUAL("!=", "<>"), LESS("<"), AT_MOST("<="), GREATER(">"), AT_LEAST(">="), IN("in"), EXISTS("exists"),
        PREFIX("prefix"), NO_PREFIX("!prefix");

        private final List<String> spellings;

        Operator(String... spellings) {
            this.spellings = List.of(spellings);
        }

        static Optional<Operator> of(String text) {
            return Stream.of(values()).filter(operator -> operator.spellings.contains(text.strip().toLowerCase(Locale.ROOT)))
                .findFirst();
        }

        String text() {
            return spellings.getFirst();
        }
    }

    boolean readsPayload() {
        return field.equals("data") || field.startsWith("data.");
    }

    /** Why the condition cannot mean what it seems to say; empty if it can. */
    Optional<String> fault() {
        if (mixesTypes()) {
            boolean mayBeProperty = purpose == Purpose.SEARCH && field.startsWith(HEADERS);
            return Optional.of("where: " + field + " is always a string, and no value of another type equals it or compares with it;"
                + " put the value in quotes"
                + (mayBeProperty ? ". For a JMS property, use " + PROPERTIES + field.substring(HEADERS.length()) : ""));
        }
        return FilterValues.rounded(operand).filter(_ -> purpose == Purpose.GROUP).findFirst()
            .map(number -> "where: a group compares numbers as doubles, so it would store " + Warnings.shown(number.asText()) + " as "
                + FilterValues.json(number) + " and could not tell it from its neighbours; send such a value as a string");
    }

    /** Whether a field that is always a string is compared with something else. */
    private boolean mixesTypes() {
        return !readsPayload() && !field.startsWith(PROPERTIES) && operator != Operator.EXISTS
            && !(operator == Operator.IN ? FilterValues.elements(operand) : Stream.of(operand)).allMatch(JsonNode::isTextual);
    }

    boolean holds(MessageFilter.Subject message) {
        if (readsPayload()) {
            String payload = message.payload();
            List<String> steps = List.of(field.split("\\."));
            // to pass over a payload that cannot be decrypted might lose a match for good
            return payload == null || holdsFor(FilterValues.at(payload, steps.subList(1, steps.size())));
        }
        if (field.startsWith(PROPERTIES)) {
            return holdsFor(JmsProperties.read(message, field.substring(PROPERTIES.length())));
        }
        String text = switch (field) {
            case "queue" -> message.queue();
            case "partition" -> message.partition();
            case "transactionId" -> message.transactionId();
            default -> message.headers().get(field.substring(HEADERS.length()));
        };
        return text != null && holdsFor(TextNode.valueOf(text));
    }

    private boolean holdsFor(JsonNode value) {
        boolean isAlike = value.getNodeType() == operand.getNodeType();
        return !value.isMissingNode() && switch (operator) {
            case EQUAL -> areEqual(value, operand);
            case UNEQUAL -> !areEqual(value, operand);
            case LESS -> isAlike && compare(value, operand) < 0;
            case AT_MOST -> isAlike && compare(value, operand) <= 0;
            case GREATER -> isAlike && compare(value, operand) > 0;
            case AT_LEAST -> isAlike && compare(value, operand) >= 0;
            case IN -> FilterValues.elements(operand).anyMatch(one -> areEqual(value, one));
            case EXISTS -> true;
            case PREFIX -> isAlike && value.textValue().startsWith(operand.textValue());
            case NO_PREFIX -> isAlike && !value.textValue().startsWith(operand.textValue());
        };
    }

    private boolean areEqual(JsonNode value, JsonNode wanted) {
        return wanted.equals((one, other) -> one.equals(other) && (!one.isNumber() || compare(one, other) == 0) ? 0 : 1, value);
    }

    private int compare(JsonNode value, JsonNode wanted) {
        if (value instanceof WrittenNumber number && wanted instanceof WrittenNumber other) {
            return purpose == Purpose.GROUP ? Double.compare(number.doubleValue(), other.doubleValue()) : number.compareExactly(other);
        }
        return Arrays.compareUnsigned(value.textValue().getBytes(StandardCharsets.UTF_8),
            wanted.textValue().getBytes(StandardCharsets.UTF_8));
    }

    String json() {
        return "[" + TextNode.valueOf(field) + ",\"" + operator.text() + "\"," + FilterValues.json(operand) + "]";
    }

    String text() {
        return field + " " + operator.text() + (operator == Operator.EXISTS ? "" : " " + literal(operand));
    }

    private static String literal(JsonNode value) {
        if (value.isArray()) {
            return FilterValues.elements(value).map(FieldCondition::literal).collect(Collectors.joining(", ", "(", ")"));
        }
        return value.isTextual() ? "'" + value.textValue().replace("\\", "\\\\").replace("'", "''") + "'" : FilterValues.json(value);
    }
}
