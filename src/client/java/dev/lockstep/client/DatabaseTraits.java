package dev.lockstep.client;

import dev.lockstep.internal.SqlEffect;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the application's database objects can carry from one message of a shared transaction to the next. It is read from the catalog, so
 * that a database without such objects needs no statement between messages.
 *
 * @param functionsLeaveState whether a function changes settings or creates temporary tables
 * @param settings the names of the settings to compare between messages, separated by commas
 */
@NullMarked
record DatabaseTraits(boolean hasDeferrableConstraints, boolean functionsLeaveState, String settings) {
    private static final String COMMON_SETTINGS = "role,session_authorization,search_path,timezone,row_security,session_replication_role,"
        + "statement_timeout,lock_timeout,idle_in_transaction_session_timeout,synchronous_commit,transaction_read_only,application_name";

    /**
     * PostgreSQL cannot list custom settings such as app.tenant, so their names come from the objects that use them. Ids below 16384 are
     * built in, and 2077 and 3294 are those of current_setting. Each of Lockstep's schemas has a function refuse_commit.
     */
    private static final String CATALOG = """
        with own as (select pronamespace from pg_catalog.pg_proc where proname = 'refuse_commit'),
        code (source) as (
            select coalesce(pg_catalog.pg_get_function_sqlbody(oid), prosrc) from pg_catalog.pg_proc
            where oid >= 16384 and pronamespace not in (table own)
                and (prosqlbody is null or prosqlbody::text ~ ':funcid (2077|2078|3294) ')
            union all
            select pg_catalog.pg_get_expr(tree, relation)
            from (select polqual, polrelid from pg_catalog.pg_policy
                union all select polwithcheck, polrelid from pg_catalog.pg_policy
                union all select adbin, adrelid from pg_catalog.pg_attrdef) e (tree, relation)
            where tree::text ~ ':funcid (2077|3294) '
            union all
            select pg_catalog.pg_get_ruledef(oid) from pg_catalog.pg_rewrite
            where oid >= 16384 and ev_action::text ~ ':funcid (2077|3294) ')
        select exists (select from pg_catalog.pg_constraint where condeferrable and connamespace not in (table own)),
            exists (select from code where source ~* '%s'),
            (select string_agg(distinct found[2], ',') from code, regexp_matches(source,
                '(current_setting|set_config|set[[:space:]]+local)[[:space:](''"]+([[:alnum:]_]+[.][[:alnum:]_.]+)', 'gi') found)"""
        .formatted(SqlEffect.SOURCE_THAT_LEAVES_STATE);

    private static final String SESSION_STATE = """
        select string_agg(coalesce(pg_catalog.current_setting(name, true), ''), ',')
        from pg_catalog.string_to_table(?, ',') name
        where not exists (select from pg_catalog.pg_depend
            where refclassid = 'pg_catalog.pg_namespace'::regclass and refobjid = pg_catalog.pg_my_temp_schema())""";

    /** The rollback restores the mode of each constraint, and leaves deferred triggers to the commit. */
    private static final String CHECK_CONSTRAINTS =
        "; savepoint lockstep_check; set constraints all immediate; rollback to lockstep_check; release lockstep_check";

    private static final String TIMEOUT = """
        select 1000 * extract(epoch from min(nullif(pg_catalog.current_setting(name, true), '0')::interval))
        from (values ('idle_in_transaction_session_timeout'), ('transaction_timeout')) s (name)""";

    static DatabaseTraits read(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(CATALOG); ResultSet row = statement.executeQuery()) {
            row.next();
            String custom = row.getString(3);
            return new DatabaseTraits(row.getBoolean(1), row.getBoolean(2), COMMON_SETTINGS + (custom == null ? "" : "," + custom));
        }
    }

    /** The time after which PostgreSQL may close the connection of a slow transaction; zero if it never does. */
    static Duration readTimeout(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(TIMEOUT); ResultSet row = statement.executeQuery()) {
            row.next();
            return Duration.ofMillis(row.getLong(1));
        }
    }

    /** The current values of the settings. Null if the session has temporary tables, whose rows may only last until the commit. */
    @Nullable String sessionState(Connection connection) throws SQLException {
        return query(connection, SESSION_STATE);
    }

    /** Whether the session is still in the given state. Throws if a deferred constraint would reject a commit now. */
    boolean isUnchanged(Connection connection, String before) throws SQLException {
        return Objects.equals(before, query(connection, hasDeferrableConstraints ? SESSION_STATE + CHECK_CONSTRAINTS : SESSION_STATE));
    }

    private @Nullable String query(Connection connection, String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, settings);
            statement.execute();
            ResultSet row = statement.getResultSet();
            return row.next() ? row.getString(1) : null;
        }
    }
}
