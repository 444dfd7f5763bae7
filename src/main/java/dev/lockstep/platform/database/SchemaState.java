package dev.lockstep.platform.database;

import java.util.List;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.jspecify.annotations.NullMarked;

/** The scripts that a schema has, and those that it lacks. */
@NullMarked
record SchemaState(List<MigrationScript> applied, List<MigrationScript> pending) {
    /** Changes nothing. Fails as a migration does if the schema is newer than the code. */
    static SchemaState read(DataSource database, Schema schema, Flyway flyway) {
        FluentConfiguration reading = Flyway.configure(flyway.getConfiguration().getClassLoader())
            .configuration(flyway.getConfiguration()).ignoreMigrationPatterns("*:pending");
        if (MigrationSession.call(database, Format1Tables::find).filter(old -> old.areIn(schema) && old.prefix().isEmpty()).isPresent()) {
            // the schema's history is that of format 1, which had other scripts
            reading.table("lockstep_has_no_history");
        }
        Flyway reader = reading.load();
        MigrationInfoService history = reader.info();
        if (history.applied().length > 0) {
            reader.validate();
        }
        return new SchemaState(MigrationScript.of(history.applied()), MigrationScript.of(history.pending()));
    }

    /** Returns 0 without a schema. */
    int version() {
        return applied.stream().mapToInt(MigrationScript::version).max().orElse(0);
    }
}
