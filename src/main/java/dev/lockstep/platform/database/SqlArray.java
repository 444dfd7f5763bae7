package dev.lockstep.platform.database;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Collection;
import java.util.UUID;
import java.util.function.Function;

/**
 * An array parameter of a {@link Pipeline}: one placeholder with one value for each row of a set-based statement. Each factory method
 * takes the values themselves, or a collection and the function that reads one value from each element. Values may be null.
 */
public record SqlArray(String type, Object[] elements) {

    public static SqlArray bigints(Collection<Long> values) {
        return bigints(values, Function.identity());
    }

    public static <T> SqlArray bigints(Collection<T> rows, Function<T, Long> column) {
        return new SqlArray("bigint", values(rows, column, new Long[rows.size()]));
    }

    public static SqlArray texts(Collection<String> values) {
        return texts(values, Function.identity());
    }

    public static <T> SqlArray texts(Collection<T> rows, Function<T, String> column) {
        return new SqlArray("text", values(rows, column, new String[rows.size()]));
    }

    public static SqlArray uuids(Collection<UUID> values) {
        return uuids(values, Function.identity());
    }

    public static <T> SqlArray uuids(Collection<T> rows, Function<T, UUID> column) {
        return new SqlArray("uuid", values(rows, column, new UUID[rows.size()]));
    }

    public static <T> SqlArray booleans(Collection<T> rows, Function<T, Boolean> column) {
        return new SqlArray("boolean", values(rows, column, new Boolean[rows.size()]));
    }

    public static <T> SqlArray instants(Collection<T> rows, Function<T, Instant> column) {
        Function<T, String> text = column.andThen(at -> at == null ? null : at.atOffset(ZoneOffset.UTC).toString());
        return new SqlArray("timestamptz", values(rows, text, new String[rows.size()]));
    }

    public static <T> SqlArray bytes(Collection<T> rows, Function<T, byte[]> column) {
        return new SqlArray("bytea", values(rows, column, new byte[rows.size()][]));
    }

    private static <T, V> V[] values(Collection<T> rows, Function<T, V> column, V[] values) {
        int i = 0;
        for (T row : rows) {
            values[i++] = column.apply(row);
        }
        return values;
    }

    /**
     * For an optional column of an {@code unnest} that has others: PostgreSQL fills a shorter array up with nulls, which is cheaper than
     * sending them. A single row keeps its element, for {@link SingleRow}.
     */
    public SqlArray emptyIfAllNull() {
        for (Object element : elements) {
            if (element != null) {
                return this;
            }
        }
        return elements.length > 1 ? new SqlArray(type, Arrays.copyOf(elements, 0)) : this;
    }

    /** Where the class of the elements tells the driver their type, it need not look up its name. */
    void bind(PreparedStatement statement, int place) throws SQLException {
        if (elements instanceof Long[] || elements instanceof Boolean[]) {
            statement.setObject(place, elements);
        } else {
            statement.setArray(place, statement.getConnection().createArrayOf(type, elements));
        }
    }

    /** Binds the only element. A null gets the type of other values: with another type, the statement would be prepared again. */
    void bindElement(PreparedStatement statement, int place) throws SQLException {
        Object element = elements[0];
        switch (type) {
            case "text", "timestamptz" -> statement.setString(place, (String) element);
            case "bytea" -> statement.setBytes(place, (byte[]) element);
            case "bigint" -> statement.setObject(place, element, Types.BIGINT);
            case "integer" -> statement.setObject(place, element, Types.INTEGER);
            case "float8" -> statement.setObject(place, element, Types.DOUBLE);
            case "boolean" -> statement.setObject(place, element, Types.BOOLEAN);
            default -> {
                if (element == null) {
                    statement.setNull(place, Types.OTHER, type);
                } else {
                    statement.setObject(place, element);
                }
            }
        }
    }
}
