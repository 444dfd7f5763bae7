package dev.lockstep.platform.database;

import org.jspecify.annotations.NullMarked;

/** The settings that would end a migration or an index build because it takes long. */
@NullMarked
final class TimeLimits {
    /** As far as the server has them: {@code transaction_timeout} came with PostgreSQL 17. More conditions may follow. */
    static final String SETTINGS = "pg_settings where name in ('statement_timeout', 'lock_timeout', 'transaction_timeout')";
    /** Until the end of the transaction. */
    static final String LIFT = "select set_config(name, '0', true) from " + SETTINGS;
    static final String LIFT_FOR_SESSION = "select set_config(name, '0', false) from " + SETTINGS;

    private TimeLimits() {
    }
}
