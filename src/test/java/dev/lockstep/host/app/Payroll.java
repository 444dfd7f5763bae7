package dev.lockstep.host.app;

import jakarta.annotation.security.DenyAll;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

/** A resource that relies on its annotations alone. */
@Path("payroll")
@RolesAllowed("clerk")
public class Payroll {
    @GET
    public String salaries() {
        return "secret";
    }

    @GET
    @Path("closed")
    @DenyAll
    public String closed() {
        return "secret";
    }

    @GET
    @Path("open")
    @PermitAll
    public String open() {
        return "open";
    }
}
