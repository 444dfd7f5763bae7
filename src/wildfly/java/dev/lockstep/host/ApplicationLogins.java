package dev.lockstep.host;

import io.undertow.security.api.SecurityContext;
import io.undertow.server.HttpHandler;
import io.undertow.util.StatusCodes;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.as.server.deployment.DeploymentUnit;
import org.jboss.as.server.deployment.DeploymentUnitProcessor;
import org.jspecify.annotations.NullMarked;
import org.wildfly.extension.undertow.deployment.UndertowAttachments;

/**
 * Lets the server's Jakarta Security log callers in while the archive's realm has no users. WildFly would refuse them all, because the
 * realm knows none of them. Every other kind of login stays with the realm.
 */
@NullMarked
final class ApplicationLogins implements DeploymentUnitProcessor {
    private static final System.Logger LOG = System.getLogger(ApplicationLogins.class.getName());

    private final ArchiveRealm realm;

    ApplicationLogins(ArchiveRealm realm) {
        this.realm = realm;
    }

    @Override
    public void deploy(DeploymentPhaseContext phase) {
        DeploymentUnit unit = phase.getDeploymentUnit();
        if (ArchiveRealm.CHECKED_DOMAIN.equals(unit.getAttachment(UndertowAttachments.RESOLVED_SECURITY_DOMAIN))
            && usesJakartaSecurity(unit) && realm.isEmpty()) {
            unit.putAttachment(UndertowAttachments.RESOLVED_SECURITY_DOMAIN, ArchiveRealm.UNCHECKED_DOMAIN);
            unit.addToAttachmentList(UndertowAttachments.UNDERTOW_INNER_HANDLER_CHAIN_WRAPPERS, next -> checked(unit.getName(), next));
        }
    }

    /** A copy of Soteria has a module, too. */
    private static boolean usesJakartaSecurity(DeploymentUnit war) {
        LoginCode code = LoginCode.of(war);
        return code.hasMechanism() && !code.hasModule() && !code.hasSoteria();
    }

    /** The realm may get its first user later, and an application keeps its domain for as long as it is deployed. */
    private HttpHandler checked(String application, HttpHandler next) {
        AtomicBoolean warned = new AtomicBoolean();
        return exchange -> {
            if (admits(exchange.getSecurityContext())) {
                next.handleRequest(exchange);
                return;
            }
            if (!warned.getAndSet(true)) {
                LOG.log(System.Logger.Level.WARNING, "The server now has users of its own, so " + application
                    + " refuses other callers. Restart the server to complete this change (docs/install.md)");
            }
            exchange.setStatusCode(StatusCodes.FORBIDDEN).endExchange();
        };
    }

    private boolean admits(SecurityContext caller) throws IOException {
        if (!caller.isAuthenticated()) {
            return true;
        }
        Set<String> users = realm.users();
        return users.isEmpty() || users.contains(caller.getAuthenticatedAccount().getPrincipal().getName());
    }
}
