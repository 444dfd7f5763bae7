package dev.lockstep.intake;

import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.jspecify.annotations.NullMarked;

/**
 * Receives the hint that a push in SQL has committed. Any role may send it: the database decides who may push, and a hint reveals nothing
 * and only makes the node poll sooner.
 */
@NullMarked
@Path("api/v1/intake/hint")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.ANY_ROLE)
@QueueFrom(Source.NOWHERE)
public class IntakeResource {
    @Inject
    private IntakeJob job;
    @Inject
    private CurrentCaller caller;

    @POST
    public void hint() {
        // only the default tenant has pushes in SQL
        caller.get().requireOperator();
        job.hint();
    }
}
