package dev.lockstep.platform.jta;

import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Notices when the application suspends a transaction, as for {@code REQUIRES_NEW}, and can keep the new transaction from committing. Only
 * WildFly has listeners for that. On other servers this class does nothing.
 */
@NullMarked
public final class SuspensionWatch {
    private static final String CLIENT = "org.wildfly.transaction.client.";
    /** The container suspends to create a bean, and Lockstep to commit a batch that has the calls of others too. */
    private static final List<String> EXEMPT_CALLERS = List.of("org.jboss.as.ejb3.tx.LifecycleCMTTxInterceptor",
        "dev.lockstep.platform.batch.", "dev.lockstep.platform.database.Transactions");

    private interface Action {
        void run(Object[] arguments) throws ReflectiveOperationException, SystemException;
    }

    private final Thread thread = Thread.currentThread();
    private final Transaction transaction;
    private final BooleanSupplier refusesNew;
    private @Nullable Object creationListener;
    private boolean wasSuspended;
    private boolean isClosed;

    /** {@code refusesNew} is asked when the application begins another transaction. If true, that one is marked for rollback. */
    public SuspensionWatch(Transaction transaction, BooleanSupplier refusesNew) {
        this.transaction = transaction;
        this.refusesNew = refusesNew;
        if (transaction.getClass().getName().startsWith(CLIENT)) {
            try {
                Class<?> type = load("AssociationListener");
                transaction.getClass().getMethod("registerAssociationListener", type)
                    .invoke(transaction, listener(type, arguments -> associationChanged((Boolean) arguments[1])));
            } catch (ReflectiveOperationException unknownVersion) {
                wasSuspended = true;
            }
        }
    }

    public boolean wasSuspended() {
        return wasSuspended;
    }

    /** WildFly suspends a transaction to commit it. After this call, the stack is no longer searched for who did. */
    public void expectCommit() {
        wasSuspended = true;
    }

    /** Must be called by the transaction's thread before it begins another transaction of its own. */
    public void close() {
        isClosed = true;
        try {
            stopListening();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private void associationChanged(boolean isAssociated) throws ReflectiveOperationException {
        stopListening();
        if (!isAssociated && (wasSuspended || !isExempt())) {
            wasSuspended = true;
            creationListener = listener(load("CreationListener"), arguments -> {
                if (!isExempt() && refusesNew.getAsBoolean()) {
                    ((Transaction) arguments[0]).setRollbackOnly();
                }
            });
            callContext("registerCreationListener", creationListener);
        }
    }

    private void stopListening() throws ReflectiveOperationException {
        if (creationListener != null) {
            callContext("removeCreationListener", creationListener);
            creationListener = null;
        }
    }

    private static boolean isExempt() {
        return StackWalker.getInstance()
            .walk(frames -> frames.anyMatch(frame -> EXEMPT_CALLERS.stream().anyMatch(frame.getClassName()::startsWith)));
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
            if (Thread.currentThread() == thread && !isClosed) {
                action.run(arguments);
            }
            return null;
        });
    }
}
