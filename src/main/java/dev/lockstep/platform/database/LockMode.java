package dev.lockstep.platform.database;

import org.jspecify.annotations.NullMarked;

/** How a migration locks a table. The stronger mode comes last. */
@NullMarked
enum LockMode {
    /** Enough for a trigger. Readers go on, and the migration does not wait for them. */
    AGAINST_WRITERS("share row exclusive", "{AccessShareLock,RowShareLock}"),
    AGAINST_ALL("access exclusive", "{}");

    private final String sql;
    private final String compatible;

    LockMode(String sql, String compatible) {
        this.sql = sql;
        this.compatible = compatible;
    }

    String sql() {
        return sql;
    }

    /** The modes of {@code pg_locks} that are not in its way, as an array literal. */
    String compatible() {
        return compatible;
    }

    LockMode orStronger(LockMode other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
