package dev.lockstep.platform.database;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The column {@code payload} of a row for which memory is reserved. No other class may read that column, and only {@link PayloadRows} gives
 * out instances.
 */
@NullMarked
public final class ReservedPayload {
    /** Reads a value from the current row, which has a payload. */
    @FunctionalInterface
    public interface Reader<T> {
        T read(ResultSet row, ReservedPayload payload) throws SQLException;
    }

    private final ResultSet row;

    ReservedPayload(ResultSet row) {
        this.row = row;
    }

    /** As it is stored, so it may be encrypted. */
    public String text() throws SQLException {
        return Objects.requireNonNull(textOrNull());
    }

    /** The same for a query that may leave it out. */
    public @Nullable String textOrNull() throws SQLException {
        return row.getString("payload");
    }

    /** That of a timer. */
    public byte[] bytes() throws SQLException {
        return row.getBytes("payload");
    }
}
