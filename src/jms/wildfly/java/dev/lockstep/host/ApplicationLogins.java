package dev.lockstep.host;

import io.undertow.security.api.SecurityContext;
import io.undertow.server.HttpHandler;
import io.undertow.util.StatusCodes;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jboss.as.server.deployment.Attachments;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.as.server.deployment.DeploymentUnit;
import org.jboss.as.server.deployment.DeploymentUnitProcessor;
import org.jboss.as.server.deployment.annotation.CompositeIndex;
import org.jboss.as.web.common.WarMetaData;
import org.jboss.jandex.DotName;
import org.jspecify.annotations.NullMarked;
import org.wildfly.extension.undertow.deployment.UndertowAttachments;

/**
 * Lets the server's Jakarta Security log callers in while the archive's realm has no users. WildFly would refuse them all, because the
 * realm knows none of them. Every other kind of login stays with the realm.
 */
@NullMarked
final class ApplicationLogins implements DeploymentUnitProcessor {
    private static final System.Logger LOG = System.getLogger(ApplicationLogins.class.getName());
    private static final String MECHANISMS = "jakarta.security.enterprise.authentication.mechanism.http.";
    private static final String MODULES = "jakarta.security.auth.message.";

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

    /** A WAR sees its own classes and those of its EAR, but not those of another WAR. */
    private static boolean usesJakartaSecurity(DeploymentUnit war) {
        Stream<DeploymentUnit> shared = Stream.ofNullable(war.getParent())
            .flatMap(ear -> Stream.concat(Stream.of(ear), ear.getAttachmentList(Attachments.SUB_DEPLOYMENTS).stream()))
            .filter(part -> !part.hasAttachment(WarMetaData.ATTACHMENT_KEY));
        List<CompositeIndex> classes = Stream.concat(Stream.of(war), shared)
            .flatMap(part -> Stream.ofNullable(part.getAttachment(Attachments.COMPOSITE_ANNOTATION_INDEX))).toList();
        return classes.stream().anyMatch(ApplicationLogins::hasMechanism) && classes.stream().noneMatch(ApplicationLogins::hasOwnModule);
    }

    private static boolean hasMechanism(CompositeIndex classes) {
        return hasImplementation(classes, MECHANISMS + "HttpAuthenticationMechanism") || Stream.of("Basic", "Form", "CustomForm", "OpenId")
            .map(kind -> DotName.createSimple(MECHANISMS + kind + "AuthenticationMechanismDefinition"))
            .anyMatch(definition -> !classes.getAnnotations(definition).isEmpty());
    }

    /** A copy of Soteria has one, too. */
    private static boolean hasOwnModule(CompositeIndex classes) {
        return Stream.of("module.ServerAuthModule", "config.ServerAuthContext", "config.AuthConfigProvider")
            .anyMatch(type -> hasImplementation(classes, MODULES + type));
    }

    private static boolean hasImplementation(CompositeIndex classes, String type) {
        return !classes.getAllKnownImplementors(DotName.createSimple(type)).isEmpty();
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
