package dev.lockstep.platform.security;

import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP request that this thread works on, and who was admitted to it. A request-scoped bean and the container's proxies of the request
 * would cost a twentieth of a small call. A response that is sent later has no such thread: it takes along what it needs.
 */
@NullMarked
public final class CurrentRequest {
    private static final ThreadLocal<@Nullable CurrentRequest> CURRENT = new ThreadLocal<>();

    private final HttpServletRequest http;
    private AccessControl.@Nullable Admitted admitted;

    private CurrentRequest(HttpServletRequest http) {
        this.http = http;
    }

    /** Makes this thread work on the request until {@link #end}. Nobody is admitted yet. */
    public static void begin(HttpServletRequest http) {
        CURRENT.set(new CurrentRequest(http));
    }

    /** The thread has finished its part of the request. */
    public static void end() {
        CURRENT.remove();
    }

    /** The request, as JAX-RS gets it. */
    public static HttpServletRequest http() {
        return get().http;
    }

    /** Null until the access filter has admitted the caller. */
    static AccessControl.@Nullable Admitted admitted() {
        return get().admitted;
    }

    static void admit(AccessControl.Admitted caller) {
        get().admitted = caller;
    }

    /** Fails outside of a request: to go on without a caller would work for the default tenant. */
    private static CurrentRequest get() {
        CurrentRequest request = CURRENT.get();
        if (request == null) {
            throw new IllegalStateException("this thread works on no request");
        }
        return request;
    }
}
