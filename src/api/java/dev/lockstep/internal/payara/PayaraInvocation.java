package dev.lockstep.internal.payara;

import static dev.lockstep.internal.payara.PayaraApi.call;
import static dev.lockstep.internal.payara.PayaraApi.implement;

import dev.lockstep.internal.TransactionStarts;
import dev.lockstep.internal.payara.PayaraApi.Property;
import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Payara's record of the component that a thread is in. A connection joins the transaction that this record names, which need not be the
 * thread's, and {@code UserTransaction.begin()} takes in the connections that it lists.
 */
@NullMarked
public final class PayaraInvocation {
    private static final Optional<PayaraApi> API = PayaraApi.find();

    private final PayaraApi api;
    private final Object invocation;

    private PayaraInvocation(PayaraApi api, Object invocation) {
        this.api = api;
        this.invocation = invocation;
    }

    /** Empty on another server, and in a thread without a component, whose connections always join its transaction. */
    static Optional<PayaraInvocation> current() {
        return API.flatMap(api -> Optional.ofNullable(call(api.current, api.manager)).map(one -> new PayaraInvocation(api, one)));
    }

    /** Passes the invocation of each EJB call in the server to a listener, while its caller's is still current. This cannot be undone. */
    static void beforeEachEjbCall(Consumer<PayaraInvocation> listener) {
        API.ifPresent(api -> api.beforeEachCall(api.ejbCalls, call -> listener.accept(new PayaraInvocation(api, call))));
    }

    /** The same for each call of a servlet, a filter or a web listener, and for their tasks in a managed executor. */
    static void beforeEachWebCall(Consumer<PayaraInvocation> listener) {
        API.ifPresent(api -> api.beforeEachCall(api.webCalls, call -> listener.accept(new PayaraInvocation(api, call))));
    }

    /** Runs code that may end the thread's transaction, in a new invocation of the current component. */
    public static void runCall(Runnable code) {
        runInNew(() -> {
            current().ifPresent(PayaraInvocation::followTransaction);
            code.run();
        });
    }

    /** Runs code in a {@linkplain #enterNew new invocation}. */
    static void runInNew(Runnable code) {
        Runnable leave = enterNew();
        try {
            code.run();
        } finally {
            leave.run();
        }
    }

    /** Enters a new invocation of the current component, with the thread's transaction and no connections yet. The result leaves it. */
    static Runnable enterNew() {
        return current().map(PayaraInvocation::enterCopy).orElse(() -> { });
    }

    private Runnable enterCopy() {
        PayaraInvocation copy = new PayaraInvocation(api, Objects.requireNonNull(call(api.copy, invocation)));
        // Payara lists no connections for an invocation without an instance
        copy.set(api.instance, copy);
        copy.set(api.connections, copy.noConnections());
        copy.set(api.transaction, ofThread().orElse(null));
        keepConnectionsDuringCall();
        PayaraCloseListener.installInTransaction(api);
        call(api.push, api.manager, copy.invocation);
        return () -> {
            copy.forgetEndedTransaction();
            forgetEndedTransaction();
            call(api.pop, api.manager, copy.invocation);
        };
    }

    /** Puts {@link PayaraConnections} in front of the list that an EJB has. A task that runs again already has them. */
    void watchConnectionsOfEjb() {
        Object own = get(api.connections);
        if (own != null && !Proxy.isProxyClass(own.getClass())) {
            set(api.connections, providing(() -> {
                List<Object> open = PayaraApi.asList(call(api.listedConnections, own));
                return PayaraConnections.viewOf(api, open, () -> open);
            }));
        }
    }

    /** The same for a web component. Payara keeps its list in a table, under a key that a copy of the invocation shares. */
    void watchConnectionsOfWebComponent() {
        Object component = get(api.instance);
        if (component == null || component instanceof PayaraInvocation) {
            // it has no connections, or comes from enterNew
            return;
        }
        PayaraInvocation plain = new PayaraInvocation(api, Objects.requireNonNull(call(api.copy, invocation)));
        plain.set(api.instance, component);
        plain.set(api.connections, null);
        set(api.connections, providing(() ->
            PayaraConnections.viewOf(api, api.openConnections(plain.invocation), () -> api.connectionsToAdd(plain.invocation))));
    }

    /**
     * Hides the connections of this invocation's transaction from Payara until the invocation is current again. If a transaction has two,
     * Payara would let the second autocommit during a call, and also after one that has another transaction.
     */
    void keepConnectionsDuringCall() {
        forgetEndedTransaction();
        List<?> open = get(api.transaction) == null ? List.of() : api.openConnections(invocation);
        if (open.stream().noneMatch(api::isInLocalTransaction)) {
            return;
        }
        List<Object> others = new ArrayList<>(open);
        others.removeIf(api::isInLocalTransaction);
        Object own = get(api.connections);
        set(api.connections, implement(api.connectionList, (proxy, method, arguments) -> {
            if (!isCurrent()) {
                return others;
            }
            set(api.connections, own);
            return open;
        }));
    }

    @SuppressWarnings("ReferenceEquality") // this very invocation
    private boolean isCurrent() {
        return call(api.current, api.manager) == invocation;
    }

