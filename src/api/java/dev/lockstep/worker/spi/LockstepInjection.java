package dev.lockstep.worker.spi;

import dev.lockstep.step.Lockstep;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.Decorator;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.PassivationCapable;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import java.lang.annotation.Annotation;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Makes {@code @Inject Lockstep} work in an application that has no default bean of that type. The server finds this class as it finds
 * {@link HandlerDiscovery}. The library {@code lockstep-api} does not register it, so it does nothing in a program that brings that jar.
 *
 * <p>An application with qualified beans of the type, or with an {@code Instance<Lockstep>}, may depend on which beans exist. It gets the
 * server's bean only if it also has a plain {@code @Inject Lockstep}, which would otherwise fail its deployment.
 */
@NullMarked
public class LockstepInjection implements Extension {
    // the container may discover beans in several threads
    private volatile boolean hasDefaultBean;
    private volatile boolean choosesItself;
    private volatile boolean injectsDefault;

    /** For the container only. */
    public LockstepInjection() {
    }

    void noteBean(@Observes ProcessBean<?> event) {
        Bean<?> bean = event.getBean();
        if (bean instanceof ServerBean || bean instanceof Decorator || !bean.getTypes().contains(Lockstep.class)) {
            return;
        }
        if (isDefault(bean.getQualifiers())) {
            hasDefaultBean = true;
        } else {
            choosesItself = true;
        }
    }

    void noteInjection(@Observes ProcessInjectionPoint<?, ?> event) {
        InjectionPoint point = event.getInjectionPoint();
        if (point.getType().equals(Lockstep.class) && !point.isDelegate() && isDefault(point.getQualifiers())) {
            injectsDefault = true;
        } else if (isInstanceOfLockstep(point.getType())) {
            choosesItself = true;
        }
    }

    /** Comes last, so that the beans of other extensions are registered before this one. */
    void addBean(@Observes @Priority(Integer.MAX_VALUE) AfterBeanDiscovery discovery) {
        if (isWanted()) {
            discovery.addBean(new ServerBean());
        }
    }

    private boolean isWanted() {
        return !hasDefaultBean && (injectsDefault || !choosesItself);
    }

    private static boolean isDefault(Set<Annotation> qualifiers) {
        return qualifiers.stream().anyMatch(Default.class::isInstance);
    }

    /** Matches {@code Instance<Lockstep>} and {@code Instance<? extends Lockstep>}. */
    private static boolean isInstanceOfLockstep(Type type) {
        return type instanceof ParameterizedType generic && generic.getRawType() instanceof Class<?> raw
            && Instance.class.isAssignableFrom(raw) && generic.getActualTypeArguments()[0].getTypeName().endsWith(Lockstep.class.getName());
    }

    private final class ServerBean implements Bean<Lockstep>, PassivationCapable {
        /** Omits the type {@code Lockstep} if another extension has added such a bean since this one was registered. */
        @Override
        public Set<Type> getTypes() {
            return isWanted() ? Set.of(Lockstep.class, Object.class) : Set.of(Object.class);
        }

        @Override
        public Lockstep create(CreationalContext<Lockstep> creation) {
            return new LazyLockstep();
        }

        @Override
        public void destroy(Lockstep instance, CreationalContext<Lockstep> creation) {
            creation.release();
        }

        @Override
        public Set<Annotation> getQualifiers() {
            return Set.of(Default.Literal.INSTANCE, Any.Literal.INSTANCE);
        }

        @Override
        public Class<? extends Annotation> getScope() {
            return Dependent.class;
        }

        @Override
        public Class<?> getBeanClass() {
            return LockstepInjection.class;
        }

        @Override
        public String getId() {
            return ServerBean.class.getName();
        }

        @Override
        public @Nullable String getName() {
            return null;
        }

        @Override
        public Set<InjectionPoint> getInjectionPoints() {
            return Set.of();
        }

        @Override
        public Set<Class<? extends Annotation>> getStereotypes() {
            return Set.of();
        }

        @Override
        public boolean isAlternative() {
            return false;
        }
    }
}
