package dev.lockstep.spring;

import java.lang.reflect.Type;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Converts the payloads of the template and of listeners. Without a bean of this type, the application's Jackson mapper is used.
 *
 * <p>A {@code Json} is sent unchanged. The values of keys and {@code Json.of} use Lockstep's own mapper. A {@code PayloadMapper} applies
 * everywhere except in the template and to listener parameters.
 *
 * <p>With Spring Boot's defaults, a decimal in a {@code Map<String, Object>} is a {@code Double}. Unlike in a controller, a time
 * keeps its offset, 10.5 is rejected for an int, and writing a value throws if one of its fields would be left out. A property such as
 * {@code spring.jackson.time-zone}, a mapper bean or a bean of this type overrides that.
 */
@NullMarked
public interface PayloadConverter {
    /** Returns the value as JSON text. */
    String write(Object value) throws Exception;

    /** Reads JSON text as the type of a listener's parameter. If it throws, the message becomes a dead letter. */
    @Nullable Object read(String json, Type type) throws Exception;
}
