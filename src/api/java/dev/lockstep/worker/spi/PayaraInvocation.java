package dev.lockstep.worker.spi;

import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Payara's record of the component that a thread is in. A connection joins the transaction that this record names, which need not be the
 * thread's, and {@code UserTransaction.begin()} takes in the connections that it lists.
 */
@NullMarked
final class PayaraInvocation {
    private static final Optional<Api> API = Api.find();

    private final Api api;
    private final Object invocation;

    /** Public members of Payara's {@code InvocationManager} and {@code ComponentInvocation}. */
    private record Api(Object manager, TransactionManager transactions, Class<?> connectionList, Method current, Method push, Method pop,
                       Method copy, Property instance, Property transaction, Property connections, Property permissions) {
        @SuppressWarnings("BanJNDI") // the name is a constant
        static Optional<Api> find() {
            Class<?> globals;
            try {
                globals = Class.forName("org.glassfish.internal.api.Globals");
            } catch (ClassNotFoundException onAnotherServer) {
                return Optional.empty();
            }
            try {
                Class<?> manager = Class.forName("org.glassfish.api.invocation.InvocationManager");
                Class<?> type = Class.forName("org.glassfish.api.invocation.ComponentInvocation");
                Class<?> list = Class.forName("org.glassfish.api.invocation.ResourceHandler");
                return Optional.of(new Api(globals.getMethod("get", Class.class).invoke(null, manager),
                    InitialContext.doLookup("java:appserver/TransactionManager"), list,
                    manager.getMethod("getCurrentInvocation"), manager.getMethod("preInvoke", type), manager.getMethod("postInvoke", type),
                    type.getMethod("clone"), Property.of(type, "Instance", Object.class), Property.of(type, "Transaction", Object.class),
                    Property.of(type, "ResourceHandler", list), Property.of(type, "TransactionOperationsManager", Object.class)));
            } catch (ReflectiveOperationException | NamingException e) {
                // without them, a handler's rows would be stored outside its transaction
                throw new IllegalStateException("Lockstep cannot give connections their transaction on this version of Payara", e);
            }
        }
    }

    private record Property(Method getter, Method setter) {
        static Property of(Class<?> owner, String name, Class<?> type) throws NoSuchMethodException {
            return new Property(owner.getMethod("get" + name), owner.getMethod("set" + name, type));
        }
    }

    private PayaraInvocation(Api api, Object invocation) {
        this.api = api;
        this.invocation = invocation;
    }

    /** Empty on another server, and in a thread without a component, whose connections always join its transaction. */
    static Optional<PayaraInvocation> current() {
        return API.flatMap(api -> Optional.ofNullable(call(api.current(), api.manager())).map(one -> new PayaraInvocation(api, one)));
    }

    /** Runs code that may end the thread's transaction, in a new invocation of the current component. */
    static void runCall(Runnable code) {
        runInNew(() -> {
            current().ifPresent(PayaraInvocation::followTransaction);
            code.run();
        });
    }

    /** Runs code in a new invocation of the current component, which has the thread's transaction and no connections yet. */
    static void runInNew(Runnable code) {
        current().ifPresentOrElse(outer -> outer.runInCopy(code), code);
    }

    private void runInCopy(Runnable code) {
        Object own = get(api.transaction());
        // at the return, Payara would enlist the open connections in it again, even if it has ended
        set(api.transaction(), null);
        try {
            new PayaraInvocation(api, Objects.requireNonNull(call(api.copy(), invocation))).run(code);
        } finally {
            set(api.transaction(), own);
        }
    }

    private void run(Runnable code) {
        // Payara lists no connections for an invocation without an instance
        set(api.instance(), code);
        set(api.connections(), noConnections());
        set(api.transaction(), ofThread().orElse(null));
        call(api.push(), api.manager(), invocation);
        try {
            code.run();
        } finally {
            call(api.pop(), api.manager(), invocation);
        }
    }

    /** Empty if the transaction has ended, and only its callbacks still run. */
    private Optional<Transaction> ofThread() {
        try {
            int status = api.transactions().getStatus();
            return status == Status.STATUS_ACTIVE || status == Status.STATUS_MARKED_ROLLBACK
                ? Optional.of(api.transactions().getTransaction()) : Optional.empty();
        } catch (SystemException e) {
            throw new IllegalStateException(e);
        }
    }

    boolean threadHasTransaction() {
        return ofThread().isPresent();
    }

    /** Has this invocation's connections join the thread's transaction, if there is one, until that has ended. */
    void followTransaction() {
        ofThread().ifPresent(transaction -> {
            try {
                if (!transaction.equals(get(api.transaction()))) {
                    // sets the invocation's transaction, and enlists its open connections
                    api.transactions().resume(api.transactions().suspend());
                }
                followUntilEnd(transaction);
            } catch (SystemException | InvalidTransactionException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    /** Payara takes the transaction away before it commits, or not at all. Callbacks that are registered later run after this one. */
    private void followUntilEnd(Transaction transaction) throws SystemException {
        try {
            transaction.registerSynchronization(new Synchronization() {
                @Override
                public void beforeCompletion() {
                    set(api.transaction(), transaction);
                }

                @Override
                public void afterCompletion(int status) {
                    set(api.transaction(), null);
                }
            });
        } catch (RollbackException e) {
            System.getLogger(PayaraInvocation.class.getName()).log(System.Logger.Level.DEBUG, "the transaction can only roll back", e);
        }
    }

    /** Runs code while the thread's transaction is suspended. The connections that are open stay in that transaction. */
    @Nullable Object suspending(Callable<@Nullable Object> code) throws Exception {
        if (!threadHasTransaction()) {
            return code.call();
        }
        Object own = get(api.transaction());
        Object connections = get(api.connections());
        Transaction suspended = api.transactions().suspend();
        set(api.connections(), noConnections());
        try {
            return code.call();
        } finally {
            set(api.connections(), connections);
            api.transactions().resume(suspended);
            set(api.transaction(), own);
        }
    }

    /** Runs code, after which the {@code UserTransaction} is allowed exactly if it was before. */
    @Nullable Object keepingPermissions(Callable<@Nullable Object> code) throws Exception {
        Object before = get(api.permissions());
        try {
            return code.call();
        } finally {
            set(api.permissions(), before);
        }
    }

    private Object noConnections() {
        List<Object> open = new ArrayList<>();
        return Proxy.newProxyInstance(api.connectionList().getClassLoader(), new Class<?>[] {api.connectionList()},
            (proxy, method, arguments) -> method.getDeclaringClass() == Object.class ? method.invoke(open, arguments) : open);
    }

    private @Nullable Object get(Property property) {
        return call(property.getter(), invocation);
    }

    private void set(Property property, @Nullable Object value) {
        call(property.setter(), invocation, value);
    }

    private static @Nullable Object call(Method method, Object owner, @Nullable Object... arguments) {
        try {
            return method.invoke(owner, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
