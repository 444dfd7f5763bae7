package dev.lockstep.platform.deployment;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One deployment of an application on WildFly, as its services show it. */
@NullMarked
public final class WildFlyApplication {
    private static final String MODULE = "deployment.";
    private static final String MSC = "org.jboss.msc.service.";

    private final String name;
    /** WildFly removes this service with the deployment. A later deployment of the same name gets another. */
    private final @Nullable Object installation;

    private WildFlyApplication(String name) throws ReflectiveOperationException {
        this.name = name;
        this.installation = service(serviceName("unit", name, "INSTALL"));
    }

    /** Empty for a shared module, and on another server. */
    static Optional<WildFlyApplication> of(@Nullable ClassLoader loader) throws ReflectiveOperationException {
        String module = loader == null ? "" : String.valueOf(loader.getName());
        // the module of a part of an EAR has the name of the EAR, a dot, and its own
        for (int end = module.length(); module.startsWith(MODULE) && end > MODULE.length(); end = module.lastIndexOf('.', end - 1)) {
            String name = module.substring(MODULE.length(), end);
            if (service(serviceName("unit", name)) != null) {
                return Optional.of(new WildFlyApplication(name));
            }
        }
        return Optional.empty();
    }

    /**
     * Whether the application of this class starts or stops. WildFly says so before it stops the first component. False if the server does
     * not report it.
     */
    public static boolean isIncomplete(Class<?> type) {
        try {
            Optional<WildFlyApplication> application = of(type.getClassLoader());
            return application.isPresent() && !application.get().isComplete();
        } catch (ReflectiveOperationException | RuntimeException e) {
            return false;
        }
    }

    /** The same for all handlers of this deployment, and another for the next deployment. */
    Object identity() {
        return installation == null ? this : installation;
    }

    StartPhase phase() throws ReflectiveOperationException {
        if (hasState(installation, "REMOVED")) {
            return StartPhase.FAILED;
        }
        if (isComplete()) {
            return StartPhase.STARTED;
        }
        return hasFailedService() ? StartPhase.FAILED : StartPhase.STARTING;
    }

    private boolean isComplete() throws ReflectiveOperationException {
        return hasState(service(serviceName("unit", name, "deploymentCompleteService")), "UP");
    }

    /** A deployment that fails at boot, or in the deployment scanner, is not removed. */
    private boolean hasFailedService() throws ReflectiveOperationException {
        Method isParent = msc("ServiceName").getMethod("isParentOf", msc("ServiceName"));
        List<Object> parents = List.of(serviceName("unit", name), serviceName("subunit", name));
        for (Object candidate : (List<?>) msc("ServiceRegistry").getMethod("getServiceNames").invoke(services())) {
            for (Object parent : parents) {
                if ((Boolean) isParent.invoke(parent, candidate) && hasState(service(candidate), "START_FAILED")) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean hasState(@Nullable Object service, String state) throws ReflectiveOperationException {
        return service != null && msc("ServiceController").getMethod("getState").invoke(service).toString().equals(state);
    }

    private static Object serviceName(String... parts) throws ReflectiveOperationException {
        Object deployments = msc("ServiceName").getMethod("parse", String.class).invoke(null, "jboss.deployment");
        return msc("ServiceName").getMethod("append", String[].class).invoke(deployments, (Object) parts);
    }

    private static @Nullable Object service(Object serviceName) throws ReflectiveOperationException {
        return msc("ServiceRegistry").getMethod("getService", msc("ServiceName")).invoke(services(), serviceName);
    }

    private static Object services() throws ReflectiveOperationException {
        return Class.forName("org.jboss.as.server.CurrentServiceContainer").getMethod("getServiceContainer").invoke(null);
    }

    private static Class<?> msc(String type) throws ClassNotFoundException {
        return Class.forName(MSC + type);
    }
}
