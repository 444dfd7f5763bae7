package dev.lockstep.client;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The connection as a handler gets it: it cannot end the transaction, and closing it does nothing. */
@NullMarked
final class LentConnection implements InvocationHandler {
    private final Connection connection;

    private LentConnection(Connection connection) {
        this.connection = connection;
    }

    static Connection of(Connection connection) {
        return (Connection) Proxy.newProxyInstance(LentConnection.class.getClassLoader(), new Class<?>[] {Connection.class},
            new LentConnection(connection));
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        String name = method.getName();
        Object first = arguments == null ? null : arguments[0];
        if (name.equals("commit") || name.equals("rollback") && arguments == null
            || name.equals("setAutoCommit") && Boolean.TRUE.equals(first)) {
            throw new SQLException("a handler must not call " + name + ": its consumer ends the transaction", "2D000");
        }
        try {
            return switch (name) {
                case "close" -> null;
                case "equals" -> proxy == first;
                default -> method.invoke(connection, arguments);
            };
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
