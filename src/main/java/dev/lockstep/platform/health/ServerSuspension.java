package dev.lockstep.platform.health;

import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** Asks the server's management whether the server is suspended, or about to be. */
public final class ServerSuspension {
    private static final String SERVER = "jboss.as:management-root=server";
    private static final String RUNNING = "RUNNING";

    private ServerSuspension() {
    }

    /** Returns false if the server does not report it. */
    public static boolean isSuspended() {
        MBeanServer management = ManagementFactory.getPlatformMBeanServer();
        try {
            // isRegistered would cost more than this: WildFly describes the whole resource for it
            return !RUNNING.equals(management.getAttribute(new ObjectName(SERVER), "suspendState"));
        } catch (JMException | RuntimeException e) {
            return false;
        }
    }
}
