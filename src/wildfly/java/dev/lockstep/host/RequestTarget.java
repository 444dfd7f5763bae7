package dev.lockstep.host;

import io.undertow.servlet.api.Deployment;
import io.undertow.util.PathMatcher;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.wildfly.extension.undertow.Host;

/** The kind of application that serves a path. */
@NullMarked
enum RequestTarget {
    /** Lockstep's routes or its console. */
    LOCKSTEP,
    /** A servlet that an application has packed into Lockstep's WAR. */
    OVERLAY,
    /** Another application, a location of the host, or nobody. */
    OTHER;

    private static final Set<String> OWN_SERVLETS =
        Set.of("dev.lockstep.platform.rest.RestApplication", "dev.lockstep.platform.rest.ConsoleServlet");

    static RequestTarget of(Host host, String path) {
        PathMatcher<Optional<Deployment>> contexts = new PathMatcher<>(Optional.empty());
        host.getLocations().forEach(location -> contexts.addPrefixPath(location, Optional.empty()));
        host.getDeployments().forEach(deployment -> {
            String root = deployment.getDeploymentInfo().getContextPath();
            contexts.addPrefixPath(root.isEmpty() ? "/" : root, Optional.of(deployment));
        });
        PathMatcher.PathMatch<Optional<Deployment>> match = contexts.match(path);
        return match.getValue().filter(deployment -> Owner.of(deployment.getDeploymentInfo().getClassLoader()) == Owner.LOCKSTEP)
            .map(lockstep -> OWN_SERVLETS.contains(servletOf(lockstep, match.getRemaining())) ? LOCKSTEP : OVERLAY).orElse(OTHER);
    }

    private static String servletOf(Deployment deployment, String path) {
        return deployment.getServletPaths().getServletHandlerByPath(path).getServletChain().getManagedServlet().getServletInfo().getName();
    }
}
