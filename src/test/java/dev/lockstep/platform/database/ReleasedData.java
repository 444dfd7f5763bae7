package dev.lockstep.platform.database;

import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** The dumps of what the releases wrote for the calls of {@code data-formats/write.sh}. */
final class ReleasedData {
    static final String KEY = "01".repeat(32);
    /** From format 11 on. */
    static final String SECOND_KEY = "02".repeat(32);
    static final String TENANT = "00000000-0000-0000-0000-000000000002";
    /** The database role that has rights per queue, from format 5 on. */
    static final String IMPORTER = "released_importer";

    private ReleasedData() {
    }

    static String schemaOf(int format) {
        return format == 1 ? "public" : "lockstep";
    }

    /** Loads a dump and moves its instants as if it had just been written, so that leases, keys and dedup ids have not expired. */
    static void load(int format, TestDatabase database) {
        load("format-" + format, schemaOf(format), database);
    }

    /** The same for a release that has kept the format of the one before it. */
    static void loadRelease(String version, TestDatabase database) {
        load("release-" + version, "lockstep", database);
    }

    private static void load(String name, String schema, TestDatabase database) {
        try (Connection connection = database.open(); Statement statement = connection.createStatement()) {
            String dump = Files.readString(Path.of("src/test/resources/data-formats/" + name + ".sql"));
            statement.execute("do $$ begin create role " + IMPORTER + "; exception when duplicate_object then null; end $$");
            statement.execute(dump);
            String age = database.text("select extract(epoch from now() - ?::timestamptz) || ' seconds'",
                dump.lines().findFirst().orElseThrow().replace("-- written at ", ""));
            statement.execute("set session_replication_role = replica;" + database.text("""
                select string_agg(format('update %I.%I set %3$I = %3$I + interval %4$L', table_schema, table_name, column_name, ?), ';')
                from information_schema.columns where table_schema = ? and udt_name = 'timestamptz'""", age, schema));
        } catch (IOException | SQLException e) {
            throw new AssertionError(e);
        }
    }
}
