package dev.lockstep.platform.jta;

import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Connects a {@link SuspensionWatch} to the listeners of WildFly's transaction client. */
@NullMarked
final class WildFlyHook implements ServerHook {
    private static final String CLIENT = "org.wildfly.transaction.client.";

    private interface Action {
        void run(Object[] arguments) throws ReflectiveOperationException, SystemException;
    }

    private final Thread thread = Thread.currentThread();
    private final Transaction transaction;
    private final Listener watch;
    private @Nullable Object creationListener;
    private boolean isRemoved;

    WildFlyHook(Transaction transaction, Listener watch) throws ReflectiveOperationException {
        this.transaction = transaction;
        this.watch = watch;
        Class<?> type = load("AssociationListener");
        transaction.getClass().getMethod("registerAssociationListener", type)
            .invoke(transaction, listener(type, arguments -> associationChanged((Boolean) arguments[1])));
    }

    static boolean fits(Transaction transaction) {
        return transaction.getClass().getName().startsWith(CLIENT);
    }

    @Override
    public void remove() throws ReflectiveOperationException {
        isRemoved = true;
        stopListening();
    }

    private void associationChanged(boolean isAssociated) throws ReflectiveOperationException {
        stopListening();
        if (!isAssociated) {
            watch.suspended();
            creationListener = listener(load("CreationListener"), arguments -> watch.begun((Transaction) arguments[0]));
            callContext("registerCreationListener", creationListener);
        }
    }

    private void stopListening() throws ReflectiveOperationException {
        if (creationListener != null) {
            callContext("removeCreationListener", creationListener);
            creationListener = null;
        }
    }

    private void callContext(String method, Object listener) throws ReflectiveOperationException {
        Class<?> context = load("LocalTransactionContext");
        context.getMethod(method, load("CreationListener")).invoke(context.getMethod("getCurrent").invoke(null), listener);
    }

    private Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(CLIENT + name, true, transaction.getClass().getClassLoader());
    }

    /** A listener that ignores the events of other threads. */
    @SuppressWarnings("ReferenceEquality")
    private Object listener(Class<?> type, Action action) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.getName().equals("equals") ? proxy == arguments[0] : method.invoke(action);
            }
            if (Thread.currentThread() == thread && !isRemoved) {
                action.run(arguments);
            }
            return null;
        });
    }
}
