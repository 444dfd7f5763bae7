package dev.lockstep.worker.spi;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/**
 * Declares a queue, on any bean of a deployment. Before its handlers start, the queue is created if it is missing, and gets these options.
 * Its other options stay as they are. An unknown option or an invalid value fails the deployment. So does
 * {@code encryptionEnabled=false} for a queue that is encrypted. If the queue is deleted, its running consumers declare it again.
 * <pre>
 * &#64;QueueDefinition(name = "thumbnails", options = {"ordered=false", "retryLimit=10"})
 * </pre>
 */
@NullMarked
@Documented
@Repeatable(QueueDefinition.List.class)
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface QueueDefinition {
    /** The queue. */
    String name();

    /** Options of {@code POST /api/v1/configure}, each as {@code name=value}. A value is JSON; a string needs no quotes. */
    String[] options() default {};

    /** The container for repeated annotations. */
    @Documented
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    @interface List {
        /** The queues. */
        QueueDefinition[] value();
    }
}
