package dev.lockstep.platform.security;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/**
 * Marks a text of a response that may quote values of payloads or headers, such as a filter. Callers that may not read payloads get
 * {@link #HIDDEN} instead, so they still see that there is one.
 */
@NullMarked
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.FIELD, ElementType.METHOD})
public @interface QuotesValues {
    /** Stands for the text. */
    String HIDDEN = "(hidden)";
}
