package dev.lockstep.worker.spi;

import jakarta.enterprise.inject.Vetoed;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.servlet.ServletContainerInitializer;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.HandlesTypes;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Registers the handlers of a WAR that has no {@link HandlerDeployment} bean, and refuses a WAR with a handler that cannot run. The server
 * finds this class through {@code META-INF/services}; on WildFly, the WAR's dependency on Lockstep must say {@code services="import"}.
 */
@NullMarked
@SuppressWarnings("BanJNDI") // the names are constants
@HandlesTypes(QueueHandler.class)
public class HandlerDiscovery implements ServletContainerInitializer {
    private static final System.Logger LOG = System.getLogger(HandlerDiscovery.class.getName());

    @Override
    public void onStartup(@Nullable Set<Class<?>> annotated, ServletContext context) {
        context.addListener(new Lifetime(annotated == null ? Set.of() : annotated, context.getClassLoader()));
    }

    /** Stands in for the bean. In an EAR it takes only the handlers of its own WAR, because other WARs see the rest, too. */
    @Vetoed
    static final class Found extends HandlerDeployment {
        private final ClassLoader war;
        private final String name;

        Found(BeanManager beans, ClassLoader war) throws NamingException {
            super(beans);
            this.war = war;
            this.name = InitialContext.<String>doLookup("java:app/AppName") + "/" + InitialContext.doLookup("java:module/ModuleName");
        }

        @Override
        String deploymentName() {
            return name;
        }

        @Override
        ClassLoader applicationLoader() {
            return war;
        }

        @Override
        boolean takes(Class<?> handler) {
            return war.equals(handler.getClassLoader()) && !HandlerHost.handlerTypes().contains(handler);
        }
    }

    /** Starts after the beans of the WAR, and stops before them. */
    @Vetoed
    private static final class Lifetime implements ServletContextListener {
        private final Set<Class<?>> annotated;
        private final ClassLoader war;
        private @Nullable Found found;

        Lifetime(Set<Class<?>> annotated, ClassLoader war) {
            this.annotated = annotated;
            this.war = war;
        }

        @Override
        public void contextInitialized(ServletContextEvent event) {
            BeanManager beans = beans();
            Set<Class<?>> beanClasses = beans == null ? Set.of() : HandlerDeployment.beanClasses(beans);
            List<Class<?>> starters = beanClasses.stream().filter(HandlerDeployment.class::isAssignableFrom).toList();
            refuseFaults(beanClasses);
            if (beans != null && starters.stream().noneMatch(this::isOwn)) {
                start(beans, event);
            }
            // the bean of another module may not have started yet
            Stream.concat(annotated.stream(), beanClasses.stream()).distinct().filter(HandlerClasses::isLeftOut)
                .filter(type -> isOwn(type) ? !beanClasses.contains(type) : starters.isEmpty())
                .forEach(type -> LOG.log(Level.ERROR, HandlerClasses.notFound(type)));
        }

        private void refuseFaults(Set<Class<?>> beanClasses) {
            String faults = annotated.stream().filter(this::isOwn).filter(HandlerClasses::isLeftOut)
                .filter(type -> !beanClasses.contains(type) || !HandlerClasses.isHandler(type))
                .flatMap(type -> HandlerClasses.fault(type).stream()).sorted().collect(Collectors.joining(". "));
            if (!faults.isEmpty()) {
                LOG.log(Level.ERROR, faults);
                // a server need not tell the beans of a failed deployment that they end
                HandlerHost.deployments().stream().filter(started -> isOwn(started.getClass())).forEach(started -> started.undeploy(this));
                throw new IllegalStateException(faults);
            }
        }

        private void start(BeanManager beans, ServletContextEvent event) {
            try {
                found = new Found(beans, war);
                found.deploy(event);
            } catch (NamingException e) {
                // on Payara this also runs in applications that have nothing to do with Lockstep
                if (!annotated.isEmpty()) {
                    throw new IllegalStateException("The handlers of this application cannot start", e);
                }
            }
        }

        private boolean isOwn(Class<?> type) {
            return war.equals(type.getClassLoader());
        }

        private static @Nullable BeanManager beans() {
            try {
                return InitialContext.doLookup("java:comp/BeanManager");
            } catch (NamingException withoutCdi) {
                return null;
            }
        }

        @Override
        public void contextDestroyed(ServletContextEvent event) {
            if (found != null) {
                found.undeploy(event);
            }
        }
    }
}
