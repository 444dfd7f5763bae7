package dev.lockstep.platform.security;

import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Objects;

/** The caller of the {@link CurrentRequest}. */
@ServerWide
@ApplicationScoped
public class CurrentCaller {
    /** Returns the anonymous caller of the default tenant if the server asks for no tokens. */
    public Caller get() {
        return admitted().caller();
    }

    /** The roles of the caller's token; admin if the server asks for none. */
    Rights roles() {
        return admitted().rights();
    }

    /** What checks the queues that this call names. */
    public CallRights rights() {
        return admitted().onQueues();
    }

    /** Whether the caller gets payloads, values of keys and data of traces. {@link PayloadFilter} removes them from responses to others. */
    public boolean mayReadPayloads() {
        return admitted().mayReadPayloads();
    }

    /**
     * Requires that the caller may read payloads, for a route that makes no sense without them.
     *
     * @throws Refusal forbidden otherwise
     */
    public void requirePayloads() {
        if (!mayReadPayloads()) {
            throw new Refusal(ErrorCode.FORBIDDEN, "this server hides payloads from callers that may only read");
        }
    }

    private static AccessControl.Admitted admitted() {
        return Objects.requireNonNullElse(CurrentRequest.admitted(), AccessControl.Admitted.NOBODY);
    }
}
