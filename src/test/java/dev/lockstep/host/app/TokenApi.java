package dev.lockstep.host.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.servlet.annotation.HttpConstraint;
import jakarta.servlet.annotation.ServletSecurity;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import org.eclipse.microprofile.auth.LoginConfig;
import org.jspecify.annotations.NullMarked;

/** An application whose callers log in with MicroProfile JWT. */
@NullMarked
@LoginConfig(authMethod = "MP-JWT")
@ApplicationPath("api")
@ApplicationScoped
public class TokenApi extends Application {
    @WebServlet("/payroll")
    @ServletSecurity(@HttpConstraint(rolesAllowed = "accountant"))
    @SuppressWarnings("serial")
    public static class Payroll extends HttpServlet {
    }
}
