package dev.lockstep.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/** The archive's launcher, running in a temporary folder for as long as this JVM does. */
@NullMarked
final class LaunchedServer {
    /** With this setting the launcher starts no PostgreSQL. */
    static final String DATABASE_URL = "LOCKSTEP_PG_URL";
    /** No secret. It never changes, because a test's database may outlive its server. */
    private static final String KEY = "0123456789abcdef".repeat(4);
    private static final Duration START_LIMIT = Duration.ofMinutes(5);
    private static final int POLL_MILLIS = 200;
    private static final int ANSWER_MILLIS = 10_000;
    /** For a server that runs for minutes: little compiling, few collections and page faults, and no verification of its own classes. */
    private static final String JAVA_OPTS = String.join(" ", "-XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions",
        "-XX:TieredStopAtLevel=1 -XX:Tier3InvocationThreshold=1000 -XX:Tier3MinInvocationThreshold=500 -XX:Tier3CompileThreshold=6000",
        "-XX:ReservedCodeCacheSize=200m -XX:SweeperThreshold=50 -XX:+UnlockExperimentalVMOptions -XX:SymbolTableSize=1048576",
        // the JVM's default, named so that the launcher does not warn of it
        "-XX:-ExitOnOutOfMemoryError",
        "-Xms512m -Xmx1g -XX:+UseSerialGC -XX:MetaspaceSize=256m -XX:+UseTransparentHugePages -XX:-BytecodeVerificationRemote");
    /**
     * Runs the launcher until it ends or the input does, which happens however this JVM ends. Then it prints the end of the log, keeps
     * the classes of a server that was healthy, and deletes the folder. Ctrl-C in a terminal must not keep it from that.
     */
    private static final String KEEPER = """
        exec 3<&0
        "$1/bin/lockstep" > lockstep.log 2>&1 3<&- &
        launcher=$!
        trap '' HUP INT TERM
        { read -r nothing <&3; kill $launcher; } > /dev/null 2>&1 &
        reader=$!
        wait $launcher
        kill -9 $reader 2> /dev/null
        tail -n 10 lockstep.log | cut -c 1-400
        [ -f healthy ] && [ -f "$3" ] && mv -f "$3" "$4.$$" && mv -f "$4.$$" "$4"
        cd / && rm -rf "$2"
        """;
    /** Lockstep's schema and its cells are recognized by one of their tables. */
    private static final String DROP_APPLICATION_SCHEMAS = """
        do $$
        declare
            dropped text;
        begin
            set local lock_timeout = '30s';
            for dropped in select nspname from pg_namespace n where nspname !~ '^(pg_|information_schema$)'
                    and not exists (select from pg_class where relnamespace = n.oid and relname = 'groupless_queue') loop
                execute format('drop schema if exists %I cascade', dropped);
            end loop;
            create schema if not exists public;
            grant usage on schema public to public;
        end $$""";

    private final Path folder;
    private final int port;
    private final int managementPort;
    private final int databasePort;
    /** Held, because the collector would close its input. */
    private final Process keeper;
    /** Open during the start, so that it can be read after the keeper has deleted the folder. */
    private final InputStream startLog;
    private final boolean hasOwnDatabase;
    private final AtomicBoolean isDatabaseEmpty = new AtomicBoolean(true);
    private String password = "";

    private LaunchedServer(ServerPrograms programs, Path folder, Map<String, String> settings) throws IOException {
        this.folder = folder;
        this.hasOwnDatabase = !settings.containsKey(DATABASE_URL);
        ProcessBuilder command = new ProcessBuilder("sh", "-c", KEEPER, "lockstep-keeper", programs.home().toString(), folder.toString(),
            ServerPrograms.NEW_CLASSES, String.valueOf(programs.classes())).directory(folder.toFile()).redirectErrorStream(true);
        Map<String, String> environment = command.environment();
        // a developer's variables may name a real database
        environment.keySet().removeIf(name -> !name.matches("PATH|HOME|LANG|LC_.*|TZ"));
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("JAVA_OPTS", JAVA_OPTS + programs.classOptions());
        environment.putAll(settings);
        if (settings.keySet().stream().noneMatch(name -> name.matches("(LOCKSTEP|QUEEN)_ENCRYPTION_KEY(_FILE)?"))) {
            environment.put("LOCKSTEP_ENCRYPTION_KEY", KEY);
        }
        if (settings.keySet().stream().noneMatch(name -> name.matches("LOCKSTEP_RETENTION_INTERVAL_MS|RETENTION_INTERVAL"))) {
            // a JMS queue would otherwise delete its consumed messages before a test has looked at them
            environment.put("LOCKSTEP_RETENTION_INTERVAL_MS", Long.toString(TimeUnit.HOURS.toMillis(1)));
        }
        try (ServerSocket http = freePort(); ServerSocket management = freePort(); ServerSocket database = freePort()) {
            port = http.getLocalPort();
            managementPort = management.getLocalPort();
            databasePort = database.getLocalPort();
            environment.putAll(Map.of("LOCKSTEP_PORT", Integer.toString(port), "LOCKSTEP_EMBEDDED_PORT", Integer.toString(databasePort),
                "LOCKSTEP_MANAGEMENT_PORT", Integer.toString(managementPort),
                "LOCKSTEP_DATA_DIR", folder.resolve("data").toString(), "LOCKSTEP_WORK_DIR", folder.toString()));
        }
        startLog = Files.newInputStream(Files.createFile(log()));
        keeper = command.start();
    }

