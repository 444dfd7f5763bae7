package dev.lockstep.jms.wildfly;

import org.jboss.as.ee.component.Attachments;
import org.jboss.as.ee.component.ComponentDescription;
import org.jboss.as.ee.component.EEModuleDescription;
import org.jboss.as.ejb3.component.messagedriven.MessageDrivenComponentDescription;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.as.server.deployment.DeploymentUnitProcessor;
import org.jspecify.annotations.NullMarked;

/** Handles message-driven beans that ask for a part of a stock WildFly, by an annotation or in {@code jboss-ejb3.xml}. */
@NullMarked
final class DeclaredBeans implements DeploymentUnitProcessor {
    private static final System.Logger LOG = System.getLogger(DeclaredBeans.class.getName());

    private final boolean hasSingletons;

    /** @param hasSingletons whether the server can elect one node of a cluster */
    DeclaredBeans(boolean hasSingletons) {
        this.hasSingletons = hasSingletons;
    }

    @Override
    public void deploy(DeploymentPhaseContext phase) {
        EEModuleDescription module = phase.getDeploymentUnit().getAttachment(Attachments.EE_MODULE_DESCRIPTION);
        if (module == null || !DeclaredResources.isLockstepTheDefault(module)) {
            return;
        }
        for (ComponentDescription component : module.getComponentDescriptions()) {
            if (component instanceof MessageDrivenComponentDescription bean) {
                adapt(bean, phase);
            }
        }
    }

    private void adapt(MessageDrivenComponentDescription bean, DeploymentPhaseContext phase) {
        if (StockAdapter.isNamedButMissing(bean.getResourceAdapterName(), phase.getServiceRegistry())) {
            bean.setResourceAdapterName("lockstep-jms");
        }
        if (bean.isClusteredSingleton() && !hasSingletons) {
            LOG.log(System.Logger.Level.ERROR, bean.getComponentName() + " of " + phase.getDeploymentUnit().getName()
                + " is a clustered singleton, which this server cannot run. Remove @ClusteredSingleton, or clustered-singleton in"
                + " jboss-ejb3.xml. Each message of a queue or a durable subscription goes to one node anyway, and messages with the same"
                + " JMSXGroupID are handled one at a time, in order, across all nodes (docs/jms.md)");
        }
    }
}
