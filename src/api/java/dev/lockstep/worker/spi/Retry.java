package dev.lockstep.worker.spi;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * What happens to a message after its handler has thrown an exception. It is delivered again after a pause, as often as the queue's
 * {@code retryLimit} allows. Then it becomes a dead letter, or is dropped if the queue keeps none. A pause is at most
 * {@value HandlerResult#MAX_DELAY_MILLIS} ms long.
 *
 * <p>If you set none of the three numbers, the queue's {@code retryBackoff} decides the pauses. Without one they begin at a second, and
 * double up to a minute.
 *
 * <p>The message becomes a dead letter at once if the class of the exception or of one of its causes is listed in {@link #deadLetterOn()}
 * or annotated with {@link DeadLettered}, or if the handler implements {@link FailureClassifier} and says so.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({})
public @interface Retry {
    /** Stands for a pause that was not set. */
    long UNSET = Long.MIN_VALUE;

    /** The pause before the second attempt, in milliseconds; 1000 if it is not set. */
    long delayMillis() default UNSET;

    /** The factor from each pause to the next, 1 to 100. */
    double multiplier() default 2;

    /** The longest pause in milliseconds; 60,000 if it is not set. If the first pause is longer, all pauses are as long as that. */
    long maxDelayMillis() default UNSET;

    /** Exceptions after which another attempt would fail too. */
    Class<? extends Throwable>[] deadLetterOn() default {};
}
