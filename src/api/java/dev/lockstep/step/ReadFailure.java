package dev.lockstep.step;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Says why Jackson 2 or 3 cannot read JSON, and where, without its values. Jackson's messages quote them, and the text becomes the error of
 * a dead letter, which callers see who may not see payloads. Lockstep's libraries use this class; applications need not.
 */
@NullMarked
public final class ReadFailure {
    private final Throwable failure;
    private final String message;
    private final @Nullable Class<?> target;
    private final String json;
    private final List<Place> path = new ArrayList<>();

    /** A failure whose message quotes no value. */
    static final class Explained extends JsonMappingException {
        private static final long serialVersionUID = 1;

        Explained(JsonParser parser, String message) {
            super(parser, message);
        }
    }

    /** One step of the path. An element of a list has no {@code name}. */
    private record Place(Class<?> owner, @Nullable String name, int index) {
    }

    /**
     * Begins with an empty path.
     *
     * @param message Jackson's, without the location
     * @param target the type that Jackson wanted to read or construct, if it says so
     */
    public ReadFailure(Throwable failure, @Nullable String message, @Nullable Class<?> target, String json) {
        this.failure = failure;
        this.message = String.valueOf(message);
        this.target = target;
        this.json = json;
    }

    /** For a failure of Jackson 2. */
    public static ReadFailure of(JsonProcessingException thrown, String json) {
        Class<?> target = thrown instanceof MismatchedInputException mismatch ? mismatch.getTargetType()
            : thrown instanceof ValueInstantiationException refused && refused.getType() != null ? refused.getType().getRawClass() : null;
        ReadFailure failure = new ReadFailure(thrown, thrown.getOriginalMessage(), target, json);
        if (thrown instanceof JsonMappingException mapping) {
            mapping.getPath().forEach(step -> failure.addToPath(step.getFrom(), step.getFieldName(), step.getIndex()));
        }
        return failure;
    }

    /** Adds a property or an element. Its {@code owner} is an object or its class. */
    public void addToPath(@Nullable Object owner, @Nullable String name, int index) {
        path.add(new Place(owner instanceof Class<?> type ? type : owner == null ? Object.class : owner.getClass(), name, index));
    }

    String describe() {
        String at = path.stream().map(step -> step.name() == null ? "[" + step.index() + "]" : isData(step) ? ".*" : "." + step.name())
            .collect(Collectors.joining()).replaceFirst("^\\.", "");
        return reason() + (at.isEmpty() ? "" : ", at " + at) + advice("the field", "the enum", feature -> "disable " + feature)
            .map(text -> ". " + Character.toUpperCase(text.charAt(0)) + text.substring(1)).orElse("");
    }

    /** The description for an application that sets Jackson's features in properties with this prefix. */
    public String describeWithProperties(String prefix) {
        String at = path.stream().map(step -> step.owner().getTypeName() + "["
            + (step.name() == null ? step.index() : isData(step) ? "*" : '"' + step.name() + '"') + "]").collect(Collectors.joining("->"));
        Place last = path.isEmpty() ? null : path.getLast();
        String field = last == null || last.name() == null || isData(last) ? "the value" : "the field " + last.name();
        Optional<String> advice = advice(field, "the enum " + (target == null ? "" : target.getSimpleName()),
            feature -> "set " + prefix + feature.toLowerCase(Locale.ROOT).replace('_', '-') + "=false");
        String start = failure.getClass().getSimpleName() + (at.isEmpty() ? "" : " at " + at) + ": ";
        if (is("UnrecognizedPropertyException") || is("ValueInstantiationException")) {
            return start + (is("ValueInstantiationException") ? reason() : field + " is unknown") + ". " + advice.orElseThrow();
        }
        return start + advice.orElseGet(() -> target == null ? reason() : field + " does not fit the type " + target.getTypeName());
    }

