package dev.lockstep.platform.database;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Copies data of format 1 into an empty schema that has the first migration alone. The later migrations treat it like any other data. */
@NullMarked
final class Format1Import {
    private static final Logger LOG = System.getLogger(Format1Import.class.getName());
    /** Tables of format 2 that can have rows although those of format 1 have none. */
    private static final List<String> NEWER_TABLES = List.of("schedule", "stream_query", "tenant_cell", "failed_attempt", "delivery_limit");
    private static final String COMMON_COLUMNS = """
        select quote_ident(attname) from pg_attribute
        where attrelid in (?::regclass, ?::regclass) and attnum > 0 and not attisdropped
        group by attname having count(*) = 2""";
    private static final String MEASURE_MESSAGES = """
        update lockstep.partition p set largest_message = m.bytes
        from (select partition_id, max(octet_length(payload) + octet_length(transaction_id)) as bytes
              from lockstep.message group by partition_id) m
        where m.partition_id = p.id""";

    private final MigrationSession session;
    private final Schema target;

    Format1Import(MigrationSession session, Schema target) {
        this.session = session;
        this.target = target;
    }

    /** Imports unless another node has done so. Returns the old schema if its data must stay there, because the target is in use. */
    Optional<String> run() {
        Format1Tables found = Format1Tables.find(session).orElse(null);
        if (found == null) {
            return Optional.empty();
        }
        if (!lockUnusedTarget()) {
            return found.holdData(session) ? Optional.of(found.schema()) : Optional.empty();
        }
        LOG.log(Level.INFO, "Copying the data of format 1 from the schema {0} to {1}. The old tables stay, as format1_*, until you drop "
            + "them (docs/upgrading-early.md)", found.schema(), target.name());
        Format1Tables old = found.setAside(session);
        // triggers fill partition_key and cursor_key, and replace the switches
        Format1Tables.WITH_DATA.forEach(table -> copy(old, table));
        copy(old, "system_switch");
        session.execute(target.sql(MEASURE_MESSAGES));
        Format1Tables.NUMBERED.forEach(table -> continueSequence(old, table + "_id_seq"));
        continueSequence(old, "kv_version");
        old.markImported(session);
        return Optional.empty();
    }

    /** Nodes of format 2 may be serving the target. They are only kept waiting if it looks unused. */
    private boolean lockUnusedTarget() {
        if (isTargetUsed()) {
            return false;
        }
        Format1Tables.WITH_DATA.forEach(table -> session.execute("lock table " + name(table) + " in exclusive mode"));
        return !isTargetUsed();
    }

    private boolean isTargetUsed() {
        return session.finds("select from " + name("flyway_schema_history") + " where version not in ('0', '1')")
            || Format1Tables.WITH_DATA.stream().anyMatch(this::hasRows) || NEWER_TABLES.stream().anyMatch(this::hasRows);
    }

    private boolean hasRows(String table) {
        return session.finds("select from " + name(table));
    }

    private void copy(Format1Tables old, String table) {
        String columns = String.join(", ", session.texts(COMMON_COLUMNS, old.name(table), name(table)));
        session.execute(Sql.of("insert into ${table} (${columns}) overriding system value select ${columns} from ${oldTable}")
            .with("table", name(table))
            .with("columns", columns)
            .with("oldTable", old.name(table))
            .text());
        session.execute("analyze " + name(table));
    }

    /** Not from the rows: clients may still know the id or version of a row that was deleted. */
    private void continueSequence(Format1Tables old, String sequence) {
        session.texts("select setval(?::regclass, greatest(o.last_value, n.last_value)) from %s o, %s n"
            .formatted(old.name(sequence), name(sequence)), name(sequence));
    }

    private String name(String table) {
        return target.quotedName() + "." + table;
    }
}
