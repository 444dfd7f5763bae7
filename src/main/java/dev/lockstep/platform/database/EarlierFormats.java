package dev.lockstep.platform.database;

import dev.lockstep.platform.upgrade.OlderFormat;
import java.time.Duration;
import java.util.Optional;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the data and the nodes of earlier releases need before the scripts of a schema run. */
@NullMarked
final class EarlierFormats {
    /** A session that is older than this server may be another node's. So may one whose start this user cannot see. */
    private static final String OTHER_SESSIONS = """
        select from pg_stat_activity
        where datname = current_database() and usesysid is not null and pid <> pg_backend_pid()
          and (backend_start is null or backend_start < clock_timestamp() - ? * interval '1 millisecond')""";
    private static final String HAS_HISTORY = "select where to_regclass('lockstep.flyway_schema_history') is not null";
    private static final String LAST_MIGRATION =
        "select max(version::integer) from lockstep.flyway_schema_history having max(version::integer) > 0";
    /** A trigger removes the row of an earlier attempt. */
    private static final String MARK_OLDER_NODES = "insert into lockstep.system_switch (name, is_on) values (?, true) returning name";
    private static final String HAS_OLDER_NODES = "select from lockstep.system_switch where name = ? and is_on";

    private final DataSource database;
    private final Schema schema;
    private final boolean imports;
    private final long serverStartNanos;
    private @Nullable String unopened;

    /**
     * Prepares for one schema.
     *
     * @param imports whether data of format 1 belongs into this schema
     * @param uptime of this server
     */
    EarlierFormats(DataSource database, Schema schema, boolean imports, Duration uptime) {
        this.database = database;
        this.schema = schema;
        this.imports = imports;
        this.serverStartNanos = System.nanoTime() - uptime.toNanos();
    }

    /** May be cut off at any point, and repeated. */
    void prepare(Flyway flyway) {
        Optional<Format1Tables> old = MigrationSession.call(database, session -> {
            markOlderNodes(session);
            return imports ? Format1Tables.find(session).map(tables -> tables.areIn(schema) ? tables.setAside(session) : tables)
                : Optional.empty();
        });
        if (old.isPresent()) {
            Flyway.configure(flyway.getConfiguration().getClassLoader()).configuration(flyway.getConfiguration()).target("1")
                // Flyway otherwise refuses a schema that has tables and no history
                .baselineOnMigrate(old.get().areIn(schema)).baselineVersion("0")
                .load().migrate();
            unopened = MigrationSession.call(database, session -> new Format1Import(session, schema).run()).orElse(null);
        }
    }

    /** Looks for data of format 1 beside a migrated schema, and changes nothing. */
    void inspect() {
        if (imports) {
            unopened = MigrationSession.call(database, session -> Format1Tables.find(session).filter(old -> old.holdData(session)))
                .map(Format1Tables::schema).orElse(null);
        }
    }

    private void markOlderNodes(MigrationSession session) {
        if (session.finds(schema.sql(HAS_HISTORY))
            && session.finds(OTHER_SESSIONS, Duration.ofNanos(System.nanoTime() - serverStartNanos).toMillis())) {
            session.texts(schema.sql(LAST_MIGRATION)).stream().flatMap(last -> OlderFormat.ofSchema(Integer.parseInt(last)).stream())
                .forEach(format -> session.texts(schema.sql(MARK_OLDER_NODES), format.whileRunning().column()));
        }
    }

    /** The schema with data of format 1 that could not be imported. */
    Optional<String> unopened() {
        return Optional.ofNullable(unopened);
    }

    /** Whether nodes of this format may be working on the migrated schema. */
    boolean mayHaveNodesOf(OlderFormat format) {
        return MigrationSession.call(database, session -> session.finds(schema.sql(HAS_OLDER_NODES), format.whileRunning().column()));
    }
}
