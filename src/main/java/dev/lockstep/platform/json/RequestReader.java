package dev.lockstep.platform.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LimitRefusal;
import dev.lockstep.platform.error.Refusal;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.Validator;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.metadata.ConstraintDescriptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Reads request bodies as records with Bean Validation constraints. For administration, where the order of refusals is not part of the
 * contract; the other routes have parsers.
 *
 * <p>A value of the wrong type is refused with the message of the field's {@link NotNull}, if it has one. The components of the
 * record are its {@link KnownNames}.
 */
@ApplicationScoped
public class RequestReader {
    private static final ObjectMapper MAPPER = JsonMapper.builder(JsonText.FACTORY.copy())
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
        .addModule(new SimpleModule().addDeserializer(String.class, new StorableText()))
        .addModule(WholeNumber.module())
        .build();

    private final Validator validator;

    /** For the container's proxy. */
    protected RequestReader() {
        this(null);
    }

    @Inject
    public RequestReader(Validator validator) {
        this.validator = validator;
    }

    /**
     * Reads a body. The type may have texts, numbers, booleans and lists of them; it must not have fields that hold any JSON.
     *
     * @param otherFields those that the caller reads itself
     * @throws Refusal bad_request when the body is not a JSON object, a field has the wrong type, or a constraint is violated
     * @throws LimitRefusal if the body has more elements than a call may have
     */
    public <T> T read(byte[] body, Class<T> type, String... otherFields) {
        return read(body, MAPPER.readerFor(type), type, 2, otherFields);
    }

    /** Reads a body like {@link #read}, but with fields that the type does not have and that may hold any JSON. */
    public <T> T readWithJson(byte[] body, Class<T> type, String... otherFields) {
        return read(body, MAPPER.readerFor(type), type, 1, otherFields);
    }

    /** Reads a body like {@link #read}, and refuses unknown fields. For requests that do more when a field is absent. */
    public <T> T readKnown(byte[] body, Class<T> type, String... otherFields) {
        return read(body, MAPPER.readerFor(type).with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES), type, 2, otherFields);
    }

    /** @param depth 2 counts the elements of lists: Jackson would fill the heap with them */
    private <T> T read(byte[] body, ObjectReader reader, Class<T> type, int depth, String... otherFields) {
        RecordComponent[] fields = type.getRecordComponents();
        JsonValue object = JsonBody.parse(body, depth, ErrorCode.BAD_REQUEST,
            Stream.of(fields).filter(field -> field.isAnnotationPresent(Descriptive.class)).map(RecordComponent::getName).toArray(String[]::new));
        if (!object.is(JsonValue.Kind.OBJECT)) {
            throw refusal("the body must be a JSON object");
        }
        T request = bind(object.body(), reader, type);
        KnownNames.of("field of this call's body", Stream.of(fields).map(RecordComponent::getName).toList())
            .and(otherFields).check(object);
        validator.validate(request).stream()
            .min(Comparator.comparing((ConstraintViolation<T> violation) -> violation.getPropertyPath().toString())
                .thenComparing(ConstraintViolation::getMessage))
            .ifPresent(violation -> {
                throw refusal(violation.getMessage());
            });
        return request;
    }

    private <T> T bind(byte[] body, ObjectReader reader, Class<T> type) {
        try {
            return reader.readValue(body);
        } catch (UnrecognizedPropertyException e) {
            throw refusal("there is no field " + e.getPropertyName());
        } catch (MismatchedInputException e) {
            String field = e.getPath().stream().map(JsonMappingException.Reference::getFieldName).findFirst().orElse("the body");
            throw refusal(messageOf(type, field, e.getTargetType()));
        } catch (JsonProcessingException e) {
            throw refusal(e.getOriginalMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String messageOf(Class<?> type, String field, Class<?> expected) {
        return Stream.ofNullable(validator.getConstraintsForClass(type).getConstraintsForProperty(field))
            .flatMap(property -> property.getConstraintDescriptors().stream())
            .filter(constraint -> constraint.getAnnotation() instanceof NotNull)
            .map(ConstraintDescriptor::getMessageTemplate)
            .findFirst().orElseGet(() -> field + (expected == String.class ? " must be a string without a NUL"
                : expected == Long.class ? " must be an integer"
                : " must be a " + (Collection.class.isAssignableFrom(expected) ? List.class : expected).getSimpleName().toLowerCase(Locale.ROOT)));
    }

    private static Refusal refusal(String message) {
        return new Refusal(ErrorCode.BAD_REQUEST, message);
    }

    /** A string that the database can store. Jackson would also turn numbers into strings. */
    private static final class StorableText extends StdScalarDeserializer<String> {
        private static final long serialVersionUID = 1;

        StorableText() {
            super(String.class);
        }

        @Override
        public String deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            if (!parser.hasToken(JsonToken.VALUE_STRING) || parser.getText().indexOf('\0') >= 0) {
                return context.reportInputMismatch(String.class, "not a string without a NUL");
            }
            return parser.getText();
        }
    }
}
