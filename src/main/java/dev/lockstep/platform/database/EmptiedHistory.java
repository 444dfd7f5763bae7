package dev.lockstep.platform.database;

import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.jspecify.annotations.NullMarked;

/**
 * Restores Flyway's schema history after somebody has emptied its table, as tools that clean test data do. The other tables do not show
 * which migrations have run, so a comment on the history table also stores the version.
 */
@NullMarked
final class EmptiedHistory {
    /** An expression for the version in the comment; null without one. */
    static final String NOTED_VERSION = """
        substring(obj_description(to_regclass('lockstep.flyway_schema_history'), 'pg_class')
                  from '^Lockstep has version ([0-9]+)')::int""";

    private static final System.Logger LOG = System.getLogger(EmptiedHistory.class.getName());
    /** Looks for a table of a late migration, because the first migration may commit a moment before its history entry. */
    private static final String HAS_TABLES =
        "select where to_regclass('lockstep.flyway_schema_history') is not null and to_regclass('lockstep.intake_limit') is not null";
    private static final String HAS_ENTRIES = "select from lockstep.flyway_schema_history where version is not null";
    private static final String READ_COMMENT =
        "select version from (select " + NOTED_VERSION + " as version) n where version is not null";
    private static final String NEEDS_COMMENT = "select from pg_class where oid = 'lockstep.flyway_schema_history'::regclass"
        + " and pg_has_role(relowner, 'usage') and " + NOTED_VERSION + " is distinct from ?::int";
    private static final String SET_COMMENT = "comment on table lockstep.flyway_schema_history is 'Lockstep has version %d of its schema.'";
    private static final String ADD_ENTRY = """
        insert into lockstep.flyway_schema_history
            (installed_rank, version, description, type, script, checksum, installed_by, execution_time, success)
        select coalesce(max(installed_rank), 0) + 1, ?, ?, 'SQL', ?, ?, current_user, 0, true from lockstep.flyway_schema_history
        returning version""";

    private final DataSource database;
    private final Schema schema;

    EmptiedHistory(DataSource database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    /** Whether the schema has Lockstep's tables, but its history lists no migration. */
    boolean isFound() {
        return MigrationSession.call(database, this::isFound);
    }

    private boolean isFound(MigrationSession session) {
        return session.finds(schema.sql(HAS_TABLES)) && !session.finds(schema.sql(HAS_ENTRIES));
    }

    /** If the history is empty, inserts an entry for each migration up to the version in the table's comment. */
    void restore(Flyway flyway) {
        if (!isFound()) {
            return;
        }
        List<MigrationInfo> scripts = Stream.of(flyway.info().all()).filter(script -> script.getVersion() != null).toList();
        MigrationSession.run(database, session -> {
            // another node may have been faster
            if (isFound(session)) {
                int version = commentedVersion(session, scripts);
                scripts.stream().filter(script -> versionOf(script) <= version).forEach(script -> session.texts(schema.sql(ADD_ENTRY),
                    script.getVersion().getVersion(), script.getDescription(), script.getScript(), script.getChecksum()));
                LOG.log(System.Logger.Level.WARNING, "The table flyway_schema_history of the cell {0} was empty, and is restored",
                    schema.name());
            }
        });
    }

    private int commentedVersion(MigrationSession session, List<MigrationInfo> scripts) {
        int version = session.texts(schema.sql(READ_COMMENT)).stream().map(Integer::parseInt).findFirst()
            .orElseThrow(() -> new IllegalStateException("The table flyway_schema_history of the cell " + schema.name() + " is empty, so"
                + " the version of its tables is unknown. Load that table from a backup. Or, to delete everything in the schema, run"
                + " drop schema " + schema.quotedName() + " cascade, and start again"));
        if (scripts.stream().noneMatch(script -> versionOf(script) == version)) {
            throw new IllegalStateException("The schema " + schema.name() + " is newer than this server; start a later release");
        }
        return version;
    }

    private static int versionOf(MigrationInfo script) {
        return script.getVersion().getMajor().intValue();
    }

    /** Writes the comment, unless it is up to date or the user does not own the table. */
    void note(int version) {
        try {
            MigrationSession.run(database, session -> {
                if (session.finds(schema.sql(NEEDS_COMMENT), version)) {
                    session.execute(schema.sql(SET_COMMENT.formatted(version)));
                }
            });
        } catch (DatabaseException e) {
            // a database that is being moved refuses it, and the node works without it
            LOG.log(System.Logger.Level.DEBUG, "The version of the schema is left to the next start to note", e);
        }
    }
}
