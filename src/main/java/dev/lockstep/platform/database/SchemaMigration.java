package dev.lockstep.platform.database;

import dev.lockstep.internal.Causes;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.CoreErrorCode;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.exception.FlywayValidateException;

/**
 * Waits for the database and applies the scripts of {@code db-migrations} that the schema lacks. Creates the schema if there is none. The
 * history of the scripts is a table in it, so the migrations of applications in the same database do not meet these.
 */
final class SchemaMigration {
    private static final System.Logger LOG = System.getLogger(SchemaMigration.class.getName());
    /**
     * PgBouncer in transaction mode gives each transaction another session, so a statement that the driver has prepared in one session is
     * missing in the next.
     */
    private static final String BEHIND_POOLER = "the database is behind a connection pooler such as PgBouncer: set "
        + "either max_prepared_statements there (PgBouncer 1.21 and newer) or "
        + "LOCKSTEP_PG_PREPARE_THRESHOLD=0 here (docs/high-availability.md)";
    private static final String OPTIONS_REFUSED = "the database is behind a connection pooler that refuses the parameter options: "
        + "remove it from the data source and the URL, or set ignore_startup_parameters=options in the pooler. The log of the next start "
        + "says how to set the time limits on the role (docs/production.md)";
    private static final long LOG_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    private final DataSource database;
    private final Schema schema;
    private final String description;
    private final SchemaOwner owner;
    private final Flyway flyway;
    private final PendingScripts scripts;

    /** @param description names the database in the log, without credentials */
    SchemaMigration(DataSource database, Schema schema, String description) {
        this(database, schema, description, TableLocks.PATIENCE);
    }

    /** @param patience how long the scripts try to lock a table */
    SchemaMigration(DataSource database, Schema schema, String description, Duration patience) {
        this.database = database;
        this.schema = schema;
        this.description = description;
        this.owner = new SchemaOwner(database, schema);
        this.flyway = Flyway.configure(SchemaMigration.class.getClassLoader())
            .dataSource(FlywayConnections.of(database))
            .locations("classpath:db-migrations")
            .defaultSchema(schema.name())
            .createSchemas(true)
            .placeholders(Map.of("schema", schema.quotedName()))
            .callbacks(new AroundScript(schema, List.of(), patience))
            // another node may be migrating, for as long as it takes
            .lockRetryCount(-1)
            // by default, Flyway ignores applied migrations that the code does not know
            .ignoreMigrationPatterns(new String[0])
            .load();
        this.scripts = new PendingScripts(database, schema, flyway, patience);
    }

    /**
     * Applies the missing scripts. They run in transactions, so if the connection is lost or there is a deadlock, this starts again.
     *
     * @param limit how long to wait for the database
     * @return the version of the schema
     * @throws IllegalStateException if there is no connection in time, or if the schema is newer than the code
     */
    String run(Duration limit) {
        return run(limit, any -> { });
    }

    /** The same, with work that comes before the scripts, and is repeated with them. */
    String run(Duration limit, Consumer<Flyway> preparation) {
        return withDatabase(limit, any -> migrate(preparation));
    }

    /** Waits for the database, and repeats the work after a lost connection or a deadlock. Explains the failures that it knows. */
    <T> T withDatabase(Duration limit, Function<Flyway, T> work) {
        long start = System.nanoTime();
        while (true) {
            awaitConnection(start, limit);
            try {
                return work.apply(flyway);
            } catch (FlywayValidateException e) {
                throw new IllegalStateException("The schema " + schema.name() + " is newer than this server, or somebody changed it by hand; "
                    + "start the version that created it, or a later one", e);
            } catch (RuntimeException e) {
                DatabaseFailure failure = DatabaseFailure.of(e);
                boolean isLost = failure == DatabaseFailure.DISCONNECTED;
                if (!isLost && failure != DatabaseFailure.CONTENTION || System.nanoTime() - start > limit.toNanos()) {
                    throw explained(e);
                }
                LOG.log(System.Logger.Level.WARNING, isLost ? "The connection was lost during the schema migration; starting again"
                    : "The schema migration met a conflicting call of a running node; starting again");
            }
        }
    }

