package dev.lockstep.platform.database;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.Programs;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The machine's PgBouncer in front of one database. A test that needs it is skipped if it is not installed. */
final class PgBouncer implements AutoCloseable {
    static final int SESSIONS = 10;

    private static final Path PROGRAM = Path.of(System.getenv().getOrDefault("PGBOUNCER", "/usr/sbin/pgbouncer"));

    private final int port = FreePorts.next();
    private final String name;
    private final Process process;

    /** @param settings lines of pgbouncer.ini; without any, it pools transactions and keeps no prepared statements */
    PgBouncer(TestDatabase database, String... settings) throws IOException {
        assumeTrue(Files.isExecutable(PROGRAM), "PgBouncer is not installed");
        name = database.name();
        Path folder = Files.createDirectories(Path.of(System.getProperty("test.build.directory"), "processes", "pooler-" + port));
        Path configuration = Files.writeString(folder.resolve("pgbouncer.ini"), """
            [databases]
            %s = host=127.0.0.1 port=%d user=postgres password='%s'
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %d
            unix_socket_dir =
            auth_type = any
            admin_users = postgres
            pool_mode = transaction
            default_pool_size = %d
            %s
            %s
            """.formatted(name, database.port(), database.password().replace("'", "''"), port, SESSIONS,
            canKeepStatements() ? "max_prepared_statements = 0" : "", String.join("\n", settings)));
        List<String> command = new ArrayList<>(List.of(PROGRAM.toString(), configuration.toString()));
        // PgBouncer refuses to run as root
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(1, List.of("-u", "nobody"));
        }
        Path log = folder.resolve("pgbouncer.log");
        process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        await("see " + log).failFast(() -> !process.isAlive()).until(() -> Files.readString(log).contains("process up"));
    }

    static boolean canKeepStatements() throws IOException {
        if (!Files.isExecutable(PROGRAM)) {
            return false;
        }
        try (BufferedReader version = new ProcessBuilder(PROGRAM.toString(), "-V").start().inputReader()) {
            return !version.readLine().matches("PgBouncer 1\\.(1?\\d|20)\\b.*");
        }
    }

    String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + name;
    }

    /** The database through the pooler, without prepared statements. */
    TestDatabase pooled() {
        return TestDatabase.at(url() + "?prepareThreshold=0");
    }

    /** Replaces the sessions of the pool. */
    void reconnect() {
        Programs.assertSucceeds("psql", "-X", "-c", "RECONNECT " + name, "postgresql://postgres@127.0.0.1:" + port + "/pgbouncer");
    }

    void runInEachSession(String sql) {
        IntStream.range(0, SESSIONS).mapToObj(i -> SqlSession.open(pooled()).run(sql)).toList()
            .forEach(session -> session.commit().close());
    }

    /** Opens all sessions of the pool, and returns what clients have left in them, apart from the settings that PgBouncer tracks. */
    List<String> leftovers() throws SQLException {
        return leftovers(SESSIONS);
    }

    private List<String> leftovers(int sessions) throws SQLException {
        List<String> found = new ArrayList<>();
        try (Connection connection = pooled().open(); Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            try (ResultSet rows = statement.executeQuery("""
                    select name || '=' || setting from pg_settings
                    where source = 'session' and name not in ('application_name', 'client_encoding', 'DateStyle', 'TimeZone')
                        -- a server's pool sets the level that the session has anyway
                        and (name <> 'default_transaction_isolation' or setting <> reset_val)
                    union all select 'role=' || current_user where current_setting('role') <> 'none'
                    union all select 'listen ' || pg_listening_channels()
                    union all select 'advisory lock' from pg_locks where locktype = 'advisory' and pid = pg_backend_pid()""")) {
                while (rows.next()) {
                    found.add(rows.getString(1));
                }
            }
            found.addAll(sessions > 1 ? leftovers(sessions - 1) : List.of());
            connection.rollback();
        }
        return found;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
