package dev.lockstep.host;

import dev.lockstep.install.SearchPathRule;
import io.undertow.util.URLUtils;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.as.controller.AbstractBoottimeAddStepHandler;
import org.jboss.as.controller.AttributeDefinition;
import org.jboss.as.controller.Extension;
import org.jboss.as.controller.ExtensionContext;
import org.jboss.as.controller.ModelVersion;
import org.jboss.as.controller.OperationContext;
import org.jboss.as.controller.OperationFailedException;
import org.jboss.as.controller.PathAddress;
import org.jboss.as.controller.PathElement;
import org.jboss.as.controller.ReloadRequiredRemoveStepHandler;
import org.jboss.as.controller.ReloadRequiredWriteAttributeHandler;
import org.jboss.as.controller.SimpleAttributeDefinitionBuilder;
import org.jboss.as.controller.SimpleResourceDefinition;
import org.jboss.as.controller.SubsystemRegistration;
import org.jboss.as.controller.descriptions.NonResolvingResourceDescriptionResolver;
import org.jboss.as.controller.operations.common.GenericSubsystemDescribeHandler;
import org.jboss.as.controller.operations.common.Util;
import org.jboss.as.controller.parsing.ExtensionParsingContext;
import org.jboss.as.controller.parsing.ParseUtils;
import org.jboss.as.controller.registry.ManagementResourceRegistration;
import org.jboss.as.controller.registry.Resource;
import org.jboss.as.server.AbstractDeploymentChainStep;
import org.jboss.as.server.DeploymentProcessorTarget;
import org.jboss.as.server.deployment.Phase;
import org.jboss.dmr.ModelNode;
import org.jboss.dmr.ModelType;
import org.jboss.dmr.ValueExpression;
import org.jboss.msc.service.ServiceBuilder;
import org.jboss.msc.service.ServiceName;
import org.jspecify.annotations.NullMarked;

/** The subsystem {@code lockstep-host}, which has a part in each deployment. */
@NullMarked
public class HostExtension implements Extension {
    private static final String NAME = "lockstep-host";
    private static final String NAMESPACE = "urn:lockstep:host:1.0";
    private static final PathElement PATH = PathElement.pathElement("subsystem", NAME);
    private static final PathAddress UNDERTOW = PathAddress.pathAddress("subsystem", "undertow");
    /** Text, because a wrong number would fail the subsystem, and the server would boot without it. */
    private static final AttributeDefinition MAX_BODY = SimpleAttributeDefinitionBuilder.create("max-body-bytes", ModelType.STRING)
        .setAllowExpression(true).setMinSize(0).build();
    private static final String MAX_BODY_SETTING = "lockstep.application.max-body-bytes";
    /** As in Lockstep's jboss-web.xml. */
    private static final String CONTEXT_ROOT = "${lockstep.context-root,env.LOCKSTEP_CONTEXT_ROOT:/}";

    @Override
    public void initializeParsers(ExtensionParsingContext context) {
        context.setSubsystemXmlMapping(NAME, NAMESPACE, (reader, operations) -> {
            ModelNode add = Util.createAddOperation(PathAddress.pathAddress(PATH));
            add.get(MAX_BODY.getName()).set(ParseUtils.readStringAttributeElement(reader, MAX_BODY.getName()));
            operations.add(add);
        });
    }

    @Override
    public void initialize(ExtensionContext context) {
        SubsystemRegistration subsystem = context.registerSubsystem(NAME, ModelVersion.create(1));
        ManagementResourceRegistration model = subsystem.registerSubsystemModel(new SimpleResourceDefinition(PATH,
            NonResolvingResourceDescriptionResolver.INSTANCE, new Addition(), ReloadRequiredRemoveStepHandler.INSTANCE) {
            @Override
            public void registerAttributes(ManagementResourceRegistration attributes) {
                attributes.registerReadWriteAttribute(MAX_BODY, null, ReloadRequiredWriteAttributeHandler.INSTANCE);
            }
        });
        model.registerOperationHandler(GenericSubsystemDescribeHandler.DEFINITION, GenericSubsystemDescribeHandler.INSTANCE);
        subsystem.registerXMLElementWriter((writer, marshalling) -> {
            marshalling.startSubsystemElement(NAMESPACE, true);
            writer.writeAttribute(MAX_BODY.getName(), marshalling.getModelNode().get(MAX_BODY.getName()).asString());
        });
    }

    /** Whether applications get Lockstep's HTTP server without asking for it. */
    private static boolean isDedicated(OperationContext context) {
        ModelNode undertow = context.readResourceFromRoot(UNDERTOW, false).getModel();
        return undertow.hasDefined("default-server") && undertow.get("default-server").asString().equals(SharedListener.SERVER);
    }

    /** The HTTP servers that no client can reach. */
    private static Set<String> withoutListeners(OperationContext context) {
        return context.readResourceFromRoot(UNDERTOW).getChildren("server").stream()
            .filter(server -> Stream.of("http-listener", "https-listener", "ajp-listener").noneMatch(server::hasChildren))
            .map(Resource.ResourceEntry::getName).collect(Collectors.toSet());
    }

    /** A copy of the subsystem's configuration, which is undefined if the server lacks it. */
    private static ModelNode configuration(OperationContext context, String subsystem) {
        PathElement name = PathElement.pathElement("subsystem", subsystem);
        return context.readResourceFromRoot(PathAddress.EMPTY_ADDRESS, false).hasChild(name)
            ? Resource.Tools.readModel(context.readResourceFromRoot(PathAddress.pathAddress(name))) : new ModelNode();
    }

