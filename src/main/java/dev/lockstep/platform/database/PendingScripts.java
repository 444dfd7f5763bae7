package dev.lockstep.platform.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the scripts that a schema lacks. Those after 1.4.0 share one transaction, so the previous release still starts after a failure.
 * Earlier scripts, and all scripts on Citus, each have their own.
 */
@NullMarked
final class PendingScripts {
    private final DataSource database;
    private final Schema schema;
    private final Flyway flyway;
    private final Duration patience;

    PendingScripts(DataSource database, Schema schema, Flyway flyway, Duration patience) {
        this.database = database;
        this.schema = schema;
        this.flyway = flyway;
        this.patience = patience;
    }

    /** Returns how many scripts have run. */
    int run() {
        MigrationInfoService history = flyway.info();
        List<MigrationScript> all = MigrationScript.of(history.all());
        if (MigrationSession.call(database, session -> session.finds(Citus.INSTALLED))) {
            return configuration(all).load().migrate().migrationsExecuted;
        }
        boolean hasSingles =
            MigrationScript.of(history.pending()).stream().anyMatch(script -> script.version() <= MigrationScript.LAST_SINGLE);
        int singles = hasSingles ? migrate(configuration(all).target(Integer.toString(MigrationScript.LAST_SINGLE))) : 0;
        return singles + migrate(configuration(all).group(true));
    }

    private FluentConfiguration configuration(List<MigrationScript> all) {
        FluentConfiguration copy = Flyway.configure(flyway.getConfiguration().getClassLoader()).configuration(flyway.getConfiguration());
        return copy.callbacks(new AroundScript(schema, all, patience));
    }

    private int migrate(FluentConfiguration configuration) {
        try (Connection connection = database.getConnection()) {
            return configuration.dataSource(FlywayConnections.sharing(database, connection)).load().migrate().migrationsExecuted;
        } catch (SQLException e) {
            throw new DatabaseException(e);
        }
    }
}
