package dev.lockstep.platform.security;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.ext.Provider;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.stream.Stream;

/** Reads the {@link RequiredLevel} and the {@link QueueFrom} of each route. The application does not start if a route lacks one. */
@Provider
public class RouteLevels implements DynamicFeature {
    /** The name of the parameter that names a queue. */
    static final String QUEUE = "queue";

    private static final String JERSEY = "org.glassfish.jersey.";

    @Override
    public void configure(ResourceInfo route, FeatureContext context) {
        if (isRoute(route.getResourceClass())) {
            of(route.getResourceClass(), route.getResourceMethod());
            requireParameter(route.getResourceClass(), route.getResourceMethod());
        }
    }

    /** Returns false for Jersey's own handlers of OPTIONS, which other servers do not report as routes. */
    static boolean isRoute(Class<?> resource) {
        return !resource.getName().startsWith(JERSEY);
    }

    /**
     * Returns the level of the method, or else of its class. {@code READ_ONLY} and {@code PUBLIC} on a class count only for its GET
     * methods, so that a new method that changes something does not become open by accident.
     */
    static AccessLevel of(Class<?> resource, Method method) {
        RequiredLevel ofMethod = method.getAnnotation(RequiredLevel.class);
        if (ofMethod != null) {
            return ofMethod.value();
        }
        RequiredLevel ofClass = resource.getAnnotation(RequiredLevel.class);
        if (ofClass == null || isForReading(ofClass.value()) && !method.isAnnotationPresent(GET.class)) {
            throw new IllegalStateException(resource.getName() + "." + method.getName() + " is a route without a @RequiredLevel");
        }
        return ofClass.value();
    }

    /** Only {@code NOWHERE} counts on a class, so that a new method does not become open to patterns by accident. */
    static QueueFrom.Source queueOf(Class<?> resource, Method method) {
        QueueFrom ofMethod = method.getAnnotation(QueueFrom.class);
        QueueFrom ofClass = resource.getAnnotation(QueueFrom.class);
        if (ofMethod == null && (ofClass == null || ofClass.value() != QueueFrom.Source.NOWHERE)) {
            throw new IllegalStateException(resource.getName() + "." + method.getName() + " is a route without a @QueueFrom");
        }
        return ofMethod == null ? QueueFrom.Source.NOWHERE : ofMethod.value();
    }

    /** A route that does not read the parameter which was checked would answer for all queues. */
    static void requireParameter(Class<?> resource, Method method) {
        QueueFrom.Source source = queueOf(resource, method);
        boolean isRead = switch (source) {
            case NOWHERE, CODE -> true;
            case PATH -> parameters(method, PathParam.class).anyMatch(parameter -> parameter.value().equals(QUEUE));
            case QUERY -> parameters(method, QueryParam.class).anyMatch(parameter -> parameter.value().equals(QUEUE));
        };
        if (!isRead) {
            throw new IllegalStateException(resource.getName() + "." + method.getName() + " has no parameter queue in its " + source);
        }
    }

    private static <A extends Annotation> Stream<A> parameters(Method method, Class<A> kind) {
        return Stream.of(method.getParameters()).flatMap(parameter -> Stream.ofNullable(parameter.getAnnotation(kind)));
    }

    private static boolean isForReading(AccessLevel level) {
        return level == AccessLevel.READ_ONLY || level == AccessLevel.PUBLIC;
    }
}
