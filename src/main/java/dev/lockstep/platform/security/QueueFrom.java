package dev.lockstep.platform.security;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/**
 * How the queue of a route is found, for roles with a pattern. Put it on the method; only {@code NOWHERE} may stand on the class. The
 * application does not start if a route has none.
 */
@NullMarked
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface QueueFrom {
    Source value();

    /** Where the name is. */
    enum Source {
        /** The route names no queue, or its response tells of others. It needs a role without a pattern. */
        NOWHERE,
        /** The path parameter {@code queue}. {@link AccessFilter} requires the right of the route's level on it. */
        PATH,
        /** Likewise each query parameter {@code queue}. A call without one names no queue. */
        QUERY,
        /** The route finds its queues in the body or behind an id, and asks {@link CallRights} before it does anything else. */
        CODE
    }
}
