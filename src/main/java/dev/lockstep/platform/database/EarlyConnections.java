package dev.lockstep.platform.database;

import dev.lockstep.internal.OpenConnectionRepository;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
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
 * Chooses the open connections that {@code UserTransaction.begin()} takes in on WildFly. The server would take each that the caller has
 * opened and not closed itself: also one of a suspended transaction, or one that serves another thread by now. The commit or the rollback
 * of one transaction would then decide on the rows of another.
 */
@NullMarked
final class EarlyConnections {
    private static final System.Logger LOG = System.getLogger(EarlyConnections.class.getName());
    private static final String POOL = "org.jboss.jca.core.";
    private static final String MSC = "org.jboss.msc.service.";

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
        Class<?> registry = Class.forName(MSC + "ServiceRegistry");
        Class<?> controllers = Class.forName(MSC + "ServiceController");
        Method find = registry.getMethod("getService", Class.forName(MSC + "ServiceName"));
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

    /** The pool registers each connection with the server's tracker, together with a listener that hears of each {@code begin()}. */
    private void addFilter(Object manager) throws ReflectiveOperationException {
        Object tracker = call(manager, "getCachedConnectionManager");
        if (tracker == null) {
            return;
        }
        ClassLoader pool = manager.getClass().getClassLoader();
        Class<?> trackers = Class.forName(POOL + "api.connectionmanager.ccm.CachedConnectionManager", false, pool);
        Class<?> listeners = Class.forName(POOL + "connectionmanager.listener.ConnectionCacheListener", false, pool);
        Object listener = implement(listeners, (proxy, method, arguments) -> method.getName().equals("transactionStarted")
            ? forward(method, manager, joining((Collection<?>) arguments[0]))
            // so it equals the pool's own listener, under which connections were registered until now
            : forward(method, manager, arguments));
        Method setTracker = manager.getClass().getMethod("setCachedConnectionManager", trackers);
        setTracker.invoke(manager, implement(trackers, (proxy, method, arguments) -> {
            if (method.getName().equals("registerConnection") || method.getName().equals("unregisterConnection")) {
                arguments[0] = listener;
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

    private static List<Object> joining(Collection<?> records) throws ReflectiveOperationException {
        Map<Object, Connection> open = new LinkedHashMap<>();
        for (Object one : records) {
            if (!(Boolean) get(get(one, "getConnectionListener"), "isEnlisted")) {
                writableDriver((Connection) get(one, "getConnection")).ifPresent(driver -> open.put(one, driver));
            }
        }
        return OpenConnectionRepository.free(open);
    }

    /** Only the pool's handle knows that it is closed or read-only. */
    private static Optional<Connection> writableDriver(Connection handle) {
        try {
            return handle.isClosed() || handle.isReadOnly() ? Optional.empty() : Optional.of(DriverConnection.of(handle));
        } catch (SQLException isDestroyed) {
            return Optional.empty();
        }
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
