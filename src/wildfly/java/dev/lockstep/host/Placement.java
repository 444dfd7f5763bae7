package dev.lockstep.host;

import io.undertow.util.URLUtils;
import java.util.List;
import java.util.Set;
import org.jboss.as.server.deployment.Attachments;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.as.server.deployment.DeploymentUnit;
import org.jboss.as.server.deployment.DeploymentUnitProcessor;
import org.jboss.as.web.common.WarMetaData;
import org.jboss.metadata.web.jboss.JBossWebMetaData;
import org.jspecify.annotations.NullMarked;

/** Gives ROOT.war the root path if Lockstep leaves it free, and warns of an application that no client can reach. */
@NullMarked
final class Placement implements DeploymentUnitProcessor {
    private static final System.Logger LOG = System.getLogger(Placement.class.getName());

    private final String lockstepRoot;
    private final Set<String> closedServers;

    /** @param closedServers the HTTP servers without a listener */
    Placement(String lockstepRoot, Set<String> closedServers) {
        this.lockstepRoot = lockstepRoot;
        this.closedServers = closedServers;
    }

    @Override
    public void deploy(DeploymentPhaseContext phase) {
        DeploymentUnit unit = phase.getDeploymentUnit();
        WarMetaData war = unit.getAttachment(WarMetaData.ATTACHMENT_KEY);
        if (war != null && Owner.of(unit.getAttachment(Attachments.MODULE).getClassLoader()) == Owner.APPLICATION) {
            place(unit, war.getMergedJBossWebMetaData());
        }
    }

    private void place(DeploymentUnit unit, JBossWebMetaData web) {
        String server = web.getServerInstanceName();
        if (server == null && unit.getParent() == null && unit.getName().equals("ROOT.war")) {
            // WildFly deploys this name on its original server
            if (closedServers.contains("default-server")) {
                placeAtTheRoot(unit, web);
            }
        } else if (server == null ? List.of("default-host").equals(web.getVirtualHosts()) : closedServers.contains(server)) {
            warn(unit, "its host has no listener. Remove server-instance and virtual-host from its jboss-web.xml");
        } else if (isOnLockstepsHost(web) && web.getContextRoot() != null
            && URLUtils.normalizeSlashes(web.getContextRoot()).equals(lockstepRoot)) {
            warn(unit, "Lockstep has the path " + lockstepRoot + ", too, and only one of them can start. Change its context root, or move"
                + " Lockstep with LOCKSTEP_CONTEXT_ROOT");
        }
    }

    private static boolean isOnLockstepsHost(JBossWebMetaData web) {
        List<String> hosts = web.getVirtualHosts();
        return hosts == null || hosts.isEmpty() || hosts.contains(SharedListener.SERVER);
    }

    private void placeAtTheRoot(DeploymentUnit unit, JBossWebMetaData web) {
        if (lockstepRoot.equals("/")) {
            warn(unit, "Lockstep has the path /. Rename the file, or move Lockstep with LOCKSTEP_CONTEXT_ROOT=/lockstep");
        } else {
            web.setServerInstanceName(SharedListener.SERVER);
            web.setVirtualHosts(List.of(SharedListener.SERVER));
            web.setContextRoot("/");
        }
    }

    private static void warn(DeploymentUnit unit, String causeAndRemedy) {
        LOG.log(System.Logger.Level.WARNING, unit.getName() + " cannot be reached: " + causeAndRemedy);
    }
}
