package dev.lockstep.filter;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.step.Json;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.NullMarked;

/** JSON values as filters compare them: numbers are {@link WrittenNumber}s. Of a payload, only the value asked for becomes a tree. */
@NullMarked
final class FilterValues {
    static final int MAX_DEPTH = 32;
    /** More than any filter has. */
    private static final int MAX_VALUES = 16_384;
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    /** Stands for what lies beyond these limits. It equals no operand. */
    private static final JsonNode TOO_LARGE = NODES.pojoNode("too large");
    private static final Pattern INDEX = Pattern.compile("[0-9]{1,9}");
    private static final JsonFactory PARSERS = JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
        .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(Json.MAX_DEPTH).maxStringLength(Integer.MAX_VALUE)
            .maxNumberLength(Integer.MAX_VALUE).maxNameLength(Integer.MAX_VALUE).build()).build();

    private final JsonParser parser;
    private int values;

    private FilterValues(JsonParser parser) {
        this.parser = parser;
    }

    /** The value at the end of a path; missing if there is none, or if the text is not one JSON value. */
    static JsonNode at(String json, List<String> path) {
        try (JsonParser parser = PARSERS.createParser(json)) {
            JsonNode found = parser.nextToken() == null ? NODES.missingNode() : new FilterValues(parser).find(path);
            return parser.nextToken() == null ? found : NODES.missingNode();
        } catch (IOException notJson) {
            return NODES.missingNode();
        }
    }

    /** Reads to the end of the current value: of two fields with one name the last counts, as it does for consumers. */
    private JsonNode find(List<String> path) throws IOException {
        if (path.isEmpty()) {
            values = 0;
            return read(0);
        }
        JsonNode found = NODES.missingNode();
        if (parser.currentToken().isStructStart()) {
            String step = path.getFirst();
            int wanted = INDEX.matcher(step).matches() ? Integer.parseInt(step) : -1;
            boolean isArray = parser.hasToken(JsonToken.START_ARRAY);
            for (int index = 0; !parser.nextValue().isStructEnd(); index++) {
                if (isArray ? index == wanted : step.equals(parser.currentName())) {
                    found = find(path.subList(1, path.size()));
                } else {
                    parser.skipChildren();
                }
            }
        }
        return found;
    }

    private JsonNode read(int depth) throws IOException {
        values++;
        return switch (parser.currentToken()) {
            case START_ARRAY -> fill(NODES.arrayNode(), depth + 1);
            case START_OBJECT -> fill(NODES.objectNode(), depth + 1);
            case VALUE_STRING -> NODES.textNode(parser.getText());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new WrittenNumber(parser.getText());
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
            default -> NODES.nullNode();
        };
    }

    private JsonNode fill(JsonNode container, int depth) throws IOException {
        while (!parser.nextValue().isStructEnd()) {
            if (depth > MAX_DEPTH || values > MAX_VALUES) {
                parser.skipChildren();
            } else if (container instanceof ObjectNode object) {
                object.set(parser.currentName(), read(depth));
            } else {
                ((ArrayNode) container).add(read(depth));
            }
        }
        return depth > MAX_DEPTH || values > MAX_VALUES ? TOO_LARGE : container;
    }

    /** Whether {@link #json} can write it. */
    static boolean isWritable(JsonNode value) {
        return !value.isPojo() && Double.isFinite(value.doubleValue()) && elements(value).allMatch(FilterValues::isWritable);
    }

    static Stream<JsonNode> elements(JsonNode container) {
        return StreamSupport.stream(container.spliterator(), false);
    }

    /** The numbers in a value that {@link #json} writes as other numbers. */
    static Stream<JsonNode> rounded(JsonNode value) {
        return value instanceof WrittenNumber number && number.compareExactly(new WrittenNumber(json(number))) != 0 ? Stream.of(value)
            : elements(value).flatMap(FilterValues::rounded);
    }

    /** The same text for values that are equal with their numbers as doubles. */
    static String json(JsonNode value) {
        if (value.isNumber()) {
            double nearest = value.doubleValue();
            boolean isLong = nearest == Math.rint(nearest) && Math.abs(nearest) < 0x1p63;
            // a 64-bit id keeps its digits, of which Double.toString would drop the last
            BigDecimal number = (isLong ? BigDecimal.valueOf((long) nearest) : BigDecimal.valueOf(nearest)).stripTrailingZeros();
            return Math.abs(number.scale()) <= 20 ? number.toPlainString() : number.toString();
        }
        if (value.isObject()) {
            return value.properties().stream().map(field -> NODES.textNode(field.getKey()) + ":" + json(field.getValue())).sorted()
                .collect(Collectors.joining(",", "{", "}"));
        }
        return value.isArray() ? elements(value).map(FilterValues::json).collect(Collectors.joining(",", "[", "]")) : value.toString();
    }
}
