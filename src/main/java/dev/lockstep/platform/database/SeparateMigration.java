package dev.lockstep.platform.database;

import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.upgrade.UnopenedData;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.NullMarked;

/** Does the work of {@code lockstep migrate} in every cell, with the code of a migrating node but outside a container. */
@NullMarked
public final class SeparateMigration {
    private static final String HAS_UNLOGGED_RESERVE =
        "select from pg_class where oid = 'lockstep.disk_reserve'::regclass and relpersistence = 'u'";

    private final DataSource database;
    private final String address;
    private final Duration limit;
    private final List<Schema> cells;
    private final Consumer<String> output;

    /** What a check has found. */
    public enum Finding { UP_TO_DATE, PENDING }

    public SeparateMigration(DataSource database, Settings settings, Consumer<String> output) {
        this.database = database;
        this.address = settings.databaseAddress();
        this.limit = Duration.ofSeconds(settings.number(Setting.DATABASE_WAIT_S));
        this.cells = Cell.names(settings::text).map(Schema::new).toList();
        this.output = output;
    }

    /** Migrates, and gives the roles the rights of a node. The indexes come last, because nodes can start without them. */
    public void migrate(List<String> roles) {
        perform(cells.getFirst(), session -> roles.forEach(role -> NodeGrants.requireRole(session, role)));
        cells.forEach(cell -> migrateCell(cell, roles));
        for (Schema cell : cells) {
            int version = withDatabase(cell, flyway -> {
                new DeferredIndexes(database, cell).complete();
                return SchemaState.read(database, cell, flyway).version();
            });
            output.accept("The cell " + cell.name() + " is up to date (version " + version + ").");
        }
    }

    private void migrateCell(Schema cell, List<String> roles) {
        SchemaState before = stateOf(cell);
        Duration uptime = Duration.ofMillis(ManagementFactory.getRuntimeMXBean().getUptime());
        EarlierFormats earlier = new EarlierFormats(database, cell, cells.indexOf(cell) == 0, uptime);
        new SchemaMigration(database, cell, address).run(limit, earlier::prepare);
        earlier.unopened().ifPresent(old -> new UnopenedData().found(old, cell.name()));
        if (before.version() >= EarlierNodes.FIRST_SHARED_SCRIPT && !before.pending().isEmpty()) {
            output.accept("Nodes of the old release keep serving the cell " + cell.name() + ", but cannot restart. Replace them promptly.");
        }
        List<MigrationScript> scripts = stateOf(cell).applied();
        for (String role : roles) {
            perform(cell, session -> {
                new NodeGrants(session, cell, scripts).give(role);
                output.accept("The role " + NodeGrants.shown(session, role) + " has the rights of a node in the cell " + cell.name() + ".");
            });
        }
        perform(cell, session -> {
            FunctionRights.requireClosed(session, cell, new OwnObjects(scripts));
            // Citus moves no schema with an unlogged table
            if (session.finds(cell.sql(Citus.DISTRIBUTED)) && session.finds(cell.sql(HAS_UNLOGGED_RESERVE))) {
                session.execute(cell.sql("truncate lockstep.disk_reserve; alter table lockstep.disk_reserve set logged"));
            }
        });
    }

    /** Prints the pending scripts and index builds, and changes nothing. */
    public Finding check() {
        return cells.stream().map(this::checkCell).toList().contains(Finding.PENDING) ? Finding.PENDING : Finding.UP_TO_DATE;
    }

    private Finding checkCell(Schema cell) {
        if (withDatabase(cell, flyway -> new EmptiedHistory(database, cell).isFound())) {
            output.accept("-- The table flyway_schema_history of the cell " + cell.name() + " is empty. Restore it with lockstep migrate.");
            return Finding.PENDING;
        }
        SchemaState state = stateOf(cell);
        List<DeferredIndexes.Index> indexes =
            withDatabase(cell, flyway -> MigrationSession.call(database, session -> DeferredIndexes.missing(session, cell)));
        if (state.pending().isEmpty() && indexes.isEmpty()) {
            output.accept("-- The cell " + cell.name() + " is up to date (version " + state.version() + ").");
            return Finding.UP_TO_DATE;
        }
        state.pending().forEach(script -> output.accept("-- Cell " + cell.name() + ", script " + script.file() + "\n" + script.sql(cell)));
        indexes.forEach(index -> output.accept("-- Cell " + cell.name() + ", index " + index.name() + "\n" + index.command() + ";\n"));
        output.accept("-- Pending in the cell " + cell.name() + ": " + state.pending().size() + " scripts, " + indexes.size()
            + " index builds" + (state.pending().isEmpty() ? "" : ", and the builds that these scripts defer")
            + ". Apply them with lockstep migrate, not by hand.");
        return Finding.PENDING;
    }

    private SchemaState stateOf(Schema cell) {
        return withDatabase(cell, flyway -> SchemaState.read(database, cell, flyway));
    }

    private void perform(Schema cell, Consumer<MigrationSession> work) {
        withDatabase(cell, flyway -> {
            MigrationSession.run(database, work);
            return cell;
        });
    }

    private <T> T withDatabase(Schema cell, Function<Flyway, T> work) {
        return new SchemaMigration(database, cell, address).withDatabase(limit, work);
    }
}
