package dev.lockstep.application;

import java.lang.management.ManagementFactory;
import java.util.Set;
import java.util.TreeSet;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jspecify.annotations.NullMarked;

/** Recognizes a dedicated WildFly that has got this WAR, but still has the configuration of a release before 1.7.0. */
@NullMarked
final class OutdatedServer {
    private static final System.Logger LOG = System.getLogger(OutdatedServer.class.getName());

    private final Set<String> unchecked = new TreeSet<>();

    /** Notes a part of an application that has been deployed. */
    void add(String part) {
        if (part.endsWith(".war")) {
            unchecked.add(part);
        }
    }

    /** Warns of the noted WARs on such a server. They wait while it boots, because it shows its configuration only afterwards. */
    void check() {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        try {
            if (unchecked.isEmpty()
                || "starting".equals(server.getAttribute(new ObjectName("jboss.as:management-root=server"), "serverState"))) {
                return;
            }
            if (!server.isRegistered(new ObjectName("jboss.as:subsystem=lockstep-host"))
                && "lockstep".equals(server.getAttribute(new ObjectName("jboss.as:subsystem=undertow"), "defaultServer"))) {
                unchecked.forEach(OutdatedServer::warn);
            }
        } catch (JMException | JMRuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "this server does not show its configuration by JMX", e);
        }
        unchecked.clear();
    }

    private static void warn(String war) {
        LOG.log(System.Logger.Level.WARNING, war + " is not protected: this server does not decode its URLs, so a request can pass its"
            + " security constraints, and its bodies have no limit. Replace the whole archive or image, not only lockstep.war. On your"
            + " own WildFly, run bin/install-into-wildfly again (docs/upgrading.md)");
    }
}
