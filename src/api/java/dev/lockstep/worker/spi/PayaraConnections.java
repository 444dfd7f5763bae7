package dev.lockstep.worker.spi;

import dev.lockstep.internal.OpenConnectionRepository;
import jakarta.transaction.Status;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The open connections of an invocation that Lockstep has entered. Payara goes through them to enlist them, so that leaves out those that
 * only read, or are in the middle of a transaction that the application commits itself. It also leaves out those that another invocation
 * has closed. They stay in this list, although they may serve another request by now.
 */
@NullMarked
final class PayaraConnections extends AbstractList<Object> {
    private final PayaraApi api;
    private final @Nullable Object component;
    private final List<Object> open = new ArrayList<>();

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
    }

    @Override
    public boolean remove(@Nullable Object connection) {
        return open.remove(connection);
    }

    @Override
    public void clear() {
        open.clear();
    }

    @Override
    public Iterator<Object> iterator() {
        // asking the connections can take long, and another thread may close one meanwhile
        Iterator<Object> joining = joining().stream().filter(this::isOwn).iterator();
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
        return PayaraApi.call(api.holder, connection) == component;
    }

    private List<Object> joining() {
        List<Object> own = open.stream().filter(this::isOwn).toList();
        Map<Object, Object> outside = new LinkedHashMap<>();
        for (Object one : own) {
            Object connection = PayaraApi.call(api.ofApplication, one);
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
