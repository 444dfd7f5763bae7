package dev.lockstep.platform.database;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The tables of data format 1, which lie among those of the application. Their history of migrations identifies them, never a table's name.
 *
 * @param schema as SQL writes it
 * @param prefix of the tables' names; empty until they are set aside
 */
@NullMarked
record Format1Tables(String schema, String prefix) {
    /** In an order that the foreign keys allow. */
    static final List<String> WITH_DATA = List.of("queue", "partition", "message", "dropped_partition", "consumer_group", "cursor",
        "dead_letter", "kv", "timer", "buffered_message", "retention_due", "trace", "trace_name", "queue_sample", "message_archive");
    private static final String HISTORY = "flyway_schema_history";
    private static final String ASIDE = "format1_";
    private static final List<String> ALL =
        Stream.concat(WITH_DATA.stream(), Stream.of("system_switch", "partition_key", "cursor_key", HISTORY)).toList();
    private static final List<String> FUNCTIONS = List.of("first_offset_since(bigint, bigint, bigint, timestamptz)",
        "retention_age(boolean, bigint, bigint, bigint)", "require_rows(bigint, bigint)", "refuse_unsettled_claim()", "count_change()",
        "claim_partition_key()", "free_partition_keys()", "claim_cursor_key()", "free_cursor_keys()");
    private static final String LAST_SCRIPT = "V7__message_transaction_id_in_order.sql";
    /** Format 1 used the first schema of the search path. Another one may have been created before it since. */
    private static final String SCHEMAS_WITH_ALL_TABLES = """
        select quote_ident(s.name) from unnest(current_schemas(false)) s (name)
        where (select bool_and(coalesce(has_table_privilege(to_regclass(format('%I.%I', s.name, ? || t.name)), 'select'), false))
               from unnest(?) t (name))""";
    private static final String RENAME_WITH_INDEXES = """
        select format('alter table %s rename to %I', c.oid::regclass, ? || c.relname) from pg_class c
        where c.oid = ?::regclass or c.oid in (select indexrelid from pg_index where indrelid = ?::regclass)""";

    /** The tables that take their ids from a sequence. */
    static final List<String> NUMBERED = List.of("queue", "partition", "buffered_message", "message_archive");

    /** Empty if there are none, or if they have been imported. */
    static Optional<Format1Tables> find(MigrationSession session) {
        return Stream.of("", ASIDE)
            .flatMap(prefix -> session.texts(SCHEMAS_WITH_ALL_TABLES, prefix, ALL.toArray(String[]::new)).stream()
                .map(schema -> new Format1Tables(schema, prefix)))
            .filter(tables -> session.finds("select from " + tables.name(HISTORY) + " where success and script = ?", LAST_SCRIPT))
            .findFirst();
    }

    /** The name of a table or sequence, for SQL. */
    String name(String table) {
        return schema + "." + prefix + table;
    }

    boolean areIn(Schema other) {
        return schema.equals(other.name()) || schema.equals(other.quotedName());
    }

    boolean holdData(MigrationSession session) {
        return WITH_DATA.stream().anyMatch(table -> session.finds("select from " + name(table)));
    }

    /**
     * Locks and renames everything. A node of format 1 that still runs then fails, instead of accepting messages that nobody will read, and
     * the names are free.
     */
    Format1Tables setAside(MigrationSession session) {
        if (prefix.isEmpty()) {
            ALL.forEach(table -> rename(session, table));
            NUMBERED.forEach(table -> rename(session, table + "_id_seq"));
            rename(session, "kv_version");
            FUNCTIONS.forEach(function -> session.execute(
                "alter function " + name(function) + " rename to " + ASIDE + function.substring(0, function.indexOf('('))));
        }
        return new Format1Tables(schema, ASIDE);
    }

    private void rename(MigrationSession session, String table) {
        session.texts(RENAME_WITH_INDEXES, ASIDE, name(table), name(table)).forEach(session::execute);
    }

    /** From now on they are not found. */
    void markImported(MigrationSession session) {
        session.execute("alter table " + name(HISTORY) + " rename to " + ASIDE + "imported");
    }
}
