package dev.lockstep.platform.database;

import dev.lockstep.internal.OpenConnectionRepository;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Chooses which connections that were opened before {@code UserTransaction.begin()} are enlisted in the transaction on WildFly. The server
 * would enlist every one that the caller has opened and not closed itself, even one of a suspended transaction, or one that another thread
 * now uses. The commit or rollback of one transaction would then decide on the rows of another.
 */
@NullMarked
final class EarlyConnections {
    private static final System.Logger LOG = System.getLogger(EarlyConnections.class.getName());
    private static final String POOL_PACKAGE = "org.jboss.jca.core.";
    private static final String SERVICE_PACKAGE = "org.jboss.msc.service.";

    private Runnable removal = () -> { };

    /** Does nothing on another server, or with {@code use-ccm=false}. Never fails the start. */
    void addFilter(DataSource database) {
        try {
            Object services = Class.forName("org.jboss.as.server.CurrentServiceContainer").getMethod("getServiceContainer").invoke(null);
            addFilter(connectionManager(services, database).orElseThrow(() -> new IllegalStateException("no service provides it")));
        } catch (ClassNotFoundException onAnotherServer) {
            LOG.log(System.Logger.Level.DEBUG, "this is no WildFly", onAnotherServer);
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "On this WildFly, UserTransaction.begin() may take in a connection of jdbc/lockstep that"
                + " belongs to another transaction. Close each connection in the method that opens it, and before a begin()", e);
        }
    }

    void removeFilter() {
        removal.run();
    }

    private static Optional<Object> connectionManager(Object services, DataSource database) throws ReflectiveOperationException {
        Class<?> registry = Class.forName(SERVICE_PACKAGE + "ServiceRegistry");
        Class<?> controllers = Class.forName(SERVICE_PACKAGE + "ServiceController");
        Method find = registry.getMethod("getService", Class.forName(SERVICE_PACKAGE + "ServiceName"));
        for (Object name : (List<?>) registry.getMethod("getServiceNames").invoke(services)) {
            Object controller = name.toString().contains(".data-source.") ? find.invoke(services, name) : null;
            Object service = controller == null ? null : controllers.getMethod("getService").invoke(controller);
            if (service != null && service.getClass().getName().endsWith("DataSourceService")
                    && database.equals(call(service, "getValue"))) {
                return Optional.of(((Object[]) get(get(service, "getDeploymentMD"), "getConnectionManagers"))[0]);
            }
        }
        return Optional.empty();
    }

    /** The pool registers each connection with the server's tracker, with a listener for {@code begin()}. This replaces that listener. */
    private void addFilter(Object manager) throws ReflectiveOperationException {
        Object tracker = call(manager, "getCachedConnectionManager");
        if (tracker == null) {
            return;
        }
        ClassLoader pool = manager.getClass().getClassLoader();
        Class<?> trackers = Class.forName(POOL_PACKAGE + "api.connectionmanager.ccm.CachedConnectionManager", false, pool);
        Class<?> listeners = Class.forName(POOL_PACKAGE + "connectionmanager.listener.ConnectionCacheListener", false, pool);
        Object listener = implement(listeners, (proxy, method, arguments) -> {
            if (method.getName().equals("transactionStarted")) {
                enlistChosen(method, manager, (Collection<?>) arguments[0]);
                return null;
            }
            // forwarding equals and hashCode lets it find connections that were registered with the pool's own listener
            return forward(method, manager, arguments);
        });
        Method setTracker = manager.getClass().getMethod("setCachedConnectionManager", trackers);
        setTracker.invoke(manager, implement(trackers, (proxy, method, arguments) -> {
            if (method.getName().equals("registerConnection") || method.getName().equals("unregisterConnection")) {
                arguments[0] = listener;
                // the lock of a PoolHandle
                synchronized (arguments[1]) {
                    return forward(method, tracker, arguments);
                }
            }
            return forward(method, tracker, arguments);
        }));
        removal = () -> {
            try {
                setTracker.invoke(manager, tracker);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        };
    }

    /** Holds one lock at a time, because two callers may list the same connections in different orders. */
    private static void enlistChosen(Method enlist, Object manager, Collection<?> records) throws Throwable {
        Map<Object, Connection> open = new LinkedHashMap<>();
        for (Object one : records) {
            if (!isEnlisted(one)) {
                handleOf(one).writableDriver().ifPresent(driver -> open.put(one, driver));
            }
        }
        int enlisted = 0;
        for (Object one : OpenConnectionRepository.free(open)) {
            PoolHandle chosen = handleOf(one);
            synchronized (chosen.lock()) {
                if (!isEnlisted(one) && chosen.writableDriver().isPresent()) {
                    enlist(enlist, manager, one, enlisted++ > 0);
                }
            }
        }
    }

    private static void enlist(Method enlist, Object manager, Object record, boolean isSecond) throws Throwable {
        try {
            forward(enlist, manager, List.of(record));
        } catch (Exception refusal) {
            if (isSecond || SecondDataSource.caused(refusal)) {
                LOG.log(System.Logger.Level.WARNING, "This transaction will fail: UserTransaction.begin() has found two open connections,"
                    + " and can take in only one. Close the other before begin(), or take both after it", refusal);
            }
            throw refusal;
        }
    }

    private static boolean isEnlisted(Object record) throws ReflectiveOperationException {
        return (Boolean) get(get(record, "getConnectionListener"), "isEnlisted");
    }

    private static PoolHandle handleOf(Object record) throws ReflectiveOperationException {
        return new PoolHandle(get(record, "getConnectionListener"), (Connection) get(record, "getConnection"));
    }

    private static Object implement(Class<?> type, InvocationHandler methods) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, methods);
    }

    private static @Nullable Object forward(Method method, Object target, @Nullable Object... arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static Object get(Object owner, String getter) throws ReflectiveOperationException {
        return Objects.requireNonNull(call(owner, getter), getter);
    }

    private static @Nullable Object call(Object owner, String getter) throws ReflectiveOperationException {
        return owner.getClass().getMethod(getter).invoke(owner);
    }
}
