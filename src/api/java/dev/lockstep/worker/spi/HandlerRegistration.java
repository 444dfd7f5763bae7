package dev.lockstep.worker.spi;

import dev.lockstep.internal.NoObservers;
import dev.lockstep.internal.payara.PayaraInvocation;
import dev.lockstep.queues.Head;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A handler that a library registers at run time. It runs once the application of its class has started, until this is closed. */
@NullMarked
public final class HandlerRegistration implements AutoCloseable {
    private final HandlerDeployment deployment;

    /** A handler without a group that gets only the messages that it wants, and leaves the others in the queue. */
    public record Selecting(Predicate<Head> wanted, MessageHandler<Message> handler) implements MessageHandler<Message> {
        @Override
        public HandlerResult onMessage(Message message, HandlerContext context) throws Exception {
            return handler.onMessage(message, context);
        }
    }

    private HandlerRegistration(Class<?> type) {
        deployment = new HandlerDeployment() {
            @Override
            String deploymentName() {
                return HandlerRegistration.class.getName() + " " + type.getName();
            }

            @Override
            ClassLoader applicationLoader() {
                return Objects.requireNonNullElse(type.getClassLoader(), super.applicationLoader());
            }

            @Override
            List<QueueDefinition> queues() {
                return List.of();
            }
        };
    }

    /**
     * Starts a handler that is called without the context of any application.
     *
     * @param type names it in the log, the console and the metrics
     * @param options values of {@link QueueHandler} and {@link Retry} by their names, each of exactly its type
     * @throws IllegalArgumentException if an option is unknown or out of range
     * @throws IllegalStateException if the database pool is too small
     */
    public static HandlerRegistration start(Class<?> type, Map<String, ?> options, MessageHandler<Message> handler) {
        return start(type, options, handler, Runnable::run);
    }

    /**
     * Starts a handler that is called in a context.
     *
     * @param context runs each call, and the commit or rollback that follows it. It must do so on the calling thread
     */
    public static HandlerRegistration start(Class<?> type, Map<String, ?> options, MessageHandler<Message> handler, Executor context) {
        Map<String, Object> left = new HashMap<>(options);
        left.put("retry", annotation(Retry.class, left));
        QueueHandler all = annotation(QueueHandler.class, left);
        if (!left.isEmpty()) {
            throw new IllegalArgumentException("a handler has no option " + left.keySet());
        }
        if (handler instanceof Selecting && !all.group().isEmpty()) {
            throw new IllegalArgumentException("a handler with a group selects by where");
        }
        HandlerRegistration registration = new HandlerRegistration(type);
        HandlerHost.enter(registration.deployment, List.of(new DeployedHandler(type, all, null, handler, null, new NoObservers<>(),
            code -> context.execute(() -> PayaraInvocation.runCall(code)))));
        return registration;
    }

    /** Takes the values of the annotation out of the options. */
    private static <A> A annotation(Class<A> type, Map<String, Object> options) {
        Map<Method, Object> values = new HashMap<>();
        for (Method option : type.getDeclaredMethods()) {
            Object value = options.containsKey(option.getName()) ? options.remove(option.getName()) : option.getDefaultValue();
            if (!MethodType.methodType(option.getReturnType()).wrap().returnType().isInstance(value)) {
                throw new IllegalArgumentException("the option " + option.getName() + " must be a " + option.getReturnType()
                    .getSimpleName());
            }
            values.put(option, value);
        }
        values.put(Stream.of(Annotation.class.getMethods()).filter(one -> one.getReturnType() == Class.class).findAny().orElseThrow(),
            type);
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) ->
            values.containsKey(method) ? values.get(method) : method.invoke(values, arguments)));
    }

    /** Stops the handler, as at an undeployment. */
    @Override
    public void close() {
        HandlerHost.leave(deployment);
    }
}
