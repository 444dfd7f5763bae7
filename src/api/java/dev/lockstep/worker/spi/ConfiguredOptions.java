package dev.lockstep.worker.spi;

import dev.lockstep.step.Typos;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * The options of a handler, as its annotation and the configuration of its deployment say. The names are formed as in MicroProfile Fault
 * Tolerance.
 */
final class ConfiguredOptions implements InvocationHandler {
    private final Config config = ConfigProvider.getConfig();
    private final Class<?> handler;
    private final Annotation annotation;

    private ConfiguredOptions(Class<?> handler, Annotation annotation) {
        this.handler = handler;
        this.annotation = annotation;
    }

    static <A extends Annotation> A of(Class<?> handler, A annotation) {
        Class<? extends Annotation> type = annotation.annotationType();
        @SuppressWarnings("unchecked")
        A configured = (A) Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, new ConfiguredOptions(handler, annotation));
        return configured;
    }

    /** Warns of the properties that are meant for the handler, but name none of its options. */
    static void warnOfTypos(Class<?> handler) {
        Config config = ConfigProvider.getConfig();
        Typos.checkOptions(handler, List.of(QueueHandler.class, Retry.class, Scheduled.class), () -> config.getPropertyNames().iterator(),
            name -> config.getOptionalValue(name, String.class));
    }

    @Override
    public Object invoke(Object proxy, Method option, Object[] arguments) throws ReflectiveOperationException {
        Object annotated = option.invoke(annotation, arguments);
        if (annotated instanceof Annotation nested) {
            return of(handler, nested);
        }
        if (option.getDeclaringClass() != annotation.annotationType()) {
            return annotated;
        }
        String name = handler.getName() + "/" + annotation.annotationType().getSimpleName() + "/" + option.getName();
        Class<?> type = MethodType.methodType(option.getReturnType()).wrap().returnType();
        return config.getOptionalValue(name, type).map(Object.class::cast).orElse(annotated);
    }
}
