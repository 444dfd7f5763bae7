package dev.lockstep.step;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.PropertyBindingException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Says why JSON cannot be read, and where, without its values. Jackson's messages quote them, and the text becomes the error of a dead
 * letter, which callers see who may not see payloads.
 */
@NullMarked
final class ReadFailures {
    private ReadFailures() {
    }

    /** A failure whose message quotes no value. */
    static final class Explained extends JsonMappingException {
        private static final long serialVersionUID = 1;

        Explained(JsonParser parser, String message) {
            super(parser, message);
        }
    }

    static String describe(JsonProcessingException failure) {
        String path = failure instanceof JsonMappingException mapping
            ? mapping.getPath().stream().map(ReadFailures::step).collect(Collectors.joining()).replaceFirst("^\\.", "") : "";
        return reason(failure) + (path.isEmpty() ? "" : ", at " + path) + remedy(failure);
    }

    /** Covers the failures that a change of the class causes. Jackson tells two of them apart only by their messages. */
    private static String remedy(JsonProcessingException failure) {
        if (failure instanceof UnrecognizedPropertyException) {
            return ". Add the field, or disable FAIL_ON_UNKNOWN_PROPERTIES";
        }
        if (failure instanceof InvalidFormatException format && format.getTargetType() != null && format.getTargetType().isEnum()) {
            return ". The enum has no such constant. Deploy a consumer that has it, and replay the message";
        }
        String message = String.valueOf(failure.getOriginalMessage());
        if (message.startsWith("Cannot map `null` into type")) {
            return ". The field is missing or null. Use a wrapper type, or disable FAIL_ON_NULL_FOR_PRIMITIVES";
        }
        return message.startsWith("Missing required creator property") ? ". The field is missing. Make it optional" : "";
    }

    private static String reason(JsonProcessingException failure) {
        if (failure instanceof Explained) {
            return failure.getOriginalMessage();
        }
        if (failure instanceof InvalidDefinitionException) {
            // it is about the class, but may end with the value that was met
            return failure.getOriginalMessage().replaceFirst("(?s) value \\(.*", "");
        }
        if (failure instanceof PropertyBindingException) {
            return "the type has no such field";
        }
        if (failure instanceof ValueInstantiationException refused && refused.getCause() != null) {
            return "a constructor or factory throws " + refused.getCause().getClass().getName();
        }
        return failure instanceof MismatchedInputException mismatch && mismatch.getTargetType() != null
            ? "the value is missing or no " + mismatch.getTargetType().getTypeName() : "the value does not fit";
    }

    /** The keys of a map are data. */
    private static String step(JsonMappingException.Reference step) {
        return step.getFieldName() == null ? "[" + step.getIndex() + "]" : step.getFrom() instanceof Map ? ".*" : "." + step.getFieldName();
    }
}
