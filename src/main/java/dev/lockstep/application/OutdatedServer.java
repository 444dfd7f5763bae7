package dev.lockstep.application;

import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jspecify.annotations.NullMarked;

/** Recognizes a dedicated WildFly that has got this WAR, but still has the configuration of a release before 1.7.0. */
@NullMarked
final class OutdatedServer {
    private static final System.Logger LOG = System.getLogger(OutdatedServer.class.getName());

    private OutdatedServer() {}

    /** Warns if this part of an application is a WAR on such a server. */
    static void warnOf(String part) {
        if (part.endsWith(".war") && isThisOne()) {
            LOG.log(System.Logger.Level.WARNING, part + " is not protected: this server does not decode its URLs, so a request can pass"
                + " its security constraints, and its bodies have no limit. Replace the whole archive or image, not only lockstep.war. On"
                + " your own WildFly, run bin/install-into-wildfly again (docs/upgrading.md)");
        }
    }

    private static boolean isThisOne() {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        try {
            return !server.isRegistered(new ObjectName("jboss.as:subsystem=lockstep-host"))
                && "lockstep".equals(server.getAttribute(new ObjectName("jboss.as:subsystem=undertow"), "defaultServer"));
        } catch (JMException | JMRuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "this server does not show its configuration by JMX", e);
            return false;
        }
    }
}
