package dev.lockstep.internal.payara;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * One use of a pooled connection, until the application closes it. Payara records which component holds a connection, but several requests
 * may be in one component. The loan takes its place in that record.
 */
@NullMarked
final class PayaraLoan {
    private final PayaraApi api;
    private final Object connection;
    private final List<Object> list;
    private final Optional<PayaraHandle> jdbc;

    private PayaraLoan(PayaraApi api, Object connection, List<Object> list) {
        this.api = api;
        this.connection = connection;
        this.list = list;
        jdbc = PayaraCloseListener.install(api, connection).map(listener -> PayaraHandle.of(listener, latestHandle()));
    }

    /** @param list the open connections of the invocation that has just taken this one */
    static void begin(PayaraApi api, Object connection, List<Object> list) {
        PayaraApi.call(api.holder.setter(), connection, new PayaraLoan(api, connection, list));
    }

    /** Empty if a managed thread has closed the connection, if another is just taking it, or if its holder does not use Lockstep. */
    static Optional<PayaraLoan> of(PayaraApi api, Object connection) {
        return PayaraApi.call(api.holder.getter(), connection) instanceof PayaraLoan loan ? Optional.of(loan) : Optional.empty();
    }

    @SuppressWarnings("ReferenceEquality")
    boolean isOpenIn(List<Object> connections) {
        return list == connections && jdbc.map(PayaraHandle::isOpen).orElse(true);
    }

    /** Returns what the application holds. Calls on a JDBC connection fail once the loan has ended. */
    Object handle() {
        return jdbc.map(first -> first.whileOpen(latestHandle())).orElseGet(this::latestHandle);
    }

    /** Runs code while no other thread can return a JDBC connection to the pool. */
    boolean withoutReturn(BooleanSupplier code) {
        synchronized (jdbc.map(first -> first.listener().lock()).orElse(this)) {
            return code.getAsBoolean();
        }
    }

    private Object latestHandle() {
        return Objects.requireNonNull(PayaraApi.call(api.ofApplication, connection));
    }
}
