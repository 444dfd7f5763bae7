package dev.lockstep.step;

import com.fasterxml.jackson.databind.ObjectMapper;
import org.jspecify.annotations.NullMarked;

/**
 * Supplies the {@link ObjectMapper} with which an application, in the server or outside, writes and reads payloads and the values of keys.
 * The application names one public class that implements this in its file {@code META-INF/services/dev.lockstep.step.PayloadMapper}.
 *
 * <p>If it returns a different mapper than it was given, Lockstep no longer rejects conversions that lose data.
 */
@NullMarked
@FunctionalInterface
public interface PayloadMapper {
    /**
     * Returns the mapper. Lockstep calls this method lazily, and may call it more than once.
     *
     * @param standard a new mapper with Lockstep's settings, which this method may change and return
     */
    ObjectMapper mapper(ObjectMapper standard);
}
