package dev.lockstep.client;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The connection as a handler gets it: it cannot end the transaction, and closing it does nothing. Statements, results and metadata lead
 * back to it. They keep the interfaces of their driver.
 */
@NullMarked
final class LentConnection implements InvocationHandler {
    private static final ClassValue<Class<?>[]> INTERFACES = new ClassValue<>() {
        @Override
        protected Class<?>[] computeValue(Class<?> type) {
            Set<Class<?>> all = new LinkedHashSet<>();
            collect(type, all);
            return all.toArray(Class<?>[]::new);
        }

        private void collect(@Nullable Class<?> type, Set<Class<?>> all) {
            if (type == null) {
                return;
            }
            if (type.isInterface() && !type.isSealed() && Modifier.isPublic(type.getModifiers())
                && type.getModule().isExported(type.getPackageName())) {
                all.add(type);
            }
            List.of(type.getInterfaces()).forEach(inherited -> collect(inherited, all));
            collect(type.getSuperclass(), all);
        }
    };

    private final Object target;
    /** What has returned the target. */
    private final @Nullable LentConnection origin;
    private final LentConnection root;
    private final Object proxy;
    /** Of the root. Whatever ran after a refused {@code COMMIT} could be committed without its ack. */
    private volatile boolean hasEnded;

    private LentConnection(Object target, @Nullable LentConnection origin) {
        this.target = target;
        this.origin = origin;
        this.root = origin == null ? this : origin.root;
        this.proxy = Proxy.newProxyInstance(target.getClass().getClassLoader(), INTERFACES.get(target.getClass()), this);
    }

    static Connection of(Connection connection) {
        return (Connection) new LentConnection(connection, null).proxy;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public @Nullable Object invoke(Object self, Method method, Object @Nullable [] arguments) throws Throwable {
        String name = method.getName();
        Object first = arguments == null ? null : arguments[0];
        if (name.equals("equals")) {
            return self == first;
        }
        if (target instanceof Connection) {
            if (name.equals("commit") || name.equals("rollback") && arguments == null
                || name.equals("setAutoCommit") && Boolean.TRUE.equals(first)) {
                throw new SQLException("a handler must not call " + name + ": its consumer ends the transaction", "2D000");
            }
            if (name.equals("close")) {
                return null;
            }
        }
        if (root.hasEnded && name.startsWith("execute")) {
            throw new SQLException("the handler has ended its transaction, which only its consumer may do", "2D000");
        }
        try {
            Object result = method.invoke(target, arguments);
            Class<?> expected = name.equals("unwrap") ? (Class<?>) Objects.requireNonNull(first) : method.getReturnType();
            // a class of the driver cannot be wrapped. The guard in the database still holds
            boolean mayBeWrapped = expected.isInterface() || expected == Object.class;
            return mayBeWrapped && leadsToConnection(result) ? lent(result, name, expected) : result;
        } catch (InvocationTargetException e) {
            if (SqlFunctions.isRefusedCommit(e.getTargetException())) {
                root.hasEnded = true;
            }
            throw e.getTargetException();
        }
    }

    private static boolean leadsToConnection(@Nullable Object result) {
        return result instanceof Connection || result instanceof Statement || result instanceof ResultSet
            || result instanceof DatabaseMetaData;
    }

    @SuppressWarnings("ReferenceEquality")
    private Object lent(Object result, String method, Class<?> expected) {
        if (method.equals("getConnection") && expected.isInstance(root.proxy)) {
            return root.proxy;
        }
        for (LentConnection known = this; known != null; known = known.origin) {
            if (known.target == result) {
                return known.proxy;
            }
        }
        return new LentConnection(result, this).proxy;
    }
}
