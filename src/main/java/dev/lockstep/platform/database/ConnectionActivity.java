package dev.lockstep.platform.database;

import java.lang.reflect.Field;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.PGStream;
import org.postgresql.core.QueryExecutorBase;
import org.postgresql.core.VisibleBufferedInputStream;

/**
 * Tells whether anybody has used a connection since a mark, without asking the database. Neither JDBC nor the driver counts statements. But
 * each response ends with the status of the transaction, which stays in the driver's buffer after it was read. The mark replaces that
 * spent byte. With a driver that works differently, the connection always counts as used.
 */
@NullMarked
public final class ConnectionActivity {
    private static final byte IN_TRANSACTION = 'T';
    private static final byte MARK = -1;
    private static final @Nullable Field STREAM = field(QueryExecutorBase.class, "pgStream");
    private static final @Nullable Field INPUT = field(PGStream.class, "pgInput");

    private final @Nullable VisibleBufferedInputStream input;
    private int markedAt = -1;

    public ConnectionActivity(PGConnection connection) {
        this.input = inputOf(connection);
    }

    /** The caller must own the connection. Has no effect unless its transaction is open and has not failed. */
    public void mark() {
        int last = input == null ? -1 : input.getIndex() - 1;
        if (input != null && last >= 0 && input.getBuffer()[last] == IN_TRANSACTION) {
            input.getBuffer()[last] = MARK;
            markedAt = last;
        }
    }

    public boolean wasUsedSinceMark() {
        return input == null || markedAt < 0 || input.getIndex() != markedAt + 1 || input.getBuffer()[markedAt] != MARK;
    }

    private static @Nullable Field field(Class<?> type, String name) {
        try {
            Field field = type.getDeclaredField(name);
            return field.trySetAccessible() ? field : null;
        } catch (NoSuchFieldException unknownDriver) {
            return null;
        }
    }

    private static @Nullable VisibleBufferedInputStream inputOf(PGConnection connection) {
        try {
            return STREAM != null && INPUT != null && connection instanceof BaseConnection base
                && INPUT.get(STREAM.get(base.getQueryExecutor())) instanceof VisibleBufferedInputStream buffered ? buffered : null;
        } catch (IllegalAccessException | IllegalArgumentException unknownDriver) {
            return null;
        }
    }
}
