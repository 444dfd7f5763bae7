package dev.lockstep.host.app;

import jakarta.servlet.HttpConstraintElement;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.ServletSecurityElement;
import jakarta.servlet.annotation.HttpConstraint;
import jakarta.servlet.annotation.ServletSecurity;
import jakarta.servlet.annotation.WebListener;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import org.jspecify.annotations.NullMarked;

/** Constraints that are not in a web.xml. Each is for an application of its own. */
@NullMarked
@SuppressWarnings("serial")
public final class Guards {
    private Guards() {}

    @WebServlet("/staff")
    @ServletSecurity(@HttpConstraint(rolesAllowed = "staff"))
    public static class Annotated extends HttpServlet {
    }

    public static class Staff extends HttpServlet {
    }

    @WebListener
    public static class Programmed implements ServletContextListener {
        @Override
        public void contextInitialized(ServletContextEvent event) {
            var servlet = event.getServletContext().addServlet("staff", Staff.class);
            servlet.addMapping("/staff");
            servlet.setServletSecurity(new ServletSecurityElement(new HttpConstraintElement(ServletSecurity.EmptyRoleSemantic.DENY)));
        }
    }
}
