package dev.lockstep.internal;

import jakarta.transaction.Transaction;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Tells a thread of the JTA transactions that begin on it, for which JTA has no listener. Payara may report one several times. */
@NullMarked
public final class TransactionStarts {
    private static final String WILDFLY = "org.wildfly.transaction.client.";
    /** Without an initial value, which would keep this class in each thread of the server. */
    private static final ThreadLocal<@Nullable Consumer<Transaction>> LISTENER = new ThreadLocal<>();

    private TransactionStarts() {
    }

    /** Runs code, and passes its transactions to the listener alone. */
    public static <T> T observe(Consumer<Transaction> listener, Supplier<T> code) {
        Consumer<Transaction> outer = LISTENER.get();
        LISTENER.set(listener);
        try {
            return code.get();
        } finally {
            LISTENER.set(outer);
        }
    }

    /** Runs code whose transactions no listener gets. */
    public static <T> T hide(Supplier<T> code) {
        return observe(any -> { }, code);
    }

    /** Reports the transaction of the current thread. */
    public static void report(Transaction transaction) {
        Optional.ofNullable(LISTENER.get()).ifPresent(listener -> listener.accept(transaction));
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
