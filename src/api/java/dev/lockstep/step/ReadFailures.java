package dev.lockstep.step;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.PropertyBindingException;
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
        return reason(failure) + (path.isEmpty() ? "" : ", at " + path);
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
