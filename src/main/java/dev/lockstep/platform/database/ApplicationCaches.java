package dev.lockstep.platform.database;

import dev.lockstep.platform.deployment.PayaraApplication;
import jakarta.persistence.Cache;
import jakarta.persistence.EntityManagerFactory;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Empties the second-level caches of an application's persistence units. Jakarta EE has no list of those units, so this asks the server,
 * through public methods. It uses reflection, because each server lacks the classes of the other.
 */
@NullMarked
public final class ApplicationCaches {
    private static final System.Logger LOG = System.getLogger(ApplicationCaches.class.getName());
    /** The capturing group matches the name of the deployed WAR, JAR or EAR. */
    private static final Pattern WILDFLY_UNIT = Pattern.compile("jboss\\.persistenceunit\\.\"([^/#]+)[^\"]*\"");

    private ApplicationCaches() {
    }

    /** Empties the caches of the application that contains this class. A failure is only logged. */
    public static void evict(Class<?> ofApplication) {
        try {
            for (EntityManagerFactory unit : units(ofApplication.getClassLoader())) {
                evict(unit, ofApplication);
            }
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            warn(ofApplication, e);
        }
    }

    private static void evict(EntityManagerFactory unit, Class<?> ofApplication) {
        try {
            Cache cache = unit.isOpen() ? unit.getCache() : null;
            if (cache != null) {
                cache.evictAll();
                // Hibernate's evictAll keeps collections, natural ids and query results
                Optional<Method> ofHibernate =
                    Stream.of(cache.getClass().getMethods()).filter(method -> method.getName().equals("evictAllRegions")).findAny();
                if (ofHibernate.isPresent()) {
                    ofHibernate.get().invoke(cache);
                }
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            warn(ofApplication, e);
        }
    }

    private static void warn(Class<?> ofApplication, Throwable failure) {
        LOG.log(System.Logger.Level.WARNING, "A commit of " + ofApplication.getName() + " got no answer, and the second-level caches of its"
            + " application could not be emptied. They may differ from the database until it is restarted", failure);
    }

    private static List<EntityManagerFactory> units(ClassLoader application) throws ReflectiveOperationException {
        Class<?> wildFly;
        try {
            wildFly = Class.forName("org.jboss.as.server.CurrentServiceContainer");
        } catch (ClassNotFoundException onAnotherServer) {
            return onPayara(application);
        }
        return onWildFly(wildFly.getMethod("getServiceContainer").invoke(null), application.getName() + ".");
    }

    /** @param module such as {@code deployment.shop.ear.web.war.} */
    private static List<EntityManagerFactory> onWildFly(Object services, String module) throws ReflectiveOperationException {
        Class<?> names = Class.forName("org.jboss.msc.service.ServiceName");
        Class<?> registry = Class.forName("org.jboss.msc.service.ServiceRegistry");
        Class<?> controllers = Class.forName("org.jboss.msc.service.ServiceController");
        Method canonical = names.getMethod("getCanonicalName");
        List<EntityManagerFactory> units = new ArrayList<>();
        for (Object name : (List<?>) registry.getMethod("getServiceNames").invoke(services)) {
            Matcher unit = WILDFLY_UNIT.matcher((String) canonical.invoke(name));
            // a class of a shared module may work for any application
            boolean isOwn = unit.matches() && (!module.startsWith("deployment.") || module.startsWith("deployment." + unit.group(1) + "."));
            Object service = isOwn ? registry.getMethod("getService", names).invoke(services, name) : null;
            if (service != null && controllers.getMethod("getState").invoke(service).toString().equals("UP")
                && get(controllers.getMethod("getValue").invoke(service), "getEntityManagerFactory") instanceof EntityManagerFactory own) {
                units.add(own);
            }
        }
        return units;
    }

    private static List<EntityManagerFactory> onPayara(ClassLoader application) throws ReflectiveOperationException {
        List<EntityManagerFactory> units = new ArrayList<>();
        for (PayaraApplication deployed : PayaraApplication.using(application)) {
            deployed.persistenceUnits().forEach(unit -> units.add((EntityManagerFactory) unit));
        }
        return units;
    }

    private static @Nullable Object get(Object owner, String getter) throws ReflectiveOperationException {
        return owner.getClass().getMethod(getter).invoke(owner);
    }
}