    /** Returns when the server is healthy. A start that fails leaves at most its log in the temporary folder. */
    static LaunchedServer start(ServerArchive archive, ServerCache cache, Map<String, String> settings, Path temporary)
            throws IOException, InterruptedException {
        return start(archive, cache, settings, temporary, START_LIMIT);
    }

    static LaunchedServer start(ServerArchive archive, ServerCache cache, Map<String, String> settings, Path temporary, Duration limit)
            throws IOException, InterruptedException {
        archive.platform().requireShell();
        Path folder = Files.createTempDirectory(temporary.toAbsolutePath(), "embedded-lockstep-");
        Path postgres = folder.resolve("data/bin");
        ServerPrograms programs;
        LaunchedServer server;
        try {
            programs = ServerPrograms.of(archive, cache, folder);
            if (settings.containsKey(DATABASE_URL)) {
                SchemaGuard.requireNoUpgrade(programs.home(), settings);
            } else {
                archive.platform().requirePostgres(programs.home().resolve(ServerArchive.LIBRARIES));
                programs.providePostgres(postgres);
            }
            server = new LaunchedServer(programs, folder, settings);
        } catch (IOException | InterruptedException | RuntimeException e) {
            FileTrees.delete(folder);
            throw e;
        }
        try (server.startLog) {
            server.awaitHealthy(limit, temporary);
            Files.createFile(folder.resolve("healthy"));
            if (server.hasOwnDatabase) {
                server.password = Files.readString(folder.resolve("data/password"));
                programs.keepPostgres(postgres);
            }
        } catch (IOException | InterruptedException e) {
            server.stop();
            throw e;
        }
        return server;
    }

    private static ServerSocket freePort() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private void awaitHealthy(Duration limit, Path temporary) throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (!isHealthy()) {
            if (keeper.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                throw giveUp("its launcher has exited", temporary);
            }
            if (System.nanoTime() - start > limit.toNanos()) {
                throw giveUp("it was not healthy after " + limit.toSeconds() + " seconds, so the test kit gave up", temporary);
            }
        }
    }

    /** Stops the server, and keeps its log in a file that only this user can read. */
    private IllegalStateException giveUp(String reason, Path temporary) throws IOException {
        String end = stop();
        String place;
        try {
            Path kept = Files.createTempFile(temporary.toAbsolutePath(), "lockstep-failed-start-", ".log");
            place = "The whole log is in " + Files.write(kept, startLog.readAllBytes());
        } catch (IOException e) {
            place = "The whole log could not be kept: " + e;
        }
        return new IllegalStateException(reason + "; its log ends with\n" + end + "\n" + place);
    }

    private boolean isHealthy() throws IOException {
        HttpURLConnection call = (HttpURLConnection) url().resolve("/health").toURL().openConnection(Proxy.NO_PROXY);
        call.setConnectTimeout(ANSWER_MILLIS);
        call.setReadTimeout(ANSWER_MILLIS);
        try {
            return call.getResponseCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException notYet) {
            return false;
        } finally {
            call.disconnect();
        }
    }

    /** Does what the end of this JVM would, waits until the folder is gone, and returns the end of the log. */
    private String stop() throws IOException {
        keeper.getOutputStream().close();
        return new String(keeper.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    /** True for the first application that uses the embedded database, and for the first after it was emptied. */
    boolean claimEmptyDatabase() {
        return isDatabaseEmpty.getAndSet(false);
    }

    void dropApplicationSchemas() {
        if (!hasOwnDatabase) {
            throw new IllegalStateException("the test server has not created this database, so it drops nothing there. Use reset()");
        }
        try (Connection connection = DriverManager.getConnection(jdbcUrl(), "postgres", password);
                Statement statement = connection.createStatement()) {
            statement.execute(DROP_APPLICATION_SCHEMAS);
            isDatabaseEmpty.set(true);
        } catch (SQLException e) {
            throw new IllegalStateException("the application's schemas cannot be dropped: " + e.getMessage(), e);
        }
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + port);
    }

    int managementPort() {
        return managementPort;
    }

    String jdbcUrl() {
        return "jdbc:postgresql://localhost:" + databasePort + "/postgres";
    }

    String password() {
        return password;
    }

    Path log() {
        return folder.resolve("lockstep.log");
    }
}
