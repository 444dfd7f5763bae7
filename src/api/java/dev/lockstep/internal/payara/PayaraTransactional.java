package dev.lockstep.internal.payara;

import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.spi.AfterTypeDiscovery;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.BeforeBeanDiscovery;
import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.io.Serializable;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Has the connections of a {@code @Transactional} method join its transaction on Payara. Payara does that only for a method that a servlet
 * calls, and not during the commit. Elsewhere its messages would roll back, and its rows would stay.
 *
 * <p>The interceptors get their annotations here, so that they make no bean archive of {@code lockstep-api}. An application whose beans
 * use neither Lockstep nor Jakarta Messaging does not get them.
 */
@NullMarked
public class PayaraTransactional implements Extension {
    /** The priority that Jakarta Transactions prescribes for the server's interceptors. */
    private static final int OF_SERVER = Interceptor.Priority.PLATFORM_BEFORE + 200;
    private static final List<Class<?>> INTERCEPTORS = List.of(Outside.class, Suspending.class, Inside.class);
    private static final String BEGINS = PayaraTransactional.class.getName() + ".begins";
    private static final List<String> MESSAGING = List.of("dev.lockstep.step.Lockstep", "dev.lockstep.worker.spi.", "jakarta.jms.");

    // the container may discover types in several threads
    private final Set<ClassLoader> loaders = ConcurrentHashMap.newKeySet();
    private volatile boolean usesMessaging;

    /** For the container only. */
    public PayaraTransactional() {
    }

    void addInterceptors(@Observes BeforeBeanDiscovery discovery) {
        bind(discovery, Outside.class, OF_SERVER - 2, TxType.values());
        bind(discovery, Suspending.class, OF_SERVER - 1, TxType.REQUIRES_NEW, TxType.NOT_SUPPORTED);
        bind(discovery, Inside.class, OF_SERVER + 1, TxType.REQUIRED, TxType.REQUIRES_NEW);
    }

    private static void bind(BeforeBeanDiscovery discovery, Class<?> interceptor, int priority, TxType... types) {
        for (TxType type : types) {
            discovery.addAnnotatedType(interceptor, interceptor.getName() + "." + type).add(new InterceptorLiteral())
                .add(new PriorityLiteral(priority)).add(new TransactionalLiteral(type));
        }
    }

    void noteType(@Observes ProcessAnnotatedType<?> event) {
        AnnotatedType<?> type = event.getAnnotatedType();
        if (isOfServer(type.getJavaClass())) {
            return;
        }
        Optional.ofNullable(type.getJavaClass().getClassLoader()).ifPresent(loaders::add);
        if (!usesMessaging && usedTypes(type).map(Type::getTypeName).anyMatch(name -> MESSAGING.stream().anyMatch(name::contains))) {
            usesMessaging = true;
        }
    }

    /** Payara adds its own beans for Jakarta Messaging to each application. */
    private static boolean isOfServer(Class<?> type) {
        return INTERCEPTORS.contains(type) || type.getName().startsWith("org.glassfish.") || type.getName().startsWith("fish.payara.");
    }

    private static Stream<Type> usedTypes(AnnotatedType<?> type) {
        return Stream.of(type.getTypeClosure().stream(), type.getFields().stream().map(field -> field.getBaseType()),
            Stream.concat(type.getConstructors().stream(), type.getMethods().stream())
                .flatMap(callable -> callable.getParameters().stream()).map(parameter -> parameter.getBaseType())).flatMap(some -> some);
    }

    void applyIfUsed(@Observes AfterTypeDiscovery discovery) {
        if (usesMessaging) {
            PayaraComponents.include(loaders);
        } else {
            INTERCEPTORS.forEach(discovery.getInterceptors()::remove);
        }
    }

    /** Payara ends the transaction of an EJB in the invocation of its caller, which may have another one. */
    <T> void wrapObserver(@Observes ProcessObserverMethod<T, ?> event) {
        ObserverMethod<T> observer = event.getObserverMethod();
        if (usesMessaging && observer.getTransactionPhase() != TransactionPhase.IN_PROGRESS) {
            event.configureObserverMethod().notifyWith(fired -> PayaraInvocation.runInNew(() -> notify(observer, fired)));
        }
    }

    private static <T> void notify(ObserverMethod<T> observer, EventContext<T> fired) {
        try {
            observer.notify(fired);
        } finally {
            if (observer.getTransactionPhase() == TransactionPhase.BEFORE_COMPLETION) {
                ObserverFlush.run(observer.getBeanClass().getClassLoader());
            }
        }
    }

    /** Runs before Payara's interceptor, which goes on forbidding the {@code UserTransaction} if two calls of one bean overlap. */
    static class Outside implements Serializable {
        private static final long serialVersionUID = 1;

        @AroundInvoke
        @Nullable Object around(InvocationContext call) throws Exception {
            Optional<PayaraInvocation> invocation = PayaraInvocation.current();
            if (invocation.isEmpty()) {
                return call.proceed();
            }
            call.getContextData().put(BEGINS, !invocation.get().threadHasTransaction());
            Runnable leave = invocation.get().isStale() ? PayaraInvocation.enterNew() : () -> { };
            try {
                return invocation.get().keepingPermissions(call::proceed);
            } finally {
                leave.run();
            }
        }
    }

    /** Runs before Payara's interceptor, which would give the connections of the suspended transaction to the next one. */
    static class Suspending implements Serializable {
        private static final long serialVersionUID = 1;

        @AroundInvoke
        @Nullable Object around(InvocationContext call) throws Exception {
            Optional<PayaraInvocation> invocation = PayaraInvocation.current();
            call.getContextData().put(BEGINS, true);
            return invocation.isEmpty() ? call.proceed() : invocation.get().suspending(call::proceed);
        }
    }

    /** Runs after Payara's interceptor. */
    static class Inside implements Serializable {
        private static final long serialVersionUID = 1;

        @AroundInvoke
        @Nullable Object around(InvocationContext call) throws Exception {
            if (Boolean.TRUE.equals(call.getContextData().get(BEGINS))) {
                PayaraInvocation.current().ifPresent(PayaraInvocation::followTransaction);
            }
            return call.proceed();
        }
    }

    private static final class InterceptorLiteral extends AnnotationLiteral<Interceptor> implements Interceptor {
        private static final long serialVersionUID = 1;
    }

    private static final class PriorityLiteral extends AnnotationLiteral<Priority> implements Priority {
        private static final long serialVersionUID = 1;

        private final int priority;

        PriorityLiteral(int priority) {
            this.priority = priority;
        }

        @Override
        public int value() {
            return priority;
        }
    }

    private static final class TransactionalLiteral extends AnnotationLiteral<Transactional> implements Transactional {
        private static final long serialVersionUID = 1;

        private final TxType type;

        TransactionalLiteral(TxType type) {
            this.type = type;
        }

        @Override
        public TxType value() {
            return type;
        }

        @Override
        public Class<?>[] rollbackOn() {
            return new Class<?>[0];
        }

        @Override
        public Class<?>[] dontRollbackOn() {
            return new Class<?>[0];
        }
    }
}
