package dev.lockstep.internal.payara;

import static dev.lockstep.internal.payara.PayaraApi.call;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Passes the events of a JDBC connection on to Payara's pool. If a connection is closed inside another transaction than its own, the pool
 * would hand it out at once, with its uncommitted rows, or with XA fail and never get it back. So that transaction is hidden from the pool.
 */
@NullMarked
final class PayaraCloseListener implements InvocationHandler {
    /** It has a single listener, which each new one replaces. */
    private static final String JDBC_CONNECTION = "com.sun.gjc.spi.ManagedConnectionImpl";
    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    private final PayaraApi api;
    private final Object connection;
    private final Object ofPool;
    private volatile boolean isShared;

    private PayaraCloseListener(PayaraApi api, Object connection, Object ofPool) {
        this.api = api;
        this.connection = connection;
        this.ofPool = ofPool;
        isShared = api.supportsXa(connection);
    }

    /** Replaces the listener of the connection's previous use. Empty for the connections of other resource adapters. */
    static Optional<PayaraCloseListener> install(PayaraApi api, Object connection) {
        Object managed = call(api.managed, connection);
        if (managed == null || !managed.getClass().getName().equals(JDBC_CONNECTION)) {
            return Optional.empty();
        }
        return Optional.ofNullable(call(api.listenerOfPool, connection)).or(() -> listenerWithXa(managed)).map(ofPool -> {
            PayaraCloseListener listener = new PayaraCloseListener(api, connection, ofPool);
            call(api.listen, managed, api.asConnectionListener(listener));
            return listener;
        });
    }

    /** If Lockstep has used the transaction first, the application gets the same connection, and Payara does not list it. */
    static void installInTransaction(PayaraApi api) {
        api.connectionOfThread().ifPresent(connection -> install(api, connection));
    }

    private static Optional<Object> listenerWithXa(Object managed) {
        try {
            Field field = managed.getClass().getDeclaredField("listener");
            field.setAccessible(true);
            return Optional.ofNullable(field.get(managed)).map(found -> Proxy.isProxyClass(found.getClass())
                && Proxy.getInvocationHandler(found) instanceof PayaraCloseListener previous ? previous.ofPool : found);
        } catch (ReflectiveOperationException | RuntimeException e) {
            if (!HAS_WARNED.getAndSet(true)) {
                System.getLogger(PayaraCloseListener.class.getName()).log(System.Logger.Level.WARNING,
                    "On this version of Payara, close a connection of a pool with XA in the thread that took it: " + e);
            }
            return Optional.empty();
        }
    }

    /** While a thread holds this lock, the connection does not go back to the pool. */
    Object lock() {
        return ofPool;
    }

    /** Whether a connection with XA has an open handle. Within a transaction, Payara hands out further ones without notice. */
    boolean hasSharedHandle() {
        return isShared;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object[] arguments) throws Throwable {
        Callable<@Nullable Object> forward = () -> method.invoke(ofPool, arguments);
        try {
            return method.getName().equals("connectionClosed") ? connectionClosed(forward) : forward.call();
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private @Nullable Object connectionClosed(Callable<@Nullable Object> forward) throws Exception {
        synchronized (ofPool) {
            isShared = isShared && api.sharedHandles(connection) > 1;
            return api.isInAnotherTransaction(connection) ? api.withoutTransaction(forward) : forward.call();
        }
    }
}
