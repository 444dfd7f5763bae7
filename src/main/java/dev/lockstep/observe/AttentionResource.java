package dev.lockstep.observe;

import dev.lockstep.observe.LatestFigures.FromFigures;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;

/** {@code /api/v1/attention}: what needs a person. A page, a probe and a script get the same verdict. */
@Path("/api/v1/attention")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
@FromFigures
public class AttentionResource {
    @Inject
    private Verdicts verdicts;

    @GET
    @QueueFrom(Source.QUERY)
    public Verdicts.Verdict attention(@QueryParam("queue") String queue, @QueryParam("limit") String limit) {
        return verdicts.attention(queue, limit);
    }
}
