package dev.lockstep.host.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.security.enterprise.AuthenticationStatus;
import jakarta.security.enterprise.authentication.mechanism.http.HttpAuthenticationMechanism;
import jakarta.security.enterprise.authentication.mechanism.http.HttpMessageContext;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The only guard of its application. */
@NullMarked
@ApplicationScoped
public class KeyMechanism implements HttpAuthenticationMechanism {
    @Override
    public AuthenticationStatus validateRequest(HttpServletRequest request, HttpServletResponse response, HttpMessageContext context) {
        if ("of ada".equals(request.getParameter("key"))) {
            return context.notifyContainerAboutLogin("ada", Set.of("clerk"));
        }
        return "open sesame".equals(request.getParameter("key")) ? context.doNothing() : context.responseUnauthorized();
    }
}
