package dev.lockstep.spring;

import java.lang.reflect.Type;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Converts the payloads of the template and of listeners. Without a bean of this type, the application's Jackson mapper is used. */
@NullMarked
public interface PayloadConverter {
    /** Returns the value as JSON text. */
    String write(Object value) throws Exception;

    /** Reads JSON text as the type of a listener's parameter. If it throws, the message becomes a dead letter. */
    @Nullable Object read(String json, Type type) throws Exception;
}
