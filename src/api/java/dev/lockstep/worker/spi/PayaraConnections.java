package dev.lockstep.worker.spi;

import dev.lockstep.internal.OpenConnectionRepository;
import jakarta.transaction.Status;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The open connections of an invocation that Lockstep has entered. Payara goes through them to enlist them, so that leaves out those that
 * only read, or are in the middle of a transaction that the application commits itself. It also leaves out those that another thread or
 * invocation has closed. They stay in this list, although they may serve another request by now.
 */
@NullMarked
final class PayaraConnections extends AbstractList<Object> {
    private final PayaraApi api;
    private final @Nullable Object component;
    private final List<Object> open = new ArrayList<>();
    /** The application's handles of the JDBC connections without XA. */
    private final Map<Object, PayaraHandleRepository> handles = new HashMap<>();

    PayaraConnections(PayaraApi api, @Nullable Object component) {
        this.api = api;
        this.component = component;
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
        open.add(index, connection);
        Object handle = PayaraApi.call(api.ofApplication, connection);
        if (handle != null && OpenConnectionRepository.isJdbc(handle) && !api.supportsXa(connection)) {
            handles.put(connection, PayaraHandleRepository.of(Objects.requireNonNull(PayaraApi.call(api.lock, connection)), handle));
        }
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
        PayaraHandleRepository handle = handles.get(connection);
        return PayaraApi.call(api.holder, connection) == component && (handle == null || handle.isOpen());
    }

    /** Payara enlists without a lock, so the connection could be back in the pool by then. */
    private boolean enlistIfOwn(Object connection) {
        PayaraHandleRepository handle = handles.get(connection);
        if (handle == null || api.isEnlisted(connection)) {
            return isOwn(connection);
        }
        synchronized (handle.lock()) {
            if (!isOwn(connection)) {
                return false;
            }
            try {
                api.enlist(connection);
                return false;
            } catch (IllegalStateException refusal) {
                // Payara meets the same refusal, and handles it
                return true;
            }
        }
    }

    private List<Object> joining() {
        List<Object> own = open.stream().filter(this::isOwn).toList();
        Map<Object, Object> outside = new LinkedHashMap<>();
        for (Object one : own) {
            PayaraHandleRepository handle = handles.get(one);
            Object connection = handle == null ? PayaraApi.call(api.ofApplication, one) : handle.whileOpen();
            if (!api.isEnlisted(one) && connection != null && OpenConnectionRepository.isJdbc(connection)) {
                outside.put(one, connection);
            }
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
