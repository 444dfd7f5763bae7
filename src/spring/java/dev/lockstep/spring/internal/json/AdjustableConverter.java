package dev.lockstep.spring.internal.json;

import dev.lockstep.spring.PayloadConverter;
import org.jspecify.annotations.NullMarked;

/** A converter on the application's mapper, of either Jackson. Each adjustment returns a copy, and leaves that mapper as it is. */
@NullMarked
interface AdjustableConverter extends PayloadConverter {
    /** The type by which the mapper's bean was found. */
    Class<?> mapperType();

    /** Times are read with the offset that they have, unless the application has given the mapper a time zone. */
    AdjustableConverter keepingOffsets();

    /** Reads no decimal as a whole number, not even 10.0. */
    AdjustableConverter refusingDecimals();

    /** Refuses to write or read a value that would lose a field's value. */
    AdjustableConverter keepingFields();
}
