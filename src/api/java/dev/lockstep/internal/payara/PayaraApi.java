package dev.lockstep.internal.payara;

import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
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
    final Method listedConnections;
    final Method current;
    final Method push;
    final Method pop;
    final Method copy;
    /** Returns the connection that the application holds. */
    final Method ofApplication;
    /** Returns the resource adapter's {@code ManagedConnection}. */
    final Method managed;
    final Method listen;
    /** Returns the pool's listener for the events of a connection, or null with XA. */
    final Method listenerOfPool;
    /** The component that holds a connection. Null once a managed thread has closed that. */
    final Property holder;
    final Object ejbCalls;
    final Object webCalls;
    final Property instance;
    final Property transaction;
    final Property connections;
    final Property permissions;

    private final Object connectionManager;
    private final Method openConnections;
    private final Method enlist;
    private final Method isEnlisted;
    private final Method supportsXa;
    private final Method connectionsToAdd;
    private final Method sharedHandles;
    private final Method connectionOfTransaction;
    private final Method enlistedOfPool;
    private final Method specification;
    private final Method pool;
    private final Property ofThread;
    private final Class<?>[] connectionListener;
    private final Class<?> listener;
    private final Class<?> registration;
    private final Method register;

    /** A property of an invocation, a connection or the transaction manager. */
    record Property(Method getter, Method setter) {
        static Property of(Class<?> owner, String name, Class<?> type) throws NoSuchMethodException {
            return new Property(owner.getMethod("get" + name), owner.getMethod("set" + name, type));
        }

        @Nullable Object whileNull(Object owner, Callable<@Nullable Object> code) throws Exception {
            Object before = call(getter, owner);
            call(setter, owner, (Object) null);
            try {
                return code.call();
            } finally {
                call(setter, owner, before);
            }
        }
    }

    @SuppressWarnings("BanJNDI") // the names are constants
    private PayaraApi(Method service) throws ReflectiveOperationException, NamingException {
        transactions = InitialContext.doLookup("java:appserver/TransactionManager");
        registry = InitialContext.doLookup("java:appserver/TransactionSynchronizationRegistry");

        Class<?> invocation = Class.forName(INVOCATIONS + "ComponentInvocation");
        connectionList = Class.forName(INVOCATIONS + "ResourceHandler");
        listedConnections = connectionList.getMethod("getResourceList");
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
        webCalls = kinds.getField("SERVLET_INVOCATION").get(null);
        listener = Class.forName(INVOCATIONS + "ComponentInvocationHandler");
        registration = Class.forName(INVOCATIONS + "RegisteredComponentInvocationHandler");
        register = invocations.getMethod("registerComponentInvocationHandler", kinds, registration);

        Class<?> ofConnections = Class.forName("com.sun.enterprise.transaction.api.JavaEETransactionManager");
        connectionManager = service.invoke(null, ofConnections);
        openConnections = ofConnections.getMethod("getExistingResourceList", Object.class, invocation);
        connectionsToAdd = ofConnections.getMethod("getResourceList", Object.class, invocation);
        Class<?> serversTransaction = Class.forName("com.sun.enterprise.transaction.api.JavaEETransaction");
        ofThread = Property.of(ofConnections, "CurrentTransaction", serversTransaction);
        connectionOfTransaction = serversTransaction.getMethod("getNonXAResource");
        enlistedOfPool = serversTransaction.getMethod("getResources", Object.class);
        Class<?> connection = Class.forName("com.sun.enterprise.transaction.spi.TransactionalResource");
        enlist = ofConnections.getMethod("enlistResource", Transaction.class, connection);
        isEnlisted = connection.getMethod("isEnlisted");
        supportsXa = connection.getMethod("supportsXA");
        holder = Property.of(connection, "ComponentInstance", Object.class);
        Class<?> pooled = Class.forName("com.sun.enterprise.resource.ResourceHandle");
        ofApplication = pooled.getMethod("getUserConnection");
        sharedHandles = pooled.getMethod("getShareCount");
        specification = pooled.getMethod("getResourceSpec");
        pool = specification.getReturnType().getMethod("getPoolInfo");
        managed = pooled.getMethod("getResource");
        listenerOfPool = pooled.getMethod("getListener");
        connectionListener = new Class<?>[] {listenerOfPool.getReturnType(),
            Class.forName("com.sun.appserv.connectors.internal.spi.BadConnectionEventListener")};
        listen = Class.forName("jakarta.resource.spi.ManagedConnection").getMethod("addConnectionEventListener", connectionListener[0]);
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

    List<Object> openConnections(Object invocation) {
        return asList(call(openConnections, connectionManager, call(instance.getter(), invocation), invocation));
    }

    /** The same, but Payara creates the list if it has none. */
    List<Object> connectionsToAdd(Object invocation) {
        return asList(call(connectionsToAdd, connectionManager, call(instance.getter(), invocation), invocation));
    }

    @SuppressWarnings("unchecked") // Payara's lists are raw
    static List<Object> asList(@Nullable Object list) {
        return list == null ? new ArrayList<>() : (List<Object>) list;
    }

    /** Counts the open handles of a connection with XA. */
    int sharedHandles(Object connection) {
        return (Integer) Objects.requireNonNull(call(sharedHandles, connection));
    }

    Object asConnectionListener(InvocationHandler events) {
        return Proxy.newProxyInstance(PayaraApi.class.getClassLoader(), connectionListener, events);
    }

    /** Whether the thread has a transaction, and the connection is in a different one. */
    boolean isInAnotherTransaction(Object connection) {
        return isInAnother(call(ofThread.getter(), connectionManager), connection);
    }

    /** Whether the invocation has a transaction, and the connection is in a different one. Without XA, it cannot be in both. */
    boolean isInSuspendedTransaction(Object connection) {
        Object invocation = call(current, manager);
        return invocation != null && !supportsXa(connection) && isInAnother(call(transaction.getter(), invocation), connection);
    }

    private boolean isInAnother(@Nullable Object own, Object connection) {
        if (own == null || !enlistedOfPool.getDeclaringClass().isInstance(own) || !isEnlisted(connection)) {
            return false;
        }
        Object enlisted = call(enlistedOfPool, own, call(pool, Objects.requireNonNull(call(specification, connection))));
        return !(enlisted instanceof Collection<?> some && some.contains(connection));
    }

    /** Unlike the transaction manager, this does not bring back what {@link #withoutTransaction} hides. */
    Optional<Transaction> transactionOfThread() {
        return Optional.ofNullable((Transaction) call(ofThread.getter(), connectionManager));
    }

    /** The connection without XA on which the thread's transaction commits. */
    Optional<Object> connectionOfThread() {
        return transactionOfThread().map(own -> call(connectionOfTransaction, own));
    }

    /** Runs code while neither the thread nor its invocation has a transaction. Unlike a suspension, this delists no connection. */
    @Nullable Object withoutTransaction(Callable<@Nullable Object> code) throws Exception {
        Object invocation = call(current, manager);
        return ofThread.whileNull(connectionManager, () -> invocation == null ? code.call() : transaction.whileNull(invocation, code));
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

    void beforeEachCall(Object kind, Consumer<Object> action) {
        Object own = implement(listener, (proxy, method, arguments) -> {
            if (method.getName().equals("beforePreInvoke")) {
                action.accept(arguments[2]);
            }
            return null;
        });
        call(register, manager, kind, implement(registration, (proxy, method, arguments) -> own));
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
