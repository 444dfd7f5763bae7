package dev.lockstep.platform.jta;

import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Connects a {@link SuspensionWatch} to Payara, whose transaction manager passes its calls to a delegate for each thread. This class wraps
 * the delegate of the handler's thread. Payara drops it at the end of every transaction, so resuming a suspended one puts it back.
 */
@NullMarked
@SuppressWarnings("ReferenceEquality")
final class PayaraHook implements ServerHook {
    private static final String PACKAGE = "com.sun.enterprise.transaction.";

    private final Thread thread = Thread.currentThread();
    private final Transaction transaction;
    private final Listener watch;
    private final TransactionManager manager;
    private final ThreadLocal<Object> delegates;
    private final ThreadLocal<?> current;
    private final Object delegate;
    private final Object wrapper;
    private Transaction lastSeen;
    private boolean isRemoved;

    @SuppressWarnings("unchecked")
    PayaraHook(Transaction transaction, Listener watch) throws ReflectiveOperationException {
        this.transaction = transaction;
        this.lastSeen = transaction;
        this.watch = watch;
        this.manager = read(transaction, "javaEETM", TransactionManager.class);
        this.delegates = read(manager, "delegates", ThreadLocal.class);
        this.current = read(manager, "transactions", ThreadLocal.class);
        this.delegate = delegates.get() == null ? read(manager, "delegate", Object.class) : delegates.get();
        this.wrapper = proxy("spi.JavaEETransactionManagerDelegate", (proxy, method, arguments) -> callDelegate(method, arguments));
        delegates.set(wrapper);
    }

    @Override
    public void remove() {
        isRemoved = true;
        if (delegates.get() == wrapper) {
            delegates.set(current.get() == null ? null : delegate);
        }
    }

    /** The delegate is not told of a new transaction, but is called before that can use a connection. */
    private @Nullable Object callDelegate(Method method, Object[] arguments) throws Throwable {
        if (current.get() instanceof Transaction second && second != transaction && second != lastSeen) {
            lastSeen = second;
            watch.begun(second);
        }
        if (method.getName().equals("resume") && Proxy.isProxyClass(arguments[0].getClass())
                && Proxy.getInvocationHandler(arguments[0]) instanceof Suspended suspended) {
            manager.resume(suspended.original);
            return null;
        }
        Object result = call(delegate, method, arguments);
        if (method.getName().equals("suspend") && result instanceof Transaction suspended) {
            watch.suspended();
            return proxy("api.JavaEETransaction", new Suspended(suspended));
        }
        return result;
    }

    /** Stands for a suspended transaction. Payara asks for its status before it resumes it. */
    private final class Suspended implements InvocationHandler {
        private final Transaction original;

        Suspended(Transaction original) {
            this.original = original;
        }

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            if (Thread.currentThread() == thread && !isRemoved) {
                delegates.set(wrapper);
            }
            return call(original, method, arguments);
        }
    }

    private Object proxy(String type, InvocationHandler handler) throws ClassNotFoundException {
        ClassLoader server = transaction.getClass().getClassLoader();
        return Proxy.newProxyInstance(server, new Class<?>[] {Class.forName(PACKAGE + type, true, server)}, handler);
    }

    private static @Nullable Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    private static <T> T read(Object owner, String name, Class<T> type) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        if (!field.trySetAccessible() || !type.isInstance(field.get(owner))) {
            throw new NoSuchFieldException(name);
        }
        return type.cast(field.get(owner));
    }
}
