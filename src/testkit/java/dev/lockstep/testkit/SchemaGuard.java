package dev.lockstep.testkit;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.jspecify.annotations.NullMarked;

/** Keeps the test server from upgrading a database that it did not create. The older Lockstep that owns it could not start again. */
@NullMarked
final class SchemaGuard {
    private static final Pattern MIGRATION = Pattern.compile(".*/db-migrations/V(\\d+)__.*");
    private static final String HISTORY = "select to_regclass(format('%I.flyway_schema_history', ?::text))";
    /** Data format 1 had its tables among those of the application, and a server imports them from there. */
    private static final String HISTORIES_IN_SEARCH_PATH = """
        select c.oid::regclass from pg_class c join pg_namespace n on n.oid = c.relnamespace
        where n.nspname = any (current_schemas(false)) and c.relname in ('flyway_schema_history', 'format1_flyway_schema_history')
          and has_table_privilege(c.oid, 'select')""";
    private static final String LAST_SCRIPT_OF_FORMAT_1 = "V7__message_transaction_id_in_order.sql";

    private SchemaGuard() {
    }

    /** Throws if the server in this folder would migrate existing tables with these settings. */
    static void requireNoUpgrade(Path home, Map<String, String> settings) throws IOException {
        String schemas = settings.getOrDefault("LOCKSTEP_SCHEMA", "lockstep") + "," + settings.getOrDefault("LOCKSTEP_CELLS", "");
        try (Connection database = DriverManager.getConnection(settings.get(LaunchedServer.DATABASE_URL), settings.get("LOCKSTEP_PG_USER"),
                settings.get("LOCKSTEP_PG_PASSWORD"))) {
            for (String history : query(database, HISTORIES_IN_SEARCH_PATH)) {
                if (query(database, "select script from " + history).contains(LAST_SCRIPT_OF_FORMAT_1)) {
                    throw refusal("the database has the tables");
                }
            }
            for (String schema : Stream.of(schemas.split(",")).map(String::strip).filter(name -> !name.isEmpty()).toList()) {
                for (String history : query(database, HISTORY, schema)) {
                    List<String> applied = query(database, "select version from " + history + " where success and version <> '0'");
                    if (!applied.isEmpty() && !applied.contains(Integer.toString(lastMigrationIn(home)))) {
                        throw refusal("the schema " + schema + " has the tables");
                    }
                }
            }
        } catch (SQLException e) {
            throw new IllegalStateException("the version of Lockstep's schema cannot be read: " + e.getMessage(), e);
        }
    }

    private static IllegalStateException refusal(String finding) {
        return new IllegalStateException(finding + " of an older Lockstep, which could not start again after a migration. Give the tests"
            + " a database of their own, set lockstep.url to that Lockstep, or upgrade it first. If only tests use the tables, drop them");
    }

    private static int lastMigrationIn(Path home) throws IOException {
        try (ZipFile war = new ZipFile(home.resolve("standalone/deployments/lockstep.war").toFile())) {
            return war.stream().map(entry -> MIGRATION.matcher(entry.getName())).filter(Matcher::matches)
                .mapToInt(name -> Integer.parseInt(name.group(1))).max()
                .orElseThrow(() -> new IllegalStateException(war.getName() + " has no migrations"));
        }
    }

    /** The values of the first column, without nulls. */
    private static List<String> query(Connection database, String sql, String... parameters) throws SQLException {
        try (PreparedStatement statement = database.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setString(i + 1, parameters[i]);
            }
            List<String> values = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    Optional.ofNullable(rows.getString(1)).ifPresent(values::add);
                }
            }
            return values;
        }
    }
}
