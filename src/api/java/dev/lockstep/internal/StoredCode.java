package dev.lockstep.internal;

import org.jspecify.annotations.NullMarked;

/**
 * Queries about the applications' code in the database: functions, and the expressions of policies, views, defaults, checks and triggers.
 * A plain statement can run such code, so shared transactions must know what it does with settings. Ids below 16384 are built in.
 *
 * @deprecated only the libraries of 1.2.0 use it
 */
@Deprecated(since = "1.4.0")
@NullMarked
public final class StoredCode {
    /** An expression whose value changes when such code is added or replaced. It reads no source. */
    public static final String VERSION = """
        concat_ws(' ', (select sum(xmin::text::bigint) from pg_catalog.pg_proc where oid >= 16384),
            (select sum(xmin::text::bigint) from pg_catalog.pg_policy),
            (select sum(xmin::text::bigint) from pg_catalog.pg_rewrite where oid >= 16384),
            (select max(oid) from pg_catalog.pg_trigger),
            (select max(oid) from pg_catalog.pg_attrdef), (select max(oid) from pg_catalog.pg_constraint))""";

    /** The built-in functions that run a query which they get as text. */
    static final String RUNS_QUERY = "query_to_xml|ts_stat|ts_rewrite";

    /**
     * Defines {@code routine}, the code that is stored as text, and {@code parsed}, the code that is stored as a tree. The source of a tree
     * waits for the locks of its tables. A function in another language, such as C, counts as dynamic SQL, unless it is immutable or from
     * a library that is known to be harmless. Lockstep's functions that use settings are excluded by name, because an application may
     * share its schema.
     */
    public static final String WITH_CODE = """
        with own as (
            select oid from pg_catalog.pg_proc
            where pronamespace in (select pronamespace from pg_catalog.pg_proc where proname = 'refuse_commit')
              and proname in ('accepting_queue', 'ack', 'ack_batch', 'cancel_timer', 'complete_leased', 'lock_for_migration', 'push',
                  'queue_for_plain_push', 'refresh_rights', 'set_right', 'set_timer')),
        routine (source) as (
            select case when lanname in ('sql', 'plpgsql') then prosrc
                when provolatile <> 'i' and coalesce(probin, '') !~ '(^|/)(pg_stat_statements|pgcrypto|uuid-ossp)$' then 'execute' end
            from pg_catalog.pg_proc p join pg_catalog.pg_language l on l.oid = prolang
            where p.oid >= 16384 and p.oid not in (table own)),
        parsed (tree, source) as not materialized (
            select prosqlbody, pg_catalog.pg_get_function_sqlbody(oid) from pg_catalog.pg_proc where oid >= 16384
            union all select polqual, pg_catalog.pg_get_expr(polqual, polrelid) from pg_catalog.pg_policy
            union all select polwithcheck, pg_catalog.pg_get_expr(polwithcheck, polrelid) from pg_catalog.pg_policy
            union all select adbin, pg_catalog.pg_get_expr(adbin, adrelid) from pg_catalog.pg_attrdef
            union all select conbin, pg_catalog.pg_get_expr(conbin, conrelid) from pg_catalog.pg_constraint
            union all select tgqual, pg_catalog.pg_get_triggerdef(oid) from pg_catalog.pg_trigger
            union all select ev_action, pg_catalog.pg_get_ruledef(oid) from pg_catalog.pg_rewrite where oid >= 16384)
        """;

    /**
     * Whether any code may change a setting or create a temporary table. Dynamic SQL may do anything. The numbers are the ids of
     * set_config and of the functions in {@link #RUNS_QUERY}.
     */
    public static final String LEAVES_STATE = """
        (exists (select from routine where source ~* ('set_config|pg_settings|pg_temp|u&"|%s|[[:<:]](execute|temp|temporary)[[:>:]]'
            || '|(^|;|[*]/|--[^' || chr(10) || ']*|[[:<:]](begin|then|else|loop))[[:space:]]*[[:<:]](set|reset)[[:>:]]'))
        or exists (select from parsed where tree::text ~ ':funcid (2078|2924|2930|3685|3689|3690) '))""".formatted(RUNS_QUERY);

    private StoredCode() {
    }
}