    /** When another invocation returns to this one, Payara enlists the open connections in its transaction, even if that has ended. */
    private void forgetEndedTransaction() {
        if (get(api.transaction) instanceof Transaction own && !isOpen(own)) {
            set(api.transaction, null);
        }
    }

    /** Empty if the transaction has ended, and only its callbacks still run. */
    private Optional<Transaction> ofThread() {
        try {
            return Optional.ofNullable(api.transactions.getTransaction()).filter(PayaraInvocation::isOpen);
        } catch (SystemException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean isOpen(Transaction transaction) {
        try {
            int status = transaction.getStatus();
            return status == Status.STATUS_ACTIVE || status == Status.STATUS_MARKED_ROLLBACK;
        } catch (SystemException e) {
            throw new IllegalStateException(e);
        }
    }

    boolean threadHasTransaction() {
        return ofThread().isPresent();
    }

    /** Whether it or one of its connections is in a transaction although the thread has none, as in a callback after a commit. */
    boolean isStale() {
        return !threadHasTransaction()
            && (get(api.transaction) != null || api.openConnections(invocation).stream().anyMatch(api::isInLocalTransaction));
    }

    Optional<ClassLoader> loaderOfComponent() {
        return Optional.ofNullable(get(api.instance)).map(component -> component.getClass().getClassLoader());
    }

    /** Has this invocation's connections join the thread's transaction, if there is one, until that has ended. */
    void followTransaction() {
        ofThread().ifPresent(transaction -> {
            try {
                if (!transaction.equals(get(api.transaction))) {
                    // sets the invocation's transaction, and enlists its open connections
                    api.transactions.resume(api.transactions.suspend());
                }
                // Payara takes the transaction away before it commits, or not at all
                aroundCommit(transaction, () -> set(api.transaction, transaction), () -> set(api.transaction, null));
            } catch (SystemException | InvalidTransactionException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    /**
     * Has the callbacks of the commit run in an invocation with their transaction, if the container begins one for this EJB call. Payara
     * reports no begin, but asks for the call's open connections right after it.
     */
    void followContainersTransaction() {
        Object own = get(api.connections);
        if (own == null) {
            return;
        }
        Optional<Transaction> ofCaller = ofThread();
        set(api.connections, implement(api.connectionList, (proxy, method, arguments) -> {
            set(api.connections, own);
            ofThread().filter(begun -> !ofCaller.equals(Optional.of(begun))).ifPresent(this::enterNewAtCommit);
            return method.invoke(own, arguments);
        }));
    }

    private void enterNewAtCommit(Transaction transaction) {
        List<Runnable> entered = new ArrayList<>();
        aroundCommit(transaction, () -> {
            if (!isCurrent()) {
                entered.add(enterNew());
            }
        }, () -> entered.forEach(Runnable::run));
    }

    /** Both run before the callbacks that are registered later. Before the commit the interposed ones come last, and after it first. */
    private void aroundCommit(Transaction transaction, Runnable before, Runnable after) {
        try {
            transaction.registerSynchronization(new TransactionCallbacks(before, () -> { }));
            api.registry.registerInterposedSynchronization(new TransactionCallbacks(() -> { }, after));
        } catch (RollbackException e) {
            System.getLogger(PayaraInvocation.class.getName()).log(System.Logger.Level.DEBUG, "the transaction can only roll back", e);
        } catch (SystemException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Runs code while the thread's transaction is suspended. The connections that are open stay in that transaction. */
    @Nullable Object suspending(Callable<@Nullable Object> code) throws Exception {
        if (!threadHasTransaction()) {
            return code.call();
        }
        Object own = get(api.transaction);
        Object connections = get(api.connections);
        Transaction suspended = api.transactions.suspend();
        set(api.connections, noConnections());
        try {
            return code.call();
        } finally {
            set(api.connections, connections);
            api.transactions.resume(suspended);
            set(api.transaction, own);
        }
    }

    /** Runs code, after which the {@code UserTransaction} is allowed exactly if it was before. */
    @Nullable Object keepingPermissions(Callable<@Nullable Object> code) throws Exception {
        Object before = get(api.permissions);
        try {
            return code.call();
        } finally {
            set(api.permissions, before);
        }
    }

    /** The tasks of a managed executor get a copy of the invocation, so each thread needs its own list. */
    private Object noConnections() {
        Map<Thread, List<Object>> open = new ConcurrentHashMap<>();
        return providing(() -> open.computeIfAbsent(Thread.currentThread(), thread -> PayaraConnections.choosing(api)));
    }

    /** Payara asks for the list whenever a transaction comes into the invocation, or returns to it. */
    private Object providing(Supplier<List<Object>> connections) {
        return implement(api.connectionList, (proxy, method, arguments) -> {
            PayaraCloseListener.installInTransaction(api);
            api.transactionOfThread().ifPresent(TransactionStarts::report);
            return connections.get();
        });
    }

    private @Nullable Object get(Property property) {
        return call(property.getter(), invocation);
    }

    private void set(Property property, @Nullable Object value) {
        call(property.setter(), invocation, value);
    }
}
