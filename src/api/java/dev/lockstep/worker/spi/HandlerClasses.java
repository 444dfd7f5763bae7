package dev.lockstep.worker.spi;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.NormalScope;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Stereotype;
import jakarta.enterprise.inject.Vetoed;
import java.lang.annotation.Annotation;
import java.lang.reflect.Modifier;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Diagnoses why a class with {@link QueueHandler} receives no messages. For internal use. */
@NullMarked
public final class HandlerClasses {
    private HandlerClasses() {
    }

    /** Whether the class is meant to get messages, and no deployment has registered it, or a class that takes its place. */
    public static boolean isLeftOut(Class<?> type) {
        return type.isAnnotationPresent(QueueHandler.class) && !Modifier.isAbstract(type.getModifiers())
            && !type.isAnnotationPresent(Vetoed.class) && !type.getPackage().isAnnotationPresent(Vetoed.class)
            && !type.isAnnotationPresent(Alternative.class) && HandlerHost.handlerTypes().stream().noneMatch(type::isAssignableFrom);
    }

    /** Describes the defect of an unregistered handler class and how to fix it; empty if the class itself is valid. */
    public static Optional<String> fault(Class<?> type) {
        if (!isHandler(type)) {
            return Optional.of(notRunning(type, "it must implement MessageHandler or ListHandler"));
        }
        return Stream.of(type.getAnnotations()).map(Annotation::annotationType).anyMatch(HandlerClasses::makesABean) ? Optional.empty()
            : Optional.of(notRunning(type, "it has no scope, so it is no CDI bean. Add @ApplicationScoped or @Dependent"));
    }

    /** Returns the explanation for an unregistered handler class that has no {@link #fault}. */
    public static String notFound(Class<?> type) {
        return notRunning(type, "no bean of it was found. It needs a constructor that CDI can call, and beans.xml must not exclude it. "
            + "Outside a WAR, its module also needs an @ApplicationScoped class that extends HandlerDeployment");
    }

    /** Formats the log message for a handler that is not running. */
    public static String notRunning(Class<?> type, String why) {
        return "The handler " + type.getName() + " does not run: " + why;
    }

    static boolean isHandler(Class<?> type) {
        return MessageHandler.class.isAssignableFrom(type) || ListHandler.class.isAssignableFrom(type);
    }

    private static boolean makesABean(Class<? extends Annotation> annotation) {
        return annotation == Dependent.class || annotation.isAnnotationPresent(NormalScope.class)
            || annotation.isAnnotationPresent(Stereotype.class) || annotation.getPackageName().equals("jakarta.ejb");
    }
}
