package dev.lockstep.internal.payara;

import dev.lockstep.internal.OpenConnectionRepository;
import jakarta.transaction.Status;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The open connections of an invocation. Payara goes through them to enlist them, so that leaves out those that another thread or
 * invocation has closed. Payara would keep them, although they may serve another request by now. It also leaves out those of a
 * suspended transaction, whose rows would commit with the new one.
 */
@NullMarked
final class PayaraConnections extends AbstractList<Object> {
    private final PayaraApi api;
    private final List<Object> open;
    private final Supplier<List<Object>> forAdding;
    private final boolean chooses;

    private PayaraConnections(PayaraApi api, List<Object> open, Supplier<List<Object>> forAdding, boolean chooses) {
        this.api = api;
        this.open = open;
        this.forAdding = forAdding;
        this.chooses = chooses;
    }

    /** A new list. It also leaves out connections that only read, or are in a transaction that the application commits itself. */
    static PayaraConnections choosing(PayaraApi api) {
        List<Object> open = new ArrayList<>();
        return new PayaraConnections(api, open, () -> open, true);
    }

    /**
     * A view of Payara's own list.
     *
     * @param forAdding returns the same list, and creates it if Payara has none yet
     */
    static PayaraConnections viewOf(PayaraApi api, List<Object> open, Supplier<List<Object>> forAdding) {
        return new PayaraConnections(api, open, forAdding, false);
    }

    @Override
    public Object get(int index) {
        return open.get(index);
    }

    @Override
    public int size() {
        return open.size();
    }

    @Override
    public void add(int index, Object connection) {
        List<Object> list = forAdding.get();
        list.remove(connection);
        list.add(connection);
        PayaraLoan.begin(api, connection, list);
    }

    @Override
    public boolean remove(@Nullable Object connection) {
        return open.remove(connection);
    }

    @Override
    public void clear() {
        open.clear();
    }

    /** Payara passes an array of the list's size, and warns of each element that stays null. */
    @Override
    public <T> T[] toArray(T[] array) {
        return joining().toArray(Arrays.copyOf(array, 0));
    }

    @Override
    public Iterator<Object> iterator() {
        List<Object> chosen = joining();
        boolean enlists = chosen.stream().anyMatch(one -> !api.isEnlisted(one)) && StackWalker.getInstance()
            .walk(frames -> frames.skip(1).limit(1).anyMatch(caller -> caller.getMethodName().equals("enlistComponentResources")));
        // asking the connections can take long, and another thread may close one meanwhile
        Iterator<Object> joining = chosen.stream().filter(enlists ? this::enlistIfOwn : this::isOwn).iterator();
        return new Iterator<>() {
            private @Nullable Object last;

            @Override
            public boolean hasNext() {
                return joining.hasNext();
            }

            @Override
            public Object next() {
                last = joining.next();
                return last;
            }

            @Override
            public void remove() {
                open.remove(last);
            }
        };
    }

    private boolean isOwn(Object connection) {
        return PayaraLoan.of(api, connection).filter(loan -> loan.isOpenIn(open)).isPresent();
    }

    /** Payara enlists without a lock, so the connection could be back in the pool by then. Returns whether to leave it to Payara. */
    private boolean enlistIfOwn(Object connection) {
        return PayaraLoan.of(api, connection).filter(loan -> !api.isEnlisted(connection))
            .map(loan -> loan.withoutReturn(() -> isOwn(connection) && !enlist(connection))).orElseGet(() -> isOwn(connection));
    }

    private boolean enlist(Object connection) {
        try {
            api.enlist(connection);
            return true;
        } catch (IllegalStateException refusal) {
            // Payara meets the same refusal, and handles it
            return false;
        }
    }

    private List<Object> joining() {
        open.removeIf(one -> !isOwn(one));
        List<Object> own = open.stream().filter(one -> !api.isInSuspendedTransaction(one)).toList();
        return chooses ? choose(own) : own;
    }

    private List<Object> choose(List<Object> own) {
        Map<Object, Object> outside = new LinkedHashMap<>();
        for (Object one : own) {
            PayaraLoan.of(api, one).filter(loan -> loan.isOpenIn(open) && !api.isEnlisted(one)).map(PayaraLoan::handle)
                .filter(OpenConnectionRepository::isJdbc).ifPresent(handle -> outside.put(one, handle));
        }
        List<Object> free = OpenConnectionRepository.free(outside);
        if (api.registry.getTransactionStatus() == Status.STATUS_ACTIVE) {
            free.forEach(one -> keepCommitMode(Objects.requireNonNull(outside.get(one))));
        }
        return own.stream().filter(one -> !outside.containsKey(one) || free.contains(one)).toList();
    }

    /** Payara turns autocommit on at the end of a transaction. The application's own {@code commit()} would then throw. */
    private void keepCommitMode(Object connection) {
        OpenConnectionRepository.restorerOfManualCommit(connection).ifPresent(
            restore -> api.registry.registerInterposedSynchronization(new TransactionCallbacks(() -> { }, restore)));
    }
}