    private static BodyLimits bodyLimits(OperationContext context, ModelNode model) throws OperationFailedException {
        boolean isDefault = model.get(MAX_BODY.getName()).asString().equals("${" + MAX_BODY_SETTING + ":67108864}");
        String general = isDefault ? setting(context, MAX_BODY_SETTING) : MAX_BODY.resolveModelAttribute(context, model).asString();
        return BodyLimits.of(general, setting(context, "lockstep.application.max-json-bytes"), Runtime.getRuntime().maxMemory());
    }

    /** A system property or its environment variable; empty without either. */
    private static String setting(OperationContext context, String name) throws OperationFailedException {
        return context.resolveExpressions(new ModelNode(new ValueExpression("${" + name + ":}"))).asString();
    }

    private static AliasNames aliasNames(OperationContext context, Set<String> subsystems) throws OperationFailedException {
        String names = setting(context, DataSourceAliases.SETTING);
        ModelNode all = new ModelNode();
        if (!names.isBlank()) {
            subsystems.forEach(name -> all.get(name).set(configuration(context, name)));
        }
        return AliasNames.of(names, all);
    }

    /** WildFly starts no bean with a remote interface without this service, although calls inside the server do not use it. */
    private static void allowRemoteInterfaces(OperationContext context) {
        if (!configuration(context, "ejb3").hasDefined("service", "remote")) {
            ServiceBuilder<?> builder = context.getCapabilityServiceTarget().addService();
            builder.provides(ServiceName.parse("org.wildfly.ejb.remote"));
            builder.install();
        }
    }

    private static final class Addition extends AbstractBoottimeAddStepHandler {
        @Override
        protected void performBoottime(OperationContext context, ModelNode operation, ModelNode model) throws OperationFailedException {
            BodyLimits limits = bodyLimits(context, model);
            String root = URLUtils.normalizeSlashes(new ValueExpression(CONTEXT_ROOT).resolveString());
            Set<String> subsystems = context.readResourceFromRoot(PathAddress.EMPTY_ADDRESS, false).getChildrenNames("subsystem");
            MissingFeatures features = new MissingFeatures(subsystems);
            Placement placement = new Placement(root, withoutListeners(context));
            boolean dedicated = isDedicated(context);
            Optional<ArchiveRealm> realm = ArchiveRealm.of(configuration(context, "undertow"), configuration(context, "elytron"),
                Path.of(System.getProperty(ArchiveRealm.FOLDER, "")));
            boolean isArchive = ArchiveRealm.isArchive(configuration(context, "undertow"));
            IgnoredSecurity security = new IgnoredSecurity(isArchive);
            String schemas = context.resolveExpressions(new ModelNode(new ValueExpression(SearchPathRule.SCHEMAS))).asString();
            DecodingHosts hosts = DecodingHosts.install(context.getCapabilityServiceTarget());
            DataSourceAliases aliases = new DataSourceAliases(aliasNames(context, subsystems));
            aliases.bind(context.getCapabilityServiceTarget());
            if (dedicated) {
                allowRemoteInterfaces(context);
            }
            context.addStep(new AbstractDeploymentChainStep() {
                @Override
                protected void execute(DeploymentProcessorTarget target) {
                    if (dedicated) {
                        // before a message-driven bean or a missing class fails the deployment
                        target.addDeploymentProcessor(NAME, Phase.PARSE, Phase.PARSE_WEB_DEPLOYMENT + 1, features);
                        target.addDeploymentProcessor(NAME, Phase.PARSE, Phase.PARSE_WEB_DEPLOYMENT + 2, new BundledFeatures());
                        target.addDeploymentProcessor(NAME, Phase.POST_MODULE, Integer.MAX_VALUE - 2, placement);
                    }
                    if (isArchive) {
                        target.addDeploymentProcessor(NAME, Phase.FIRST_MODULE_USE, 0, new GuardedUnits(schemas));
                    }
                    if (isArchive && subsystems.contains(OptionalMessaging.SUBSYSTEM)) {
                        target.addDeploymentProcessor(NAME, Phase.PARSE, Phase.PARSE_WEB_DEPLOYMENT + 3, new OptionalMessaging());
                        target.addDeploymentProcessor(NAME, Phase.PARSE, Phase.PARSE_WEB_DEPLOYMENT + 4, new PassiveAdapter());
                    }
                    target.addDeploymentProcessor(NAME, Phase.POST_MODULE, Integer.MAX_VALUE - 1, new SharedListener(root, limits, hosts));
                    target.addDeploymentProcessor(NAME, Phase.POST_MODULE, Integer.MAX_VALUE - 3, security);
                    target.addDeploymentProcessor(NAME, Phase.POST_MODULE, Integer.MAX_VALUE - 4, aliases);
                    // No priority is free between the choice of a domain and its use. Of two equal ones, WildFly runs ours first, by name
                    realm.map(ApplicationLogins::new)
                        .ifPresent(logins -> target.addDeploymentProcessor(NAME, Phase.INSTALL, Phase.INSTALL_WAR_DEPLOYMENT, logins));
                }
            }, OperationContext.Stage.RUNTIME);
        }
    }
}
