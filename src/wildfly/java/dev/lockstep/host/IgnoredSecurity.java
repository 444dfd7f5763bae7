package dev.lockstep.host;

import io.undertow.servlet.api.DeploymentInfo;
import io.undertow.servlet.api.SecurityInfo;
import io.undertow.servlet.api.ServletInfo;
import io.undertow.servlet.api.TransportGuaranteeType;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jboss.as.ee.structure.Attachments;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.as.server.deployment.DeploymentUnit;
import org.jboss.as.server.deployment.DeploymentUnitProcessor;
import org.jboss.as.web.common.WarMetaData;
import org.jboss.metadata.ear.jboss.JBossAppMetaData;
import org.jspecify.annotations.NullMarked;
import org.wildfly.extension.undertow.deployment.UndertowAttachments;

/**
 * Deals with protection that a WAR declares and WildFly would ignore, serving it to everybody. Constraints and a login that cannot work
 * are reported. On the archive, the roles of REST resources are enforced.
 */
@NullMarked
final class IgnoredSecurity implements DeploymentUnitProcessor {
    private static final System.Logger LOG = System.getLogger(IgnoredSecurity.class.getName());

    private final boolean isArchive;

    /** @param isArchive whether such a deployment fails. On a team's own server it gets a warning */
    IgnoredSecurity(boolean isArchive) {
        this.isArchive = isArchive;
    }

    @Override
    public void deploy(DeploymentPhaseContext phase) {
        DeploymentUnit unit = phase.getDeploymentUnit();
        WarMetaData war = unit.getAttachment(WarMetaData.ATTACHMENT_KEY);
        if (war == null) {
            return;
        }
        LoginCode code = LoginCode.of(unit);
        String domain = Optional.ofNullable(war.getMergedJBossWebMetaData().getSecurityDomain()).or(() -> domainOfEar(unit))
            .map(name -> "its security domain " + name.strip()).orElse("its default security domain");
        unit.addToAttachmentList(UndertowAttachments.UNDERTOW_SERVLET_EXTENSIONS, (deployment, context) -> {
            if (isArchive) {
                check(unit.getName(), deployment, code, domain);
                // no effect if the application has this parameter
                context.setInitParameter("resteasy.role.based.security", "true");
            }
            // Undertow builds the handlers when the application's listeners have run, which may add constraints
            deployment.addInitialHandlerChainWrapper(next -> {
                check(unit.getName(), deployment, code, domain);
                return next;
            });
        });
    }

    private static Optional<String> domainOfEar(DeploymentUnit war) {
        return Optional.ofNullable(war.getParent()).map(ear -> ear.getAttachment(Attachments.EAR_METADATA))
            .map(ear -> ear instanceof JBossAppMetaData jboss ? jboss.getSecurityDomain() : null);
    }

    /** The name of a domain does not tell whether it exists: MicroProfile JWT makes one for its application. */
    private void check(String name, DeploymentInfo deployment, LoginCode code, String domain) {
        if (deployment.isSecurityDisabled()) {
            if (code.hasMechanism() || code.hasModule() || hasConstraint(deployment)) {
                report(name, "this server lacks " + domain + ". Remove security-domain from its jboss-web.xml or jboss-app.xml, or add an"
                    + " application-security-domain of that name to the subsystem undertow");
            }
        } else if (code.hasMechanism() && code.hasSoteria() && !startsSoteria(deployment)) {
            report(name, "its own Soteria does not start, so its HttpAuthenticationMechanism is ignored. Remove Soteria from it, or add"
                + " <others/> to the absolute-ordering of its web.xml");
        }
    }

    private static boolean hasConstraint(DeploymentInfo deployment) {
        Stream<SecurityInfo<?>> ofServlets = deployment.getServlets().values().stream().map(ServletInfo::getServletSecurityInfo)
            .filter(Objects::nonNull).flatMap(servlet -> Stream.concat(Stream.of(servlet), servlet.getHttpMethodSecurityInfo().stream()));
        return Stream.concat(deployment.getSecurityConstraints().stream(), ofServlets)
            .anyMatch(constraint -> deployment.isDenyUncoveredHttpMethods() || restricts(constraint));
    }

    private static boolean restricts(SecurityInfo<?> constraint) {
        return !constraint.getRolesAllowed().isEmpty() || constraint.getEmptyRoleSemantic() != SecurityInfo.EmptyRoleSemantic.PERMIT
            || constraint.getTransportGuaranteeType() != TransportGuaranteeType.NONE;
    }

    private static boolean startsSoteria(DeploymentInfo deployment) {
        return deployment.getServletContainerInitializers().stream()
            .anyMatch(initializer -> initializer.getServletContainerInitializerClass().getName().startsWith(LoginCode.SOTERIA));
    }

    private void report(String name, String causeAndRemedy) {
        if (isArchive) {
            throw new IllegalStateException(name + " would be open to everybody: " + causeAndRemedy);
        }
        LOG.log(System.Logger.Level.WARNING, name + " is open to everybody: " + causeAndRemedy);
    }
}
