package dev.lockstep.platform.deployment;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One deployment of an application in Payara's registry. */
@NullMarked
public final class PayaraApplication {
    private static final String GLOBALS = "org.glassfish.internal.api.Globals";
    private static final Set<String> MODULE_LOADERS =
        Set.of("org.glassfish.web.loader.WebappClassLoader", "org.glassfish.javaee.full.deployment.EarClassLoader");

    /** Payara's {@code ApplicationInfo}. */
    private final Object entry;

    private PayaraApplication(Object entry) {
        this.entry = entry;
    }

    /** The applications that this class loader belongs to. None on another server. */
    public static List<PayaraApplication> using(ClassLoader loader) throws ReflectiveOperationException {
        List<ClassLoader> ancestors = Stream.iterate(loader, Objects::nonNull, ClassLoader::getParent).toList();
        List<PayaraApplication> found = new ArrayList<>();
        for (Object entry : entries()) {
            // an EAR's class loader is a child of its libraries' loader, and the parent of its WARs' loaders
            if (get(entry, "getAppClassLoader") instanceof ClassLoader own
                && (ancestors.contains(own) || loader.equals(own.getParent()) || all(entry, "getClassLoaders").contains(loader))) {
                found.add(new PayaraApplication(entry));
            }
        }
        return found;
    }

    /** The names of the applications that this class loader does not belong to, without adapters and Payara's own. */
    public static List<String> namesBeside(ClassLoader loader) throws ReflectiveOperationException {
        List<Object> own = using(loader).stream().map(application -> application.entry).toList();
        List<String> names = new ArrayList<>();
        for (Object entry : entries()) {
            String name = String.valueOf(get(entry, "getName"));
            for (Object container : own.contains(entry) || name.startsWith("__") ? List.of() : all(entry, "getSniffers")) {
                if (get(container, "getModuleType") instanceof String type && (type.equals("web") || type.equals("ejb"))) {
                    names.add(name);
                }
            }
        }
        return names;
    }

    /** Whether Payara has created this class loader for a WAR or an EAR. */
    static boolean isModuleLoader(ClassLoader loader) {
        return MODULE_LOADERS.contains(loader.getClass().getName());
    }

    /** The same for all handlers of this deployment, and another for the next deployment. */
    Object identity() {
        return entry;
    }

    StartPhase phase() throws ReflectiveOperationException {
        if (!entries().contains(entry)) {
            return StartPhase.FAILED;
        }
        List<Object> parts = all(entry, "getModuleInfos");
        parts.add(entry);
        for (Object part : parts) {
            if (!Boolean.TRUE.equals(get(part, "isRunning"))) {
                return StartPhase.STARTING;
            }
        }
        return StartPhase.STARTED;
    }

    /**
     * Whether the server has begun to stop the application of this class. Payara stops its enterprise beans one by one, and gives no
     * earlier notice. False if the server does not report it.
     */
    public static boolean isStopping(Class<?> type) {
        try {
            for (PayaraApplication application : using(type.getClassLoader())) {
                if (application.hasStoppedBean()) {
                    return true;
                }
            }
            return false;
        } catch (ReflectiveOperationException | RuntimeException e) {
            return false;
        }
    }

    private boolean hasStoppedBean() throws ReflectiveOperationException {
        Class<?> kind = Class.forName("com.sun.ejb.containers.EjbContainerUtil");
        Object containers = Class.forName(GLOBALS).getMethod("get", Class.class).invoke(null, kind);
        Object descriptor = descriptor();
        for (Object bean : descriptor == null ? List.of() : all(descriptor, "getEjbDescriptors")) {
            Object container = kind.getMethod("getContainer", long.class).invoke(containers, get(bean, "getUniqueId"));
            if (container == null || Boolean.TRUE.equals(get(container, "isStopped"))
                || Boolean.TRUE.equals(get(container, "isUndeployed"))) {
                return true;
            }
        }
        return false;
    }

    private @Nullable Object descriptor() throws ReflectiveOperationException {
        return entry.getClass().getMethod("getMetaData", Class.class)
            .invoke(entry, Class.forName("com.sun.enterprise.deployment.Application"));
    }

    /** The entity manager factories of the application and its modules. */
    public List<Object> persistenceUnits() throws ReflectiveOperationException {
        Object descriptor = descriptor();
        if (descriptor == null) {
            return List.of();
        }
        List<Object> units = all(descriptor, "getEntityManagerFactories");
        for (Object module : all(descriptor, "getBundleDescriptors")) {
            units.addAll(all(module, "getEntityManagerFactories"));
        }
        return units;
    }

    private static List<Object> entries() throws ReflectiveOperationException {
        Class<?> globals;
        try {
            globals = Class.forName(GLOBALS);
        } catch (ClassNotFoundException onAnotherServer) {
            return List.of();
        }
        Class<?> registries = Class.forName("org.glassfish.internal.data.ApplicationRegistry");
        Object registry = globals.getMethod("get", Class.class).invoke(null, registries);
        List<Object> entries = new ArrayList<>();
        // the registry takes this lock for its changes, but not for its getters
        synchronized (registry) {
            for (Object name : all(registry, "getAllApplicationNames")) {
                entries.add(registries.getMethod("get", String.class).invoke(registry, name));
            }
        }
        return Collections.unmodifiableList(entries);
    }

    private static List<Object> all(Object owner, String getter) throws ReflectiveOperationException {
        return get(owner, getter) instanceof Collection<?> some ? new ArrayList<>(some) : new ArrayList<>();
    }

    private static @Nullable Object get(Object owner, String getter) throws ReflectiveOperationException {
        return owner.getClass().getMethod(getter).invoke(owner);
    }
}
