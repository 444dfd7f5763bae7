package dev.lockstep.jms.wildfly;

import org.jboss.as.controller.AbstractBoottimeAddStepHandler;
import org.jboss.as.controller.Extension;
import org.jboss.as.controller.ExtensionContext;
import org.jboss.as.controller.ModelVersion;
import org.jboss.as.controller.OperationContext;
import org.jboss.as.controller.PathAddress;
import org.jboss.as.controller.PathElement;
import org.jboss.as.controller.ReloadRequiredRemoveStepHandler;
import org.jboss.as.controller.SimpleResourceDefinition;
import org.jboss.as.controller.SubsystemRegistration;
import org.jboss.as.controller.descriptions.NonResolvingResourceDescriptionResolver;
import org.jboss.as.controller.operations.common.GenericSubsystemDescribeHandler;
import org.jboss.as.controller.operations.common.Util;
import org.jboss.as.controller.parsing.ExtensionParsingContext;
import org.jboss.as.controller.parsing.ParseUtils;
import org.jboss.as.controller.registry.ManagementResourceRegistration;
import org.jboss.as.server.AbstractDeploymentChainStep;
import org.jboss.as.server.DeploymentProcessorTarget;
import org.jboss.as.server.deployment.Phase;
import org.jboss.dmr.ModelNode;
import org.jspecify.annotations.NullMarked;

/** The subsystem {@code lockstep-jms}. It has no settings. */
@NullMarked
public class LockstepExtension implements Extension {
    private static final String NAME = "lockstep-jms";
    private static final String NAMESPACE = "urn:lockstep:jms:1.0";
    private static final PathElement PATH = PathElement.pathElement("subsystem", NAME);

    @Override
    public void initializeParsers(ExtensionParsingContext context) {
        context.setSubsystemXmlMapping(NAME, NAMESPACE, (reader, operations) -> {
            ParseUtils.requireNoAttributes(reader);
            ParseUtils.requireNoContent(reader);
            operations.add(Util.createAddOperation(PathAddress.pathAddress(PATH)));
        });
    }

    @Override
    public void initialize(ExtensionContext context) {
        MessagingInternals.requireFields();
        if (!WildFlyVersion.current().isSupported()) {
            System.getLogger(LockstepExtension.class.getName()).log(System.Logger.Level.WARNING,
                "This is " + WildFlyVersion.current() + ", and Lockstep is tested with " + WildFlyVersion.SUPPORTED);
        }
        SubsystemRegistration subsystem = context.registerSubsystem(NAME, ModelVersion.create(1));
        ManagementResourceRegistration model = subsystem.registerSubsystemModel(new SimpleResourceDefinition(PATH,
            NonResolvingResourceDescriptionResolver.INSTANCE, new Addition(), ReloadRequiredRemoveStepHandler.INSTANCE));
        model.registerOperationHandler(GenericSubsystemDescribeHandler.DEFINITION, GenericSubsystemDescribeHandler.INSTANCE);
        model.registerReadOnlyAttribute(Faults.DEFINITION, new Faults());
        subsystem.registerXMLElementWriter((writer, marshalling) -> marshalling.startSubsystemElement(NAMESPACE, true));
    }

    private static final class Addition extends AbstractBoottimeAddStepHandler {
        @Override
        protected void performBoottime(OperationContext context, ModelNode operation, ModelNode model) {
            boolean hasSingletons = context.readResourceFromRoot(PathAddress.EMPTY_ADDRESS, false)
                .hasChild(PathElement.pathElement("subsystem", "singleton"));
            context.addStep(new AbstractDeploymentChainStep() {
                @Override
                protected void execute(DeploymentProcessorTarget target) {
                    // when all definitions are read, and none is bound yet
                    target.addDeploymentProcessor(NAME, Phase.POST_MODULE, Integer.MAX_VALUE, new DeclaredResources());
                    target.addDeploymentProcessor(NAME, Phase.POST_MODULE, Integer.MAX_VALUE - 1, new DeclaredBeans(hasSingletons));
                    // when the deployment has bound its own names, and still has its annotations
                    target.addDeploymentProcessor(NAME, Phase.CLEANUP, 0, new UndefinedDestinations());
                }
            }, OperationContext.Stage.RUNTIME);
        }
    }
}
