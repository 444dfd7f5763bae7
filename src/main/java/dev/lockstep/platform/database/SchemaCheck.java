package dev.lockstep.platform.database;

import java.util.List;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.NullMarked;

/** Decides whether a node that does not migrate can serve a cell. It sends no DDL, {@code grant} or {@code revoke}. */
@NullMarked
final class SchemaCheck {
    private static final System.Logger LOG = System.getLogger(SchemaCheck.class.getName());
    private static final String REMEDY = "As the schema's owner, run lockstep migrate (docs/install.md)";
    private static final String HAS_HISTORY = "select from pg_tables where schemaname = ? and tablename = 'flyway_schema_history'";

    private final DataSource database;
    private final Schema schema;

    SchemaCheck(DataSource database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    /** Returns the version of the schema, or throws an {@link IllegalStateException} that names the remedy. */
    String run(Flyway flyway) {
        if (!MigrationSession.call(database, session -> session.finds(HAS_HISTORY, schema.name()))) {
            throw unmigrated("has no tables");
        }
        requireRights(List.of());
        if (new EmptiedHistory(database, schema).isFound()) {
            throw unmigrated("has an empty table flyway_schema_history");
        }
        SchemaState state = SchemaState.read(database, schema, flyway);
        if (!state.pending().isEmpty()) {
            throw unmigrated("has the schema of an older release (version " + state.version() + ")");
        }
        requireRights(state.applied());
        OwnObjects own = new OwnObjects(state.applied());
        SequenceCheck.run(database, schema, own);
        List<String> indexes = MigrationSession.call(database, session -> DeferredIndexes.missing(session, schema))
            .stream().map(DeferredIndexes.Index::name).toList();
        if (!indexes.isEmpty()) {
            LOG.log(System.Logger.Level.WARNING, "The cell " + schema.name() + " lacks the indexes " + indexes + ". " + REMEDY);
        }
        FunctionRights.warnIfOpen(database, schema, own, warning -> LOG.log(System.Logger.Level.WARNING, warning));
        ApplicationObjects.warnings(database, schema, own).forEach(warning -> LOG.log(System.Logger.Level.WARNING, warning));
        return Integer.toString(state.version());
    }

    private void requireRights(List<MigrationScript> scripts) {
        MigrationSession.run(database, session -> new NodeGrants(session, schema, scripts).requireOwn());
    }

    private IllegalStateException unmigrated(String finding) {
        String role = MigrationSession.call(database, session -> session.texts("select current_user").getFirst());
        return new IllegalStateException("The cell " + schema.name() + " " + finding + ", and LOCKSTEP_MIGRATE is false. As the schema's"
            + " owner, run lockstep migrate --grant=" + role + " (docs/install.md)");
    }
}