    private RuntimeException explained(RuntimeException failure) {
        if (failure.getCause() instanceof TableLocks.TableInUse inUse) {
            return inUse;
        }
        if (failure instanceof FlywayException refusal
                && refusal.getErrorCode() == CoreErrorCode.NON_EMPTY_SCHEMA_WITHOUT_SCHEMA_HISTORY_TABLE) {
            return new IllegalStateException("The schema " + schema.name() + " is not empty, but lacks Lockstep's table"
                + " flyway_schema_history. If you have moved that table, move it back. Otherwise restore it, or name an empty schema in"
                + " LOCKSTEP_SCHEMA");
        }
        boolean lacksRight = Causes.of(failure).anyMatch(cause -> cause instanceof SQLException e && "42501".equals(e.getSQLState()));
        return !lacksRight ? failure : new IllegalStateException("The user lacks a right in the database (" + description + "): "
            + reason(failure) + ". Name its own database in LOCKSTEP_PG_DATABASE, or let it own the schema " + schema.name()
            + ". If this user is meant to own nothing, run lockstep migrate as the owner, and the nodes with LOCKSTEP_MIGRATE=false"
            + " (docs/install.md)", failure);
    }

    private String migrate(Consumer<Flyway> preparation) {
        CitusFunctions.send(database, schema);
        EmptiedHistory emptied = new EmptiedHistory(database, schema);
        emptied.restore(flyway);
        preparation.accept(flyway);
        owner.takeOver(flyway);
        boolean hasMigrated = scripts.run() > 0;
        MigrationInfoService history = flyway.info();
        String version = history.current().getVersion().getVersion();
        if (hasMigrated) {
            owner.takeOver(flyway);
            LOG.log(System.Logger.Level.INFO, "Migrated the schema to version {0}", version);
        }
        emptied.note(Integer.parseInt(version));
        OwnObjects own = new OwnObjects(MigrationScript.of(history.applied()));
        SequenceCheck.run(database, schema, own);
        FunctionRights.revokeFromPublic(database, schema, own, warning -> LOG.log(System.Logger.Level.WARNING, warning));
        ApplicationObjects.warnings(database, schema, own).forEach(warning -> LOG.log(System.Logger.Level.WARNING, warning));
        return version;
    }

    private void awaitConnection(long start, Duration limit) {
        long logged = 0;
        SQLException failure = connect();
        while (failure != null) {
            String reason = reason(failure);
            if (isFinal(failure) || System.nanoTime() - start > limit.toNanos()) {
                throw new IllegalStateException("No connection to the database (" + description + "): " + reason, failure);
            }
            if (logged == 0 || System.nanoTime() - logged > LOG_INTERVAL_NANOS) {
                LOG.log(System.Logger.Level.WARNING, "Waiting for the database (" + description + "): " + reason);
                logged = System.nanoTime();
            }
            pause();
            failure = connect();
        }
    }

    private SQLException connect() {
        try (Connection connection = database.getConnection()) {
            if (Pooler.losesStatements(connection, database)) {
                throw new IllegalStateException(BEHIND_POOLER);
            }
            CitusWorker.refuse(connection, description);
            DatabaseEncoding.check(connection, flyway.getConfiguration().getDefaultSchema());
            return null;
        } catch (SQLException e) {
            return e;
        }
    }

    private static boolean isRefusalOfOptions(Throwable failure) {
        return Pooler.refusedOptions(failure) || String.valueOf(failure.getMessage()).contains("unsupported startup parameter");
    }

    /** Waiting does not help against a wrong user or password (class 28), a missing database (3D000) or a pooler's refusal. */
    private static boolean isFinal(SQLException failure) {
        for (Throwable cause : Causes.of(failure).toList()) {
            if (cause instanceof SQLException e && e.getSQLState() != null
                && (e.getSQLState().startsWith("28") || e.getSQLState().equals("3D000") || isRefusalOfOptions(e))) {
                return true;
            }
        }
        return false;
    }

    private static String reason(Throwable failure) {
        Throwable cause = Causes.of(failure).skip(1).takeWhile(inner -> !(inner instanceof IOException))
            .reduce(failure, (_, inner) -> inner);
        return Pooler.refusedOptions(cause) ? OPTIONS_REFUSED : cause.getMessage();
    }

    private static void pause() {
        try {
            TimeUnit.SECONDS.sleep(1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
