package dev.lockstep.platform.health;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Asks a WildFly whether all parts of an application run. By reflection, because other servers do not have these classes. */
@NullMarked
public final class DeploymentState {
    private static final String MODULE = "deployment.";

    private DeploymentState() {
    }

    /**
     * Whether the application of this class starts or stops. WildFly says so before it stops the first component. False if the server does
     * not report it.
     */
    public static boolean isIncomplete(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        String module = loader == null ? "" : String.valueOf(loader.getName());
        try {
            // the module of a part of an EAR has the name of the EAR, a dot, and its own
            for (int end = module.length(); module.startsWith(MODULE) && end > MODULE.length(); end = module.lastIndexOf('.', end - 1)) {
                String application = module.substring(MODULE.length(), end);
                if (state("jboss", "deployment", "unit", application) != null) {
                    return !"UP".equals(state("jboss", "deployment", "unit", application, "deploymentCompleteService"));
                }
            }
            return false;
        } catch (ReflectiveOperationException | RuntimeException e) {
            return false;
        }
    }

    /** Null if there is no such service. */
    private static @Nullable String state(String... name) throws ReflectiveOperationException {
        Object services = Class.forName("org.jboss.as.server.CurrentServiceContainer").getMethod("getServiceContainer").invoke(null);
        Class<?> names = Class.forName("org.jboss.msc.service.ServiceName");
        Object service = Class.forName("org.jboss.msc.service.ServiceRegistry").getMethod("getService", names)
            .invoke(services, names.getMethod("of", String[].class).invoke(null, (Object) name));
        return service == null ? null
            : Class.forName("org.jboss.msc.service.ServiceController").getMethod("getState").invoke(service).toString();
    }
}
