package dev.lockstep.spring;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * Redirects the SQL of an open Hibernate session. Hibernate has no API for this, so a private field is replaced. A statement inspector
 * would miss {@code doWork}, and cannot be added to a session that Spring has opened.
 */
@NullMarked
@SuppressWarnings("ReferenceEquality")
final class HibernateConnection {
    private static final Set<String> TRANSACTION_CONTROL = Set.of("commit", "setAutoCommit", "close");

    private final Object owner;
    private final Field field;
    private final Connection original;
    private @Nullable Object replacement;

    private HibernateConnection(Object owner, Field field, Connection original) {
        this.owner = owner;
        this.field = field;
        this.original = original;
    }

    /** Returns null unless Hibernate's logical connection keeps the given connection in the expected field. */
    static @Nullable HibernateConnection find(Object logicalConnection, Connection original) {
        Field field = ReflectionUtils.findField(logicalConnection.getClass(), "physicalConnection", Connection.class);
        return field != null && field.trySetAccessible() && ReflectionUtils.getField(field, logicalConnection) == original
            ? new HibernateConnection(logicalConnection, field, original) : null;
    }

    /** Hibernate still ends the transaction on the original connection, which it does by itself when a flush fails at the commit. */
    void redirectTo(Connection target) {
        replacement = Proxy.newProxyInstance(target.getClass().getClassLoader(), target.getClass().getInterfaces(),
            (self, method, arguments) -> {
                String name = method.getName();
                boolean isControl = TRANSACTION_CONTROL.contains(name) || name.equals("rollback") && arguments == null;
                try {
                    return name.equals("equals") ? self == arguments[0] : method.invoke(isControl ? original : target, arguments);
                } catch (InvocationTargetException e) {
                    throw e.getTargetException();
                }
            });
        ReflectionUtils.setField(field, owner, replacement);
    }

    /** Does nothing if Hibernate has released the connection. */
    void restore() {
        if (replacement != null && ReflectionUtils.getField(field, owner) == replacement) {
            ReflectionUtils.setField(field, owner, original);
        }
    }
}
