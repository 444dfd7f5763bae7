package dev.lockstep.worker.spi;

import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The public members of Payara that {@link PayaraInvocation} calls by reflection. */
@NullMarked
final class PayaraApi {
    private static final String INVOCATIONS = "org.glassfish.api.invocation.";

    final Object manager;
    final TransactionManager transactions;
    final TransactionSynchronizationRegistry registry;
    final Class<?> connectionList;
    final Method current;
    final Method push;
    final Method pop;
    final Method copy;
    /** Returns the connection that the application holds. */
    final Method ofApplication;
    /** Returns the component that holds a connection, or null once that is closed. */
    final Method holder;
    /** Returns the object that a thread locks to give a connection without XA back to the pool. */
    final Method lock;
    final Property instance;
    final Property transaction;
    final Property connections;
    final Property permissions;

    private final Object connectionManager;
    private final Method openConnections;
    private final Method enlist;
    private final Method isEnlisted;
    private final Method supportsXa;
    private final Object ejbCalls;
    private final Class<?> listener;
    private final Class<?> registration;
    private final Method register;

    /** A property of a {@code ComponentInvocation}. */
    record Property(Method getter, Method setter) {
        static Property of(Class<?> owner, String name, Class<?> type) throws NoSuchMethodException {
            return new Property(owner.getMethod("get" + name), owner.getMethod("set" + name, type));
        }
    }

    @SuppressWarnings("BanJNDI") // the names are constants
    private PayaraApi(Method service) throws ReflectiveOperationException, NamingException {
        transactions = InitialContext.doLookup("java:appserver/TransactionManager");
        registry = InitialContext.doLookup("java:appserver/TransactionSynchronizationRegistry");

        Class<?> invocation = Class.forName(INVOCATIONS + "ComponentInvocation");
        connectionList = Class.forName(INVOCATIONS + "ResourceHandler");
        copy = invocation.getMethod("clone");
        instance = Property.of(invocation, "Instance", Object.class);
        transaction = Property.of(invocation, "Transaction", Object.class);
        connections = Property.of(invocation, "ResourceHandler", connectionList);
        permissions = Property.of(invocation, "TransactionOperationsManager", Object.class);

        Class<?> invocations = Class.forName(INVOCATIONS + "InvocationManager");
        manager = service.invoke(null, invocations);
        current = invocations.getMethod("getCurrentInvocation");
        push = invocations.getMethod("preInvoke", invocation);
        pop = invocations.getMethod("postInvoke", invocation);

        Class<?> kinds = Class.forName(INVOCATIONS + "ComponentInvocation$ComponentInvocationType");
        ejbCalls = kinds.getField("EJB_INVOCATION").get(null);
        listener = Class.forName(INVOCATIONS + "ComponentInvocationHandler");
        registration = Class.forName(INVOCATIONS + "RegisteredComponentInvocationHandler");
        register = invocations.getMethod("registerComponentInvocationHandler", kinds, registration);

        Class<?> ofConnections = Class.forName("com.sun.enterprise.transaction.api.JavaEETransactionManager");
        connectionManager = service.invoke(null, ofConnections);
        openConnections = ofConnections.getMethod("getExistingResourceList", Object.class, invocation);
        Class<?> connection = Class.forName("com.sun.enterprise.transaction.spi.TransactionalResource");
        enlist = ofConnections.getMethod("enlistResource", Transaction.class, connection);
        isEnlisted = connection.getMethod("isEnlisted");
        supportsXa = connection.getMethod("supportsXA");
        holder = connection.getMethod("getComponentInstance");
        Class<?> pooled = Class.forName("com.sun.enterprise.resource.ResourceHandle");
        ofApplication = pooled.getMethod("getUserConnection");
        lock = pooled.getMethod("getListener");
    }

    /** Empty on another server. */
    static Optional<PayaraApi> find() {
        Class<?> globals;
        try {
            globals = Class.forName("org.glassfish.internal.api.Globals");
        } catch (ClassNotFoundException onAnotherServer) {
            return Optional.empty();
        }
        try {
            return Optional.of(new PayaraApi(globals.getMethod("get", Class.class)));
        } catch (ReflectiveOperationException | NamingException e) {
            // without them, a handler's rows would be stored outside its transaction
            throw new IllegalStateException("Lockstep cannot give connections their transaction on this version of Payara", e);
        }
    }

    List<?> openConnections(Object invocation) {
        return call(openConnections, connectionManager, call(instance.getter(), invocation), invocation) instanceof List<?> open
            ? open : List.of();
    }

    boolean isEnlisted(Object connection) {
        return Boolean.TRUE.equals(call(isEnlisted, connection));
    }

    boolean supportsXa(Object connection) {
        return Boolean.TRUE.equals(call(supportsXa, connection));
    }

    /** Whether it is in a transaction, without XA. */
    boolean isInLocalTransaction(Object connection) {
        return isEnlisted(connection) && !supportsXa(connection);
    }

    /** Enlists it in the transaction of the current invocation. */
    void enlist(Object connection) {
        call(enlist, connectionManager, call(transaction.getter(), Objects.requireNonNull(call(current, manager))), connection);
    }

    void beforeEachEjbCall(Consumer<Object> action) {
        Object own = implement(listener, (proxy, method, arguments) -> {
            if (method.getName().equals("beforePreInvoke")) {
                action.accept(arguments[2]);
            }
            return null;
        });
        call(register, manager, ejbCalls, implement(registration, (proxy, method, arguments) -> own));
    }

    static Object implement(Class<?> type, InvocationHandler methods) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) ->
            method.getDeclaringClass() == Object.class ? method.invoke(methods, arguments) : methods.invoke(proxy, method, arguments));
    }

    static @Nullable Object call(Method method, Object owner, @Nullable Object... arguments) {
        try {
            return method.invoke(owner, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
