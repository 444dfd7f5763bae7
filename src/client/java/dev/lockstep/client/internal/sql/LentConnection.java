package dev.lockstep.client.internal.sql;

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
 * The connection that a handler gets. It rejects commits and rollbacks, and ignores {@code close}. Statements, results and metadata are
 * wrapped too, so that they do not expose the real connection. For a list, it shows each statement to the {@link PushBatch}.
 */
@NullMarked
public final class LentConnection implements InvocationHandler {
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
    /** The wrapper whose method returned the target; null for the connection itself. */
    private final @Nullable LentConnection origin;
    private final LentConnection root;
    private final Object proxy;
    private final @Nullable PushBatch pushes;
    /** Set on the root after a rejected {@code COMMIT}. Later statements would run in a new transaction, which has no ack. */
    private volatile boolean hasEnded;

    private LentConnection(Object target, @Nullable LentConnection origin, @Nullable PushBatch pushes) {
        this.pushes = pushes;
        this.target = target;
        this.origin = origin;
        this.root = origin == null ? this : origin.root;
        this.proxy = Proxy.newProxyInstance(target.getClass().getClassLoader(), INTERFACES.get(target.getClass()), this);
    }

    public static Connection of(Connection connection, @Nullable PushBatch pushes) {
        return (Connection) new LentConnection(connection, null, pushes).proxy;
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
        if (pushes != null) {
            if (first == PushBatch.class) {
                return name.equals("unwrap") ? pushes : true;
            }
            announce(pushes, name, first);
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

    private static void announce(PushBatch pushes, String method, @Nullable Object first) throws SQLException {
        if (first instanceof String sql && (method.startsWith("prepare") || method.startsWith("execute") || method.equals("addBatch"))) {
            pushes.before(sql);
        } else if (method.equals("setSavepoint") || method.equals("rollback")
                || method.equals("unwrap") && first instanceof Class<?> type && !type.isInterface()) {
            pushes.close();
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
        return new LentConnection(result, this, pushes).proxy;
    }
}
