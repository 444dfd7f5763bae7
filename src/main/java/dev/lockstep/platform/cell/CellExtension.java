package dev.lockstep.platform.cell;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.context.spi.AlterableContext;
import jakarta.enterprise.context.spi.Contextual;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.BeforeBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.enterprise.inject.spi.configurator.AnnotatedParameterConfigurator;
import java.lang.annotation.Annotation;
import org.eclipse.microprofile.config.ConfigProvider;

/** Gives each cell its own instances of Lockstep's application-scoped beans, if there are several cells. */
public class CellExtension implements Extension {
    private static final String OWN = "dev.lockstep.";
    /** This extension also runs in applications that import Lockstep's services, and must leave the working cells alone then. */
    private static boolean isConfigured;

    private static synchronized void configureOnce() {
        if (!isConfigured) {
            Cell.configure(ConfigProvider.getConfig(Cell.class.getClassLoader()));
            isConfigured = true;
        }
    }

    void add(@Observes BeforeBeanDiscovery discovery) {
        configureOnce();
        if (Cell.areSeveral()) {
            discovery.addScope(CellScoped.class, true, false);
        }
    }

    /** Such a bean also observes the start and the end of its cell instead of the application's. */
    <T> void rescope(@Observes @WithAnnotations(ApplicationScoped.class) ProcessAnnotatedType<T> type) {
        if (Cell.areSeveral() && isOfCell(type.getAnnotatedType())) {
            type.configureAnnotatedType().remove(annotation -> annotation instanceof ApplicationScoped).add(CellScoped.Literal.INSTANCE)
                .methods().stream().flatMap(method -> method.params().stream()).forEach(CellExtension::rescope);
        }
    }

    private static boolean isOfCell(AnnotatedType<?> type) {
        return type.getJavaClass().getName().startsWith(OWN) && type.isAnnotationPresent(ApplicationScoped.class)
            && !type.isAnnotationPresent(ServerWide.class) && type.getJavaClass().getClassLoader() == Cell.class.getClassLoader();
    }

    private static void rescope(AnnotatedParameterConfigurator<?> parameter) {
        if (parameter.getAnnotated().isAnnotationPresent(Initialized.class)) {
            replace(parameter, Initialized.class, Initialized.Literal.of(CellScoped.class));
        } else if (parameter.getAnnotated().isAnnotationPresent(BeforeDestroyed.class)) {
            replace(parameter, BeforeDestroyed.class, BeforeDestroyed.Literal.of(CellScoped.class));
        }
    }

    private static void replace(AnnotatedParameterConfigurator<?> parameter, Class<? extends Annotation> old, Annotation replacement) {
        parameter.remove(annotation -> annotation.annotationType() == old).add(replacement);
    }

    void add(@Observes AfterBeanDiscovery discovery) {
        if (Cell.areSeveral()) {
            discovery.addContext(new CellContext());
        }
    }

    /** Finds the instances of the cell that the thread works for. They end with the application. */
    private static final class CellContext implements AlterableContext {
        @Override
        public Class<? extends Annotation> getScope() {
            return CellScoped.class;
        }

        @Override
        @SuppressWarnings("unchecked")
        public <T> T get(Contextual<T> bean, CreationalContext<T> creation) {
            return (T) Cell.current().bean(bean, () -> bean.create(creation));
        }

        @Override
        @SuppressWarnings("unchecked")
        public <T> T get(Contextual<T> bean) {
            return (T) Cell.current().bean(bean, () -> null);
        }

        @Override
        public boolean isActive() {
            return Cell.isBound();
        }

        @Override
        public void destroy(Contextual<?> bean) {
            throw new UnsupportedOperationException("beans end with their cell");
        }
    }
}
