package dev.lockstep.internal;

import jakarta.transaction.Transaction;
import java.lang.reflect.Proxy;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Tells a thread of the JTA transactions that begin on it, for which JTA has no listener. Payara may report one several times. */
@NullMarked
public final class TransactionStarts {
    private static final String WILDFLY = "org.wildfly.transaction.client.";
    private static final ScopedValue<Consumer<Transaction>> LISTENER = ScopedValue.newInstance();

    private TransactionStarts() {
    }

    /** Runs code, and passes its transactions to the listener alone. */
    public static <T> T observe(Consumer<Transaction> listener, Supplier<T> code) {
        return ScopedValue.where(LISTENER, listener).call(code::get);
    }

    /** Runs code whose transactions no listener gets. */
    public static <T> T hide(Supplier<T> code) {
        return observe(_ -> { }, code);
    }

    /** Reports the transaction of the current thread. */
    public static void report(Transaction transaction) {
        if (LISTENER.isBound()) {
            LISTENER.get().accept(transaction);
        }
    }

    /**
     * Has WildFly report each transaction, until the result is closed.
     *
     * @throws ClassNotFoundException on another server
     */
    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    public static AutoCloseable followWildFly(ClassLoader server) throws ReflectiveOperationException {
        Class<?> contexts = Class.forName(WILDFLY + "LocalTransactionContext", true, server);
        Class<?> listeners = Class.forName(WILDFLY + "CreationListener", true, server);
        Object context = contexts.getMethod("getCurrent").invoke(null);
        Object listener = Proxy.newProxyInstance(server, new Class<?>[] {listeners}, (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.getName().equals("equals") ? proxy == arguments[0] : method.invoke(listeners);
            }
            report((Transaction) arguments[0]);
            return null;
        });
        contexts.getMethod("registerCreationListener", listeners).invoke(context, listener);
        return () -> contexts.getMethod("removeCreationListener", listeners).invoke(context, listener);
    }
}
