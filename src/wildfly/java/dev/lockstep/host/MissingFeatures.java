package dev.lockstep.host;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.as.server.deployment.Attachments;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.as.server.deployment.DeploymentUnit;
import org.jboss.as.server.deployment.DeploymentUnitProcessor;
import org.jboss.as.server.deployment.annotation.CompositeIndex;
import org.jboss.as.web.common.WarMetaData;
import org.jboss.jandex.DotName;
import org.jboss.metadata.web.spec.LoginConfigMetaData;
import org.jboss.metadata.web.spec.WebMetaData;
import org.jboss.modules.ModuleLoadException;
import org.jspecify.annotations.NullMarked;

/** Warns of an application that needs a part which the server lacks. WildFly would ignore its annotations without a word. */
@NullMarked
final class MissingFeatures implements DeploymentUnitProcessor {
    private static final System.Logger LOG = System.getLogger(MissingFeatures.class.getName());
    private static final List<Feature> FEATURES = List.of(
        new Feature("SOAP", "webservices",
            annotated("jakarta", "jws.WebService", "xml.ws.WebServiceProvider", "xml.ws.WebServiceRef")),
        new Feature("Jakarta Batch", "batch-jberet", hasFile("META-INF/batch-jobs").or(hasFile("WEB-INF/classes/META-INF/batch-jobs"))),
        new Feature("the server's Jakarta Messaging", OptionalMessaging.SUBSYSTEM,
            annotated("jakarta", "ejb.MessageDriven", "jms.JMSDestinationDefinition", "jms.JMSDestinationDefinitions",
                "jms.JMSConnectionFactoryDefinition", "jms.JMSConnectionFactory")),
        new Feature("the login method OIDC", "elytron-oidc-client", MissingFeatures::logsInWithOidc),
        new Feature("MicroProfile Fault Tolerance", "microprofile-fault-tolerance-smallrye",
            annotated("org.eclipse.microprofile.faulttolerance", "Asynchronous", "Bulkhead", "CircuitBreaker", "Fallback", "Retry",
                "Timeout")),
        new Feature("MicroProfile Reactive Messaging", "microprofile-reactive-messaging-smallrye",
            annotated("org.eclipse.microprofile.reactive.messaging", "Channel", "Incoming", "Outgoing")),
        new Feature("MicroProfile Rest Client", "org.eclipse.microprofile.restclient",
            annotated("org.eclipse.microprofile.rest.client.inject", "RegisterRestClient")),
        new Feature("MicroProfile LRA", "microprofile-lra-participant", annotated("org.eclipse.microprofile.lra.annotation.ws.rs", "LRA")));

    /** @param part the name of a subsystem or a module */
    private record Feature(String name, String part, Predicate<DeploymentUnit> use) {}

    private final List<Feature> missing;

    MissingFeatures(Set<String> subsystems) {
        missing = FEATURES.stream().filter(feature -> !subsystems.contains(feature.part()) && !hasModule(feature.part())).toList();
    }

    private static boolean hasModule(String name) {
        try {
            org.jboss.modules.Module.getBootModuleLoader().loadModule(name);
            return true;
        } catch (ModuleLoadException e) {
            return false;
        }
    }

    @Override
    public void deploy(DeploymentPhaseContext phase) {
        DeploymentUnit unit = phase.getDeploymentUnit();
        String needed = missing.stream().filter(feature -> feature.use().test(unit))
            .map(feature -> feature.name() + " (" + feature.part() + ")").collect(Collectors.joining(" and "));
        if (!needed.isEmpty()) {
            LOG.log(System.Logger.Level.WARNING, unit.getName() + " uses " + needed + ", which this server lacks. Run it on a WildFly"
                + " that has this, and add Lockstep there with bin/install-into-wildfly (docs/install.md)"
                + (needed.contains(OptionalMessaging.SUBSYSTEM)
                    ? ". The archive and the image run Jakarta Messaging with the standalone.xml of this release" : ""));
        }
    }

    /** An application that contains the annotation's own class brings its implementation, too. */
    private static Predicate<DeploymentUnit> annotated(String prefix, String... annotations) {
        return unit -> {
            CompositeIndex index = unit.getAttachment(Attachments.COMPOSITE_ANNOTATION_INDEX);
            return index != null && Stream.of(annotations).map(name -> DotName.createSimple(prefix + "." + name))
                .anyMatch(name -> !index.getAnnotations(name).isEmpty() && index.getClassByName(name) == null);
        };
    }

    private static Predicate<DeploymentUnit> hasFile(String path) {
        return unit -> unit.getAttachment(Attachments.DEPLOYMENT_ROOT).getRoot().getChild(path).exists();
    }

    private static boolean logsInWithOidc(DeploymentUnit unit) {
        return Optional.ofNullable(unit.getAttachment(WarMetaData.ATTACHMENT_KEY)).map(WarMetaData::getWebMetaData)
            .map(WebMetaData::getLoginConfig).map(LoginConfigMetaData::getAuthMethod).filter("OIDC"::equals).isPresent();
    }
}
