package dev.lockstep.host;

import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.as.server.deployment.DeploymentUnitProcessor;
import org.jboss.msc.service.ServiceController;
import org.jspecify.annotations.NullMarked;

/**
 * Lets the archive's resource adapter stop and start with Lockstep. Otherwise WildFly would refuse to undeploy {@code lockstep.war} for the
 * adapter's sake, even if no application uses that. It must run in the phase that waits for other deployments, which is {@code PARSE}.
 */
@NullMarked
final class PassiveAdapter implements DeploymentUnitProcessor {
    @Override
    public void deploy(DeploymentPhaseContext phase) {
        if (phase.getDeploymentUnit().getName().equals("lockstep-jms.rar")) {
            phase.getServiceRegistry().getRequiredService(phase.getPhaseServiceName()).setMode(ServiceController.Mode.PASSIVE);
        }
    }
}
