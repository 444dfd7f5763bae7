package dev.lockstep.platform.database;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The conditions of a list's filter, as SQL with parameters. Absent filters are left out of the SQL, so that the database plans each
 * combination of filters by itself.
 */
public final class Conditions {
    private final StringBuilder sql = new StringBuilder();
    private final List<Object> values = new ArrayList<>();

    /** Adds a condition with its parameters, unless the first of them is null. */
    public Conditions and(String condition, Object... parameters) {
        if (parameters[0] != null) {
            sql.append(" and ").append(condition);
            values.addAll(Arrays.asList(parameters));
        }
        return this;
    }

    /** The conditions, each with {@code and} before it; empty without any. */
    public String sql() {
        return sql.toString();
    }

    /** All parameters of a statement: those before the conditions, the conditions' own, and those after them. */
    public Object[] between(List<?> before, Object... after) {
        List<Object> all = new ArrayList<>(before);
        all.addAll(values);
        all.addAll(Arrays.asList(after));
        return all.toArray();
    }
}
