package dev.lockstep.platform.security;

import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Objects;
import java.util.Set;

/** The caller of the {@link CurrentRequest}. */
@ServerWide
@ApplicationScoped
public class CurrentCaller {
    private static final AccessControl.Admitted NOBODY = new AccessControl.Admitted(Caller.ANONYMOUS, Set.of(), false);

    /** Returns the anonymous caller of the default tenant if the server asks for no tokens. */
    public Caller get() {
        return admitted().caller();
    }

    /** The roles of the caller's token; admin if the server asks for none. */
    Set<Role> roles() {
        return admitted().roles();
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
        return Objects.requireNonNullElse(CurrentRequest.admitted(), NOBODY);
    }
}
