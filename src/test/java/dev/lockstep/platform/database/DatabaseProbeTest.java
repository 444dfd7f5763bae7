package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.lockstep.platform.OwnThreads;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

class DatabaseProbeTest {
    private static final int NETWORK_MILLIS = 30_000;

    private static <T> T fake(Class<T> type, InvocationHandler calls) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }

    private static void set(DatabaseProbe probe, String field, Object value) throws ReflectiveOperationException {
        Field resource = DatabaseProbe.class.getDeclaredField(field);
        resource.setAccessible(true);
        resource.set(probe, value);
    }

    /** Such a connection goes back to the pool. With the short limit of the probe, later calls would lose it in the middle of a statement. */
    @Test
    void restoresTheNetworkTimeoutAfterAStatementThatTookTooLong() throws Exception {
        AtomicInteger networkMillis = new AtomicInteger(NETWORK_MILLIS);
        PreparedStatement slow = fake(PreparedStatement.class, (proxy, method, values) -> {
            if (method.getName().equals("executeQuery")) {
                throw new SQLException("canceling statement due to user request", "57014");
            }
            return null;
        });
        Connection connection = fake(Connection.class, (proxy, method, values) -> switch (method.getName()) {
            case "prepareStatement" -> slow;
            case "getNetworkTimeout" -> networkMillis.get();
            case "setNetworkTimeout" -> {
                networkMillis.set((int) values[1]);
                yield null;
            }
            default -> null;
        });
        DatabaseProbe probe = new DatabaseProbe();
        set(probe, "database", fake(DataSource.class, (proxy, method, values) -> connection));
        set(probe, "schema", new Schema(Schema.IN_CODE));
        set(probe, "threads", new OwnThreads() {
            @Override
            public Thread newThread(Runnable task) {
                return new Thread(task);
            }
        });

        assertFalse(probe.answers());
        assertEquals(NETWORK_MILLIS, networkMillis.get());
    }
}
