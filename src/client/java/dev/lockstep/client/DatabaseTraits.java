package dev.lockstep.client;

import dev.lockstep.internal.StoredCode;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the application's database objects can carry from one message of a shared transaction to the next. It is read from the catalog, so
 * that a database without such objects needs no statement between messages.
 *
 * @param version see {@link StoredCode#VERSION}
 * @param functionsLeaveState whether stored code may change settings or create temporary tables
 * @param readsUnknownSettings whether stored code reads a setting whose name it computes
 * @param usesTemporaryTables whether a connection of the consumer has ever created one
 * @param settings the names of the settings to compare between messages, separated by commas
 */
@NullMarked
record DatabaseTraits(String version, boolean hasDeferrableConstraints, boolean functionsLeaveState, boolean readsUnknownSettings,
                      boolean usesTemporaryTables, String settings) {
    private static final String USES_TEMPORARY_TABLES = "pg_catalog.pg_my_temp_schema() <> 0";
    private static final String COMMON_SETTINGS = "role,session_authorization,search_path,timezone,row_security,session_replication_role,"
        + "statement_timeout,lock_timeout,idle_in_transaction_session_timeout,synchronous_commit,transaction_read_only,application_name,"
        + "datestyle,intervalstyle,extra_float_digits,bytea_output,default_text_search_config,lc_monetary,lc_numeric,lc_time";

    /**
     * PostgreSQL cannot list custom settings such as app.tenant, so their names come from the code that uses them. The numbers are the
     * ids of current_setting and set_config.
     */
    private static final String CATALOG = StoredCode.WITH_CODE + """
        , code as (table routine union all select source from parsed where tree::text ~ ':funcid (2077|2078|3294) ')
        select %s, exists (select from pg_catalog.pg_constraint where condeferrable and conname <> 'cursor_claim_is_settled'), %s,
            exists (select from code where source ~* ('[[:<:]]current_setting[[:>:]]'
                || '(?![[:space:]]*[(][[:space:]]*''+[[:alnum:]_.]+''+(::text)?[[:space:]]*[,)])')),
            (select string_agg(distinct found[2], ',') from code, regexp_matches(source,
                '(current_setting|set_config|set[[:space:]]+local|show)[[:space:](''"]+([[:alnum:]_.]+)', 'gi') found
             where found[2] like '%%.%%' or found[1] ilike 'set%%'), %s"""
        .formatted(StoredCode.VERSION, StoredCode.LEAVES_STATE, USES_TEMPORARY_TABLES);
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

    private static final String ABORT = "do $$ begin raise 'a callback may read a setting of an earlier message'; end $$";

    /** @param hadTemporaryTables whether another connection is known to have had some */
    static DatabaseTraits read(Connection connection, boolean hadTemporaryTables) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(CATALOG); ResultSet row = statement.executeQuery()) {
            row.next();
            String custom = row.getString(5);
            return new DatabaseTraits(row.getString(1), row.getBoolean(2), row.getBoolean(3), row.getBoolean(4),
                hadTemporaryTables || row.getBoolean(6), COMMON_SETTINGS + (custom == null ? "" : "," + custom));
        }
    }

    /** Reads the traits again if the database's code has changed, or this is the first connection with temporary tables. */
    DatabaseTraits refresh(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement("select " + StoredCode.VERSION + ", " + USES_TEMPORARY_TABLES);
             ResultSet row = statement.executeQuery()) {
            row.next();
            return version.equals(row.getString(1)) && (usesTemporaryTables || !row.getBoolean(2)) ? this
                : read(connection, usesTemporaryTables);
        }
    }

    boolean needsCheckBetweenMessages() {
        return hasDeferrableConstraints || functionsLeaveState || usesTemporaryTables;
    }

    /** Whether the checks that these traits call for are enough for the newer ones. */
    boolean covers(DatabaseTraits newer) {
        return (hasDeferrableConstraints || !newer.hasDeferrableConstraints) && (functionsLeaveState || !newer.functionsLeaveState)
            && (readsUnknownSettings || !newer.readsUnknownSettings) && (needsCheckBetweenMessages() || !newer.usesTemporaryTables)
            && List.of(settings.split(",")).containsAll(List.of(newer.settings.split(",")));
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

    /** Aborts the transaction, and throws. */
    static void abort(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(ABORT)) {
            statement.execute();
        }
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
