package dev.lockstep.host;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jboss.as.server.deployment.Attachments;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.as.server.deployment.DeploymentUnit;
import org.jboss.as.server.deployment.DeploymentUnitProcessor;
import org.jboss.as.server.deployment.annotation.CompositeIndex;
import org.jboss.jandex.DotName;
import org.jspecify.annotations.NullMarked;

/** Handles an application that brings its own copy of a part of the server, as it had to while the archive lacked that part. */
@NullMarked
final class BundledFeatures implements DeploymentUnitProcessor {
    private static final System.Logger LOG = System.getLogger(BundledFeatures.class.getName());
    private static final DotName SECURITY_API = DotName.createSimple("jakarta.security.enterprise.SecurityContext");
    private static final DotName LOGIN_CONFIG = DotName.createSimple("org.eclipse.microprofile.auth.LoginConfig");
    private static final String JWT = "microprofile-jwt-smallrye";

    @Override
    public void deploy(DeploymentPhaseContext phase) {
        DeploymentUnit unit = phase.getDeploymentUnit();
        CompositeIndex index = unit.getAttachment(Attachments.COMPOSITE_ANNOTATION_INDEX);
        if (index == null) {
            return;
        }
        Set<String> excluded = new HashSet<>(excludedFrom(unit));
        // two copies of Soteria would fail the deployment. With half a copy, the application still needs the server's
        if (index.getClassByName(SECURITY_API) != null && LoginCode.hasSoteria(index)) {
            excluded.add("ee-security");
            unit.putAttachment(Attachments.EXCLUDED_SUBSYSTEMS, excluded);
        }
        // only a warning: an application that has packed the API by mistake would lose its login
        if (index.getClassByName(LOGIN_CONFIG) != null && !index.getAnnotations(LOGIN_CONFIG).isEmpty() && !excluded.contains(JWT)) {
            LOG.log(System.Logger.Level.WARNING, unit.getName() + " uses the server's MicroProfile JWT, although it contains its own copy."
                + " Remove that, or exclude the subsystem " + JWT + " in jboss-deployment-structure.xml");
        }
    }

    /** A module of an EAR has the EAR's exclusions, unless it has its own. */
    private static Set<String> excludedFrom(DeploymentUnit unit) {
        return Stream.iterate(unit, Objects::nonNull, DeploymentUnit::getParent)
            .map(one -> one.getAttachment(Attachments.EXCLUDED_SUBSYSTEMS)).filter(Objects::nonNull).findFirst().orElse(Set.of());
    }
}
