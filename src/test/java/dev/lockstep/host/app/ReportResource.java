package dev.lockstep.host.app;

import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.RequiredLevel;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import org.jspecify.annotations.NullMarked;

/** A resource that joins Lockstep's routes, and leaves its protection to a constraint. */
@NullMarked
@Path("reports")
@RequiredLevel(AccessLevel.PUBLIC)
@QueueFrom(QueueFrom.Source.NOWHERE)
public class ReportResource {
    @GET
    @Path("{name: .+}")
    @Produces("text/plain;charset=UTF-8")
    public String report(@PathParam("name") String name, @Context HttpServletRequest request) {
        return name + " " + request.getParameter("q");
    }
}
