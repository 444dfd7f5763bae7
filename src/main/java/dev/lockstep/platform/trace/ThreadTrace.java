package dev.lockstep.platform.trace;

import io.opentelemetry.context.Context;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the span of one request from the next request of its thread. The server makes a span current when a call begins, and undoes that
 * when it is answered, which for a waiting call happens in another thread. It starts no span in a thread that still has one.
 */
@NullMarked
public final class ThreadTrace {
    private static final boolean HAS_API = hasApi();

    private ThreadTrace() {
    }

    /** Returns what gives this thread its present trace again. */
    public static Runnable remember() {
        return HAS_API ? Traced.remember() : () -> { };
    }

    /** Whether the server has the tracing API. */
    static boolean hasApi() {
        try {
            Class.forName("io.opentelemetry.api.trace.Span", false, ThreadTrace.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** The JVM loads this class only if the server has the tracing API. */
    private static final class Traced {
        @SuppressWarnings("MustBeClosedChecker") // closing the scope would bring the other span back
        static Runnable remember() {
            Context before = Context.current();
            return () -> {
                if (!Context.current().equals(before)) {
                    before.makeCurrent();
                }
            };
        }
    }
}