    /** Covers the failures that a change of the class causes. Jackson tells some of them apart only by their messages. */
    private Optional<String> advice(String field, String enumeration, UnaryOperator<String> disable) {
        String deploy = ". Deploy a consumer that has it, and replay the message";
        if (is("UnrecognizedPropertyException")) {
            return Optional.of("Add the field, or " + disable.apply("FAIL_ON_UNKNOWN_PROPERTIES"));
        }
        if (is("ValueInstantiationException")) {
            List<String> missing = missingComponents();
            return Optional.of((missing.isEmpty() ? "" : "The payload lacks " + String.join(", ", missing) + ". ")
                + "If the payload is valid, let the constructor accept it");
        }
        if (is("InvalidFormatException") && target != null && target.isEnum()) {
            return Optional.of(enumeration + " has no such constant" + deploy);
        }
        if (is("InvalidTypeIdException") && message.matches("(?si).*not (a )?subtype.*")) {
            return Optional.of("the value is of another subtype. Read their common supertype, or use a group with a filter");
        }
        if (is("InvalidTypeIdException")) {
            return Optional.of(message.startsWith("Could not resolve type id") ? "the type has no such subtype" + deploy
                : "the value names no subtype. Set a defaultImpl in @JsonTypeInfo");
        }
        if (is("InputCoercionException") || is(failure.getCause(), "InputCoercionException")) {
            return Optional.of("the number is out of range. Use a wider type, and replay the message");
        }
        if (message.startsWith("Cannot map `null` into type")) {
            return Optional.of(field + " is missing or null. Use a wrapper type, or " + disable.apply("FAIL_ON_NULL_FOR_PRIMITIVES"));
        }
        if (message.startsWith("Missing creator property")) {
            return Optional.of(field + " is missing. Send it, or " + disable.apply("FAIL_ON_MISSING_CREATOR_PROPERTIES"));
        }
        boolean isRequired = message.startsWith("Missing required creator property");
        return isRequired ? Optional.of(field + " is missing. Make it optional") : Optional.empty();
    }

    private String reason() {
        if (failure instanceof Explained || is("LostFieldException")) {
            return message;
        }
        if (is("InvalidDefinitionException")) {
            // it is about the class, but may end with the value that was met
            return message.replaceFirst("(?s) value \\(.*", "");
        }
        if (is("PropertyBindingException")) {
            return "the type has no such field";
        }
        if (is("ValueInstantiationException")) {
            Throwable thrown = failure.getCause();
            return thrown == null ? "the value does not fit" : "a constructor or factory throws " + thrown.getClass().getName();
        }
        return target == null ? "the value does not fit" : "the value is missing or no " + target.getTypeName();
    }

    /** The components of the target record that have no value. Its constructor's message may name them too, but may also quote values. */
    private List<String> missingComponents() {
        if (target == null || !target.isRecord()) {
            return List.of();
        }
        JsonNode value;
        try {
            value = Mappers.TREES.readTree(json);
        } catch (JsonProcessingException | NumberFormatException unreadable) {
            return List.of();
        }
        for (Place step : path) {
            value = step.name() == null ? value.path(step.index()) : value.path(step.name());
        }
        List<String> sent = value.properties().stream().filter(field -> !field.getValue().isNull()).map(Map.Entry::getKey).toList();
        List<String> missing = Stream.of(target.getRecordComponents()).map(RecordComponent::getAccessor)
            .filter(component -> sent.stream().noneMatch(name -> Members.isNamed(component, name))).map(Method::getName).toList();
        // an object with only other fields may be a wrapper that names the subtype
        boolean isTheRecord = value.isObject() && (sent.isEmpty() || missing.size() < target.getRecordComponents().length);
        return isTheRecord ? missing : List.of();
    }

    /** A name that its class does not declare is a key, of a map or a {@code JsonAnySetter}, unless Jackson rejects it as a field. */
    private boolean isData(Place step) {
        boolean isRejected = is("PropertyBindingException") && step.equals(path.getLast());
        return !isRejected && Members.of(step.owner()).noneMatch(member -> Members.isNamed(member, String.valueOf(step.name())));
    }

    private boolean is(String exception) {
        return is(failure, exception);
    }

    /** Both versions of Jackson use the same simple names for their exceptions. */
    private static boolean is(@Nullable Throwable thrown, String exception) {
        return thrown != null && JsonTree.withSupertypes(thrown.getClass()).anyMatch(type -> type.getSimpleName().equals(exception));
    }
}
