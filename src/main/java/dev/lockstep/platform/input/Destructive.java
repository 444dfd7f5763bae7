package dev.lockstep.platform.input;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/**
 * Marks a route that deletes, skips, replays, pauses or purges. It refuses a parameter or field that it does not use if that looks like an
 * attempt to make it do less. Other routes only warn.
 */
@NullMarked
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Destructive {
    /** Names that narrow this call, although they are harmless on others. */
    String[] narrowedBy() default {};
}
