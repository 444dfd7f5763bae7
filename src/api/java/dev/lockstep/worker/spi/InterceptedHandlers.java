package dev.lockstep.worker.spi;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.InterceptionType;
import jakarta.enterprise.inject.spi.Interceptor;
import jakarta.enterprise.inject.spi.Prioritized;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.Interceptors;
import jakarta.interceptor.InvocationContext;
import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Adds an innermost interceptor to handlers that have interceptors, so that the server can copy the logging context before those clear it.
 * Interceptors that only {@code beans.xml} enables still run inside it, because no priority can change that. For internal use.
 */
@NullMarked
public class InterceptedHandlers implements Extension {
    private static final ScopedValue<Runnable> AT_END = ScopedValue.newInstance();
    private static final Set<String> METHODS = Set.of("onMessage", "onMessages");

    // the container may discover types in several threads
    private volatile boolean isNeeded;

    /** For the container only. */
    public InterceptedHandlers() {
    }

    /** Calls a handler. If it has interceptors, {@code atEnd} runs inside them when its method has ended. */
    public static <T> T call(Callable<T> handler, Runnable atEnd) throws Exception {
        return ScopedValue.where(AT_END, atEnd).call(handler::call);
    }

    <T> void bind(@Observes @WithAnnotations(QueueHandler.class) ProcessAnnotatedType<T> event, BeanManager beans) {
        AnnotatedType<T> type = event.getAnnotatedType();
        Stream<Annotated> elements =
            Stream.concat(Stream.of(type), type.getMethods().stream().filter(InterceptedHandlers::isHandlerMethod));
        if (canBeExtended(type.getJavaClass())
            && elements.flatMap(element -> element.getAnnotations().stream()).anyMatch(annotation -> intercepts(annotation, beans))) {
            event.configureAnnotatedType().filterMethods(InterceptedHandlers::isHandlerMethod)
                .forEach(method -> method.add(new InnermostLiteral()));
            isNeeded = true;
        }
    }

    private static boolean isHandlerMethod(AnnotatedMethod<?> method) {
        int modifiers = method.getJavaMember().getModifiers();
        return METHODS.contains(method.getJavaMember().getName()) && Modifier.isPublic(modifiers) && !Modifier.isFinal(modifiers)
            && !method.isStatic();
    }

    /** A class that cannot be intercepted may still have a binding, as long as no interceptor is enabled for it. */
    private static boolean canBeExtended(Class<?> type) {
        return !Modifier.isFinal(type.getModifiers()) && !type.isSealed()
            && Stream.of(type.getDeclaredConstructors()).noneMatch(constructor -> Modifier.isPrivate(constructor.getModifiers()));
    }

    private static boolean intercepts(Annotation annotation, BeanManager beans) {
        Class<? extends Annotation> type = annotation.annotationType();
        return type == Interceptors.class || beans.isInterceptorBinding(type) || beans.isStereotype(type)
            && beans.getStereotypeDefinition(type).stream().anyMatch(part -> beans.isInterceptorBinding(part.annotationType()));
    }

    void addInterceptor(@Observes AfterBeanDiscovery discovery) {
        if (isNeeded) {
            discovery.addBean(new InnermostInterceptor());
        }
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @interface Innermost {
    }

    private static final class InnermostLiteral extends AnnotationLiteral<Innermost> implements Innermost {
        private static final long serialVersionUID = 1;
    }

    /** Implements the SPI, because annotations would turn {@code lockstep-api} into a bean archive. */
    private static final class InnermostInterceptor implements Interceptor<InnermostInterceptor>, Prioritized {
        @Override
        public @Nullable Object intercept(InterceptionType type, InnermostInterceptor instance, InvocationContext call) throws Exception {
            try {
                return call.proceed();
            } finally {
                AT_END.orElse(() -> { }).run();
            }
        }

        @Override
        public boolean intercepts(InterceptionType type) {
            return type == InterceptionType.AROUND_INVOKE;
        }

        @Override
        public Set<Annotation> getInterceptorBindings() {
            return Set.of(new InnermostLiteral());
        }

        @Override
        public int getPriority() {
            return Integer.MAX_VALUE;
        }

        @Override
        public InnermostInterceptor create(CreationalContext<InnermostInterceptor> creation) {
            return this;
        }

        @Override
        public void destroy(InnermostInterceptor instance, CreationalContext<InnermostInterceptor> creation) {
            creation.release();
        }

        @Override
        public Class<?> getBeanClass() {
            return InnermostInterceptor.class;
        }

        @Override
        public Set<Type> getTypes() {
            return Set.of(InnermostInterceptor.class, Object.class);
        }

        @Override
        public Class<? extends Annotation> getScope() {
            return Dependent.class;
        }

        @Override
        public Set<Annotation> getQualifiers() {
            return Set.of();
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
        public @Nullable String getName() {
            return null;
        }

        @Override
        public boolean isAlternative() {
            return false;
        }
    }
}
