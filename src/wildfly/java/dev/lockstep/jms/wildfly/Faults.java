package dev.lockstep.jms.wildfly;

import java.lang.management.ManagementFactory;
import java.util.stream.Stream;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.ObjectName;
import org.jboss.as.controller.AttributeDefinition;
import org.jboss.as.controller.OperationContext;
import org.jboss.as.controller.OperationFailedException;
import org.jboss.as.controller.OperationStepHandler;
import org.jboss.as.controller.StringListAttributeDefinition;
import org.jboss.dmr.ModelNode;
import org.jspecify.annotations.NullMarked;

/**
 * The attribute {@code faults}: the beans that cannot start and the second data sources, for an administrator without a token of Lockstep.
 * It is undefined while Lockstep does not run.
 */
@NullMarked
final class Faults implements OperationStepHandler {
    static final AttributeDefinition DEFINITION = new StringListAttributeDefinition.Builder("faults").setRequired(false)
        .setStorageRuntime().build();

    @Override
    public void execute(OperationContext context, ModelNode operation) throws OperationFailedException {
        try {
            String[] faults = (String[]) ManagementFactory.getPlatformMBeanServer()
                .getAttribute(new ObjectName("dev.lockstep:type=Applications"), "Faults");
            ModelNode result = context.getResult().setEmptyList();
            Stream.of(faults).forEach(result::add);
        } catch (InstanceNotFoundException notDeployed) {
            context.getResult().clear();
        } catch (JMException e) {
            throw new OperationFailedException("Lockstep does not tell its faults", e);
        }
    }
}
