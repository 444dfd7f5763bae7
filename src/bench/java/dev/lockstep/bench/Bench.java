package dev.lockstep.bench;

import dev.lockstep.bench.jobs.JobHandlers;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.spring.Application;
import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.InstalledPostgres;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The running product and its database.
 *
 * @param options the options of the benchmark
 * @param httpPort the product's port
 * @param postgres its database
 * @param serverPid its process
 * @param postmasterPid the database's first process
 */
record Bench(BenchOptions options, int httpPort, TestDatabase postgres, long serverPid, long postmasterPid) {
    /** The queue that scenarios read. Each one uses its own groups, so the queue never has to be filled again. */
    static final String SOURCE = "source";
    static final int SOURCE_PARTITIONS = 100;
    /** The default, and a connection for each slot of the handlers. */
    static final String POOL_WITH_HANDLERS = "80";
    private static final int FILL = 500;

    /** Prepares a server to be measured, with a PostgreSQL of its own. An installed one runs until this JVM ends. */
    static ServerProcess prepared(BenchOptions options, ServerProcess server) {
        if (options.postgres().isEmpty()) {
            return server.asInProduction().withOwnPostgres();
        }
        InstalledPostgres postgres = InstalledPostgres.start(Path.of(options.postgres()), "postgres-" + server.httpPort(), FreePorts.next(),
            "-c max_connections=150 -c max_prepared_transactions=32");
        Runtime.getRuntime().addShutdownHook(new Thread(postgres::close));
        return server.asInProduction().on(TestDatabase.at(postgres.port(), "none"));
    }

    /** The same for the server in the folder {@code target} of a checkout, with the handlers of jobs. */
    static ServerProcess withHandlers(BenchOptions options, Path target, String name) {
        return prepared(options, ServerProcess.builtIn(target, name)).with("LOCKSTEP_POOL_MAX", POOL_WITH_HANDLERS)
                .running(LockstepArchive.fileWith(target.resolve("lockstep.war"), JobHandlers.class.getPackageName()));
    }

    static Path ownTarget() {
        return Path.of(System.getProperty("test.war")).getParent();
    }

    /** Of a prepared server that has been started. */
    static Bench of(BenchOptions options, ServerProcess server) {
        long postmaster = server.database().number("select split_part(pg_read_file('postmaster.pid'), chr(10), 1)::bigint");
        Bench bench = new Bench(options, server.httpPort(), server.database(), server.pid(), postmaster);
        bench.delayCommits(options.commitDelay());
        return bench;
    }

    /** For the turns of a peer, whose process then counts as the server in the usage and in the warm-up. */
    Bench withServer(long pid) {
        return new Bench(options, httpPort, postgres, pid, postmasterPid);
    }

    /** Opens a connection to the product. */
    HttpConnection http() {
        try {
            return new HttpConnection(httpPort);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    LockstepClient client() {
        return new LockstepClient(URI.create("http://localhost:" + httpPort));
    }

    /** A Spring Boot application with a connection for each of its jobs. */
    Application spring() {
        return new Application("http://localhost:" + httpPort, postgres)
                .with("spring.datasource.hikari.maximum-pool-size", Jobs.AT_ONCE + 2);
    }

    /** Opens a connection to its database. */
    Connection database() throws SQLException {
        return postgres.open();
    }

    /** Returns the first column of the first row of a query. */
    String ask(String sql) throws SQLException {
        try (Connection connection = database(); Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            result.next();
            return result.getString(1);
        }
    }

    /** Runs statements. */
    void execute(String sql) throws SQLException {
        try (Connection connection = database(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Makes all commits slower, as a cloud disk or a synchronous standby does. */
    void delayCommits(Duration delay) {
        postgres.execute("alter system set commit_siblings = 0");
        postgres.execute("alter system set commit_delay = " + TimeUnit.NANOSECONDS.toMicros(delay.toNanos()));
        postgres.execute("select pg_reload_conf()");
    }

    /** Creates the schema of the limit. */
    void makeLimit() throws SQLException, IOException {
        try (InputStream script = Bench.class.getResourceAsStream("/bench/limit.sql")) {
            execute(new String(script.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /** Fills the queue that scenarios read, through the product. */
    void fillSource() throws IOException {
        try (HttpConnection connection = http()) {
            for (int p = 0; p < SOURCE_PARTITIONS; p++) {
                connection.post("/api/v1/push", Bodies.push(SOURCE, "p" + p, "s-" + p + "-", 0, FILL)).expect(201);
            }
        }
    }

    /** Creates the partitions of a queue by one message each, so that the measured calls create none. */
    void makePartitions(String queue, int partitions) throws IOException {
        try (HttpConnection connection = http()) {
            for (int first = 0; first < partitions; first += FILL) {
                int from = first;
                int to = Math.min(partitions, first + FILL);
                connection.post("/api/v1/push", Bodies.object(json -> {
                    json.writeArrayFieldStart("items");
                    for (int p = from; p < to; p++) {
                        Bodies.item(json, queue, "p" + p, "first", p);
                    }
                    json.writeEndArray();
                })).expect(201);
            }
        }
    }

    /** The resources that were used so far. */
    Usage usage() throws SQLException {
        return Usage.now(serverPid, postmasterPid, Long.parseLong(ask("select pg_current_wal_insert_lsn() - '0/0'::pg_lsn")));
    }
}
