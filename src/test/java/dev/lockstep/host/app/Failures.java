package dev.lockstep.host.app;

import jakarta.ejb.EJBException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.sql.SQLException;
import org.jspecify.annotations.NullMarked;

/** Failures that the application does not log itself. */
@NullMarked
@Path("fail")
@ApplicationScoped
public class Failures {
    @Inject
    private Clerk clerk;

    @GET
    @Path("{how}")
    public void fail(@PathParam("how") String how) {
        System.getLogger("example.shop").log(System.Logger.Level.INFO, "the shop is about to fail");
        if (how.equals("now")) {
            throw new IllegalStateException("a resource has failed");
        }
        try {
            switch (how) {
                case "later" -> clerk.failLater();
                case "sql" -> clerk.query();
                case "pool" -> clerk.connect();
                default -> clerk.fail();
            }
        } catch (EJBException | SQLException swallowed) {
            // only the server's log can tell
        }
    }
}
