package dev.lockstep.worker.spi;

import dev.lockstep.internal.NoObservers;
import dev.lockstep.internal.payara.PayaraInvocation;
import jakarta.enterprise.concurrent.ContextService;
import jakarta.enterprise.concurrent.ManagedTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/**
 * A bean that extends this class registers the handlers of its deployment, and can stop and start them. A WAR needs none:
 * {@link HandlerDiscovery} finds its handlers. On WildFly, the deployment depends on the module {@code deployment.lockstep.war}.
 * <pre>
 * &#64;ApplicationScoped
 * public class OrderHandlers extends HandlerDeployment {
 * }
 * </pre>
 * Handlers run with the class loader and the naming context of their deployment. They are
 * stopped before anything else of it is.
 */
public abstract class HandlerDeployment implements Workers {
    private static final Map<String, String> IN_TRANSACTION = Map.of(ManagedTask.TRANSACTION, ManagedTask.USE_TRANSACTION_OF_EXECUTION_THREAD);

    @Inject
    private BeanManager beans;
    @Inject
    private Event<WorkerEvent> events;
    @Inject
    @Any
    private Instance<RequestContextController> requests;
    /** Of the instances of handlers, which end with the deployment. */
    private final Queue<CreationalContext<?>> creations = new ConcurrentLinkedQueue<>();

    /** For the container. */
    public HandlerDeployment() {
    }

    /** For a deployment that has no such bean. */
    HandlerDeployment(BeanManager beans) {
        this.beans = beans;
        this.events = beans.getEvent().select(WorkerEvent.class);
        this.requests = beans.createInstance().select(RequestContextController.class);
    }

    String deploymentName() {
        return getClass().getName();
    }

    ClassLoader applicationLoader() {
        return getClass().getClassLoader();
    }

    boolean takes(Class<?> handler) {
        return true;
    }

    List<QueueDefinition> queues() {
        return beanClasses(beans).stream().flatMap(type -> Stream.of(type.getAnnotationsByType(QueueDefinition.class))).toList();
    }

    static Set<Class<?>> beanClasses(BeanManager beans) {
        return beans.getBeans(Object.class, Any.Literal.INSTANCE).stream().map(Bean::getBeanClass).filter(Objects::nonNull)
            .collect(Collectors.toSet());
    }

    /** Registers the handlers. They take no message until the whole application has started, and none if its deployment fails. */
    protected void deploy(@Observes @Initialized(ApplicationScoped.class) Object started) throws NamingException {
        // in an EAR, the bean of an EJB module may get this event again for each WAR
        if (HandlerHost.deployments().contains(this)) {
            return;
        }
        // not injected: not every server does that for a class outside the deployment, such as one in the library folder of a Payara domain
        ContextService contexts = InitialContext.doLookup("java:comp/DefaultContextService");
        List<DeployedHandler> handlers = handlers(contexts);
        DataSourceAdvice.give(this, beanClasses(beans), !handlers.isEmpty());
        HandlerHost.enter(this, handlers);
    }

    /** The deployment is about to stop, so its handlers stop first. */
    protected void undeploy(@Observes @BeforeDestroyed(ApplicationScoped.class) Object stopping) {
        HandlerHost.leave(this);
        creations.forEach(CreationalContext::release);
        creations.clear();
    }

    @Override
    public void start(Class<?> handler) {
        HandlerHost.workers().start(handler);
    }

    @Override
    public void stop(Class<?> handler) {
        HandlerHost.workers().stop(handler);
    }

    @Override
    public void setConcurrency(Class<?> handler, int concurrency) {
        HandlerHost.workers().setConcurrency(handler, concurrency);
    }

    private List<DeployedHandler> handlers(ContextService contexts) {
        List<DeployedHandler> handlers = new ArrayList<>();
        for (Bean<?> bean : beans.getBeans(Object.class, Any.Literal.INSTANCE)) {
            Class<?> type = bean.getBeanClass();
            QueueHandler options = type.getAnnotation(QueueHandler.class);
            Scheduled schedule = type.getAnnotation(Scheduled.class);
            if (options != null && takes(type)) {
                ConfiguredOptions.warnOfTypos(type);
                typeOf(bean, ListHandler.class).or(() -> typeOf(bean, MessageHandler.class)).ifPresent(handler -> handlers.add(
                    new DeployedHandler(type, ConfiguredOptions.of(type, options), schedule == null ? null : ConfiguredOptions.of(type, schedule),
                        adapted(bean, handler), classifier(bean), observers(contexts), context(contexts))));
            }
        }
        return handlers;
    }

