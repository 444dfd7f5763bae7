package dev.lockstep.platform.health;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.lockstep.platform.BuildVersion;
import dev.lockstep.platform.StopNotice;
import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.database.DatabaseProbe;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.Status;

/** The contract's health route, on the application's port. {@link HealthChecks} has those on the management port. */
@Path("health")
@ServerWide
@ApplicationScoped
@RequiredLevel(AccessLevel.PUBLIC)
@QueueFrom(Source.NOWHERE)
public class HealthResource {
    @Inject
    private DatabaseProbe database;

    /** The server is healthy if its database answers and it is not about to stop. */
    @GET
    @Produces(MediaType.APPLICATION_JSON)
    public Response health() {
        String reason = StopNotice.LEAVING.isGiven() ? "the server is stopping" : database.fault().orElse(null);
        boolean healthy = reason == null;
        HealthResponse response = new HealthResponse(healthy ? "healthy" : "unhealthy", "lockstep", BuildVersion.application(),
            BuildVersion.commit(), BuildVersion.DATA_FORMAT, reason);
        return Response.status(healthy ? Status.OK : Status.SERVICE_UNAVAILABLE).entity(response).build();
    }

    /**
     * @param status {@code healthy} or {@code unhealthy}
     * @param engine the name of this broker
     * @param reason why it is unhealthy
     */
    public record HealthResponse(String status, String engine, String version, String commit, int dataFormat,
                                 @JsonInclude(JsonInclude.Include.NON_NULL) String reason) {
    }
}
