package dev.lockstep.platform.error;

import dev.lockstep.internal.Causes;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the call of an EJB that WildFly has stopped. It stops stateless beans side by side with the singletons whose threads call
 * them, and {@code DependsOn} orders only singletons. Such a call has not begun, and is nobody's fault.
 */
@NullMarked
public final class StoppedBean {
    private static final Set<String> EXCEPTIONS = Set.of("ComponentIsStoppedException", "EJBComponentUnavailableException");

    private StoppedBean() {
    }

    /** Whether the failure, or one of its causes, comes from such a call. */
    public static boolean caused(@Nullable Throwable failure) {
        return Causes.of(failure).anyMatch(cause -> EXCEPTIONS.contains(cause.getClass().getSimpleName()));
    }
}