    private static Optional<Type> typeOf(Bean<?> bean, Class<?> raw) {
        return bean.getTypes().stream().filter(type -> type == raw || type instanceof ParameterizedType generic && generic.getRawType() == raw)
            .findFirst();
    }

    @SuppressWarnings("unchecked")
    private MessageHandler<Message> adapted(Bean<?> bean, Type type) {
        if (!(type instanceof ParameterizedType generic)) {
            String name = ((Class<?>) type).getSimpleName();
            throw new IllegalArgumentException("the handler " + bean.getBeanClass().getName()
                + " must say what it handles, as in " + name + "<Order> or " + name + "<Message>");
        }
        Type wanted = generic.getActualTypeArguments()[0];
        Function<Message, Object> read = message -> wanted == Message.class ? message : message.read(wanted);
        References references = new References(() -> reference(bean, type));
        if (generic.getRawType() == ListHandler.class) {
            return new ListAdapter((messages, context) -> references.call(handler ->
                ((ListHandler<Object>) handler).onMessages(messages.stream().map(read).collect(Collectors.toList()), context)));
        }
        return (message, context) -> references.call(handler -> ((MessageHandler<Object>) handler).onMessage(read.apply(message), context));
    }

    private Object reference(Bean<?> bean, Type type) {
        CreationalContext<?> creation = beans.createCreationalContext(bean);
        creations.add(creation);
        return beans.getReference(bean, type, creation);
    }

    private FailureClassifier classifier(Bean<?> bean) {
        if (!bean.getTypes().contains(FailureClassifier.class)) {
            return null;
        }
        FailureClassifier classifier = (FailureClassifier) reference(bean, FailureClassifier.class);
        return bean.getScope() != Dependent.class ? classifier : failure -> {
            synchronized (classifier) {
                return classifier.isRetryable(failure);
            }
        };
    }

    /** Calls at the same time have a reference to the bean each, and so their own instance of a dependent one. */
    private static final class References {
        private interface Call {
            HandlerResult on(Object handler) throws Exception;
        }

        private final Supplier<Object> more;
        private final Queue<Object> idle = new ConcurrentLinkedQueue<>();

        References(Supplier<Object> more) {
            this.more = more;
            // the first one now, so that a handler that cannot be created fails the deployment
            idle.add(more.get());
        }

        HandlerResult call(Call call) throws Exception {
            Object handler = Optional.ofNullable(idle.poll()).orElseGet(more);
            try {
                return call.on(handler);
            } finally {
                idle.add(handler);
            }
        }
    }

    /** Fires each event as a request of its own, except {@code STARTED}, which is part of the handler's. */
    private Consumer<WorkerEvent> observers(ContextService contexts) {
        if (beans.resolveObserverMethods(new WorkerEvent(null, null, null, null, null, 0, null, null)).isEmpty()) {
            return new NoObservers<>();
        }
        Executor context = context(contexts);
        return event -> {
            if (event.kind() == WorkerEvent.Kind.STARTED) {
                events.fire(event);
            } else {
                context.execute(() -> events.fire(event));
            }
        };
    }

    /**
     * Runs code with the class loader, the naming context and a request context of this deployment, in the transaction of the calling thread.
     * Calls at the same time have a proxy each: its controller knows only one request, and Payara changes its context in each call.
     */
    @SuppressWarnings("unchecked")
    private Executor context(ContextService contexts) {
        Supplier<Executor> proxies = contexts.createContextualProxy(() -> {
            RequestContextController request = requests.get();
            Executor inRequest = code -> inRequest(request, code);
            return contexts.createContextualProxy(inRequest, IN_TRANSACTION, Executor.class);
        }, IN_TRANSACTION, Supplier.class);
        Queue<Executor> idle = new ConcurrentLinkedQueue<>();
        return code -> {
            Executor proxy = Optional.ofNullable(idle.poll()).orElseGet(proxies);
            try {
                proxy.execute(code);
            } finally {
                idle.add(proxy);
            }
        };
    }

    private void inRequest(RequestContextController request, Runnable code) {
        boolean opened = request.activate();
        try {
            PayaraInvocation.runCall(code);
        } finally {
            if (opened) {
                request.deactivate();
            }
        }
    }
}
