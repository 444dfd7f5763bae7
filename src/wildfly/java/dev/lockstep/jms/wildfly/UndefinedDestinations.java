package dev.lockstep.jms.wildfly;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jboss.as.ee.component.EEModuleDescription;
import org.jboss.as.naming.context.external.ExternalContexts;
import org.jboss.as.naming.deployment.ContextNames;
import org.jboss.as.server.CurrentServiceContainer;
import org.jboss.as.server.deployment.Attachments;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.as.server.deployment.DeploymentUnit;
import org.jboss.as.server.deployment.DeploymentUnitProcessor;
import org.jboss.as.server.deployment.annotation.CompositeIndex;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.DotName;
import org.jboss.msc.service.ServiceContainer;
import org.jboss.msc.service.ServiceName;
import org.jspecify.annotations.NullMarked;

/** Shows how to define a destination that a field injects and nobody has defined. WildFly names only a missing service. */
@NullMarked
final class UndefinedDestinations implements DeploymentUnitProcessor {
    private static final System.Logger LOG = System.getLogger(UndefinedDestinations.class.getName());

    private record Injected(String name, boolean isTopic, ServiceName binding) {
        String definition() {
            return "@JMSDestinationDefinition(name = \"%s\", interfaceName = \"jakarta.jms.%s\", destinationName = \"%s\")"
                .formatted(name, isTopic ? "Topic" : "Queue", name.substring(name.lastIndexOf('/') + 1));
        }
    }

    @Override
    public void deploy(DeploymentPhaseContext phase) {
        DeploymentUnit unit = phase.getDeploymentUnit();
        EEModuleDescription module = unit.getAttachment(org.jboss.as.ee.component.Attachments.EE_MODULE_DESCRIPTION);
        CompositeIndex index = unit.getAttachment(Attachments.COMPOSITE_ANNOTATION_INDEX);
        if (module == null || index == null || !DeclaredResources.isLockstepTheDefault(module)) {
            return;
        }
        ServiceContainer server = CurrentServiceContainer.getServiceContainer();
        ExternalContexts external = unit.getAttachment(org.jboss.as.naming.deployment.Attachments.EXTERNAL_CONTEXTS);
        List<Injected> unbound = index.getAnnotations(DotName.createSimple("jakarta.annotation.Resource")).stream()
            .flatMap(resource -> injectedBy(resource, module)).distinct().filter(one -> server.getService(one.binding()) == null)
            .filter(one -> external == null || external.getParentExternalContext(one.binding()) == null).toList();
        if (!unbound.isEmpty()) {
            Thread.ofPlatform().name("lockstep-jms-destinations").daemon().start(() -> report(unit.getName(), unbound, server));
        }
    }

    private static Stream<Injected> injectedBy(AnnotationInstance resource, EEModuleDescription module) {
        String type = resource.target().kind() == AnnotationTarget.Kind.FIELD ? resource.target().asField().type().toString() : "";
        if (!type.matches("jakarta\\.jms\\.(Queue|Topic|Destination)")) {
            return Stream.empty();
        }
        return Stream.of("lookup", "mappedName").map(resource::value).filter(Objects::nonNull).map(AnnotationValue::asString)
            .filter(name -> name.matches("java:(jboss|global|app|module)?(/[^/]+)+")).limit(1)
            .map(name -> new Injected(name, type.endsWith("Topic"), ContextNames.bindInfoFor(module.getApplicationName(),
                module.getModuleName(), module.getModuleName(), name).getBinderServiceName()));
    }

    /** Waits for the other deployments of a boot, which may define them. */
    private static void report(String application, List<Injected> unbound, ServiceContainer server) {
        try {
            server.awaitStability();
            unbound.stream().filter(one -> server.getService(one.binding()) == null).forEach(one -> LOG.log(System.Logger.Level.WARNING,
                application + " injects the destination " + one.name() + ", which nobody has defined. Add " + one.definition()
                    + " to one of its beans, or define it in a *-jms.xml (docs/jms.md)"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
