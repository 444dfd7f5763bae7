package dev.lockstep.testing;

import dev.lockstep.run.JvmTuning;
import dev.lockstep.run.LocalPostgres;
import dev.lockstep.run.ServerLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;
import org.wildfly.core.launcher.CliCommandBuilder;
import org.wildfly.core.launcher.Launcher;
import org.wildfly.core.launcher.StandaloneCommandBuilder;

/**
 * A server with the application in a process of its own, with its own base folder, ports and database. A test may kill it and start it
 * again on the same data.
 */
public final class ServerProcess implements AutoCloseable {
    /** The key with which {@link #shared} encrypts, and one with which it only decrypts. */
    public static final String KEY = "00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff";
    public static final String FORMER_KEY = "07".repeat(32);

    private static final Duration START_LIMIT = Duration.ofSeconds(300);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(60);

    /** Making it takes a tenth of a start. */
    private static final String NO_API_DOCUMENT = "-Dmp.openapi.extensions.enabled=false";

    private static ServerProcess shared;

    private final String name;
    private final Path home;
    private final Path folder;
    private final int httpPort = FreePorts.next();
    private final int managementPort = FreePorts.next();
    private final Map<String, String> environment = new LinkedHashMap<>();
    private final List<String> javaOptions = new ArrayList<>(ShortRun.OPTIONS);
    private TestDatabase database;
    private LocalPostgres postgres;
    private Process process;

    private ServerProcess(String name, Path home) {
        this.name = name;
        this.home = home;
        javaOptions.addAll(List.of("-Xms384m", "-Xmx512m"));
        this.folder = Path.of(System.getProperty("test.build.directory"), "processes", name);
        Folders.delete(folder);
        Folders.copy(home.resolve("standalone").resolve("configuration"), base().resolve("configuration"));
        environment.put("LOCKSTEP_PORT", Integer.toString(httpPort));
        environment.put("LOCKSTEP_MANAGEMENT_PORT", Integer.toString(managementPort));
    }

    /** Prepares a server with an empty database, without starting it. The name is that of its folder under {@code processes}. */
    public static ServerProcess named(String name) {
        ServerProcess server = new ServerProcess(name, Path.of(System.getProperty("test.server.home")));
        server.javaOptions.add(NO_API_DOCUMENT);
        return server.running(Path.of(System.getProperty("test.war")));
    }

    /** The same with the server and the application that another checkout has built into this folder. */
    public static ServerProcess builtIn(Path target, String name) {
        return new ServerProcess(name, target.resolve("server")).running(target.resolve("lockstep.war"));
    }

    /**
     * Prepares a WildFly as it is distributed, without Lockstep.
     *
     * @param applicationsPort the port of its other applications
     */
    public static ServerProcess distributed(String name, int applicationsPort) {
        return distributed(WildFlyDownload.NEWEST.home(), name, applicationsPort);
    }

    /** The same with the WildFly that is unpacked in this folder. */
    public static ServerProcess distributed(Path unpacked, String name, int applicationsPort) {
        ServerProcess server = new ServerProcess(name, Folders.linkedWildFly(unpacked, name));
        server.javaOptions.addAll(List.of("-Djboss.http.port=" + applicationsPort, "-Djboss.https.port=" + FreePorts.next(),
            "-Djboss.management.http.port=" + server.managementPort));
        return server;
    }

    /**
     * The process that tests use one after the other if they kill a server or its PostgreSQL, or need one that encrypts, or that cleans up
     * and retries often. It has the scripted handlers. List a class that uses it in {@code KillableServerIT}.
     */
    public static synchronized ServerProcess shared() {
        if (shared == null) {
            shared = named("shared").running(LockstepArchive.fileWith("dev.lockstep.worker.scripted")).withOwnPostgres()
                .with("LOCKSTEP_ENCRYPTION_KEY", KEY).with("LOCKSTEP_DECRYPTION_KEYS", FORMER_KEY)
                .with("LOCKSTEP_RETENTION_INTERVAL_MS", "200").with("LOCKSTEP_PARTITION_CLEANUP_INTERVAL_S", "1")
                .with("LOCKSTEP_TIMERS_BACKOFF_MIN_MS", "200").with("LOCKSTEP_TIMERS_BACKOFF_MAX_MS", "400").with("LOCKSTEP_LANES", "4");
            Runtime.getRuntime().addShutdownHook(new Thread(shared::close));
            SharedClasses.takeFrom(shared.start());
        }
        if (shared.process == null || !shared.process.isAlive()) {
            shared.start();
        }
        return shared;
    }

    /** The next test that asks for it gets a new one. */
    public static synchronized void closeShared() {
        try (ServerProcess ending = shared) {
            shared = null;
        }
    }

    /** Deploys another application instead of the one that was built. */
    public ServerProcess running(Path war) {
        Folders.copy(war, base().resolve("deployments").resolve("lockstep.war"));
        return this;
    }

    /** Deploys a further application, under the name of its file. */
    public ServerProcess deploying(Path war) {
        Folders.copy(war, base().resolve("deployments").resolve(war.getFileName()));
        return this;
    }

    /** Changes the server's configuration with a CLI script, before the first start. */
    public ServerProcess configured(Path script) {
        runCli(CliCommandBuilder.of(home).addJavaOption("-Djboss.server.base.dir=" + base()),
            "embed-server --std-out=discard\n" + read(script) + "stop-embedded-server\n");
        return this;
    }

    /** Installs Lockstep into the running server with the script of the distribution. */
    public void install(String jms) {
        installer(jms).assertEnded(0);
    }

    /** Runs that script, whatever comes of it. */
    public Installation installer(String... options) {
        return Installation.run(home, managementPort, options);
    }

    /** The folder of WildFly. */
    public Path home() {
        return home;
    }

    /** Uses the distribution's configuration with Artemis, and a heap for it. */
    public ServerProcess withArtemis() {
        Path configuration = base().resolve("configuration");
        try {
            Files.writeString(configuration.resolve("standalone.xml"), read(configuration.resolve("standalone-full.xml"))
                .replace("\"3528\"", "\"" + FreePorts.next() + "\""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        javaOptions.replaceAll(option -> option.startsWith("-Xmx") ? "-Xmx1g" : option);
        return this;
    }

    public int managementPort() {
        return managementPort;
    }

    /** Executes CLI commands on the running server. */
    public void administer(String... commands) {
        // a reload takes as long as the applications need to start
        CliCommandBuilder cli = CliCommandBuilder.of(home).setConnection("localhost", managementPort).setTimeout((int) START_LIMIT.toMillis());
        runCli(cli, String.join("\n", commands) + "\n");
    }

    private void runCli(CliCommandBuilder cli, String commands) {
        try {
            Path script = Files.writeString(folder.resolve("commands.cli"), commands);
            Process running = Launcher.of(cli.addJavaOptions(ShortRun.OPTIONS).setScriptFile(script))
                .addEnvironmentVariable("JBOSS_HOME", home.toString())
                .setRedirectErrorStream(true).redirectOutput(Redirect.appendTo(log().toFile())).launch();
            if (running.waitFor() != 0) {
                throw new AssertionError(script + " failed; see " + log());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Sets an environment variable for the next start. */
    public ServerProcess with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /** Uses the launcher's options of the JVM, for measurements. Other tests turn off what pays only in a long run. */
    public ServerProcess asInProduction() {
        javaOptions.removeIf(option -> option.startsWith("-XX") || option.startsWith("-Xms"));
        javaOptions.addAll(JvmTuning.ofThisJvm().optionsBeside(javaOptions));
        return withApiDocument();
    }

    /** Sets the size of the heap, such as {@code 256m}. */
    public ServerProcess withHeap(String size) {
        javaOptions.replaceAll(option -> option.matches("-Xm[sx].*") ? option.substring(0, 4) + size : option);
        return this;
    }

    /** Serves {@code /openapi}. */
    public ServerProcess withApiDocument() {
        javaOptions.remove(NO_API_DOCUMENT);
        return this;
    }

    /** Uses this database instead of a new one. */
    public ServerProcess on(TestDatabase other) {
        database = other;
        environment.put("LOCKSTEP_PG_HOST", "localhost");
        environment.put("LOCKSTEP_PG_PORT", Integer.toString(other.port()));
        environment.put("LOCKSTEP_PG_DATABASE", other.name());
        environment.put("LOCKSTEP_PG_PASSWORD", other.password());
        return this;
    }

    /** Uses a PostgreSQL of its own, which the test may kill. It restarts by itself, as under {@code mvn -Prun}. */
    public ServerProcess withOwnPostgres() {
        postgres = TestPostgres.durable(folder.resolve("data"), FreePorts.next(), 150, null);
        return on(TestDatabase.of(postgres.start()).withCheapLogins());
    }

    /** Starts the server and waits until it is healthy. */
    public ServerProcess start() {
        launch();
        awaitHealthy(START_LIMIT);
        return this;
    }

    /** Starts the server without waiting. */
    public void launch() {
        if (database == null) {
            on(TestDatabase.create(name));
        }
        StandaloneCommandBuilder command = StandaloneCommandBuilder.of(home)
                .setBaseDirectory(base())
                .addJavaOptions(javaOptions).addJavaOptions(sharesClasses() ? SharedClasses.options() : List.of());
        try {
            process = Launcher.of(command)
                    .addEnvironmentVariables(environment)
                    .setRedirectErrorStream(true)
                    .redirectOutput(Redirect.appendTo(log().toFile()))
                    .launch();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until {@code /health} returns 200. Fails at once, with the logged reason, if the application cannot start. */
    public void awaitHealthy(Duration limit) {
        ServerLog log = new ServerLog(log());
        AtomicReference<Object> response = new AtomicReference<>("none");
        try {
            Awaitility.await().atMost(limit).pollInterval(Duration.ofMillis(200))
                    .failFast(() -> !process.isAlive() || log.tellsOfAFailedStart())
                    .until(() -> isHealthy(response));
        } catch (TerminalFailureException | ConditionTimeoutException e) {
            throw new AssertionError("The server is not healthy, it " + (process.isAlive() ? "runs" : "ended with " + process.exitValue())
                    + ": " + log.firstError() + " (" + log() + "); last answer: " + response, e);
        }
    }

    private boolean isHealthy(AtomicReference<Object> response) {
        try {
            Http.Response now = http().get("/health");
            response.set(now);
            return now.status() == 200;
        } catch (UncheckedIOException e) {
            response.set(e);
            return false;
        }
    }

    /** Kills the server without a chance to clean up. */
    public void kill9() {
        process.destroyForcibly();
        awaitEnd();
    }

    /** The PostgreSQL of {@link #withOwnPostgres}. */
    public LocalPostgres postgres() {
        return postgres;
    }

    /** Stops the server normally. */
    public void stop() {
        process.destroy();
        awaitEnd();
    }

    /** The server's process. */
    public long pid() {
        return process.pid();
    }

    /** A client for the server. */
    public Http http() {
        return Http.to(httpPort);
    }

    /** The port of the application. */
    public int httpPort() {
        return httpPort;
    }

    /** A client for the server's management port, which has the health checks. */
    public Http management() {
        return Http.to(managementPort);
    }

    /** The server's database. */
    public TestDatabase database() {
        return database;
    }

    /** The server's configuration, as lines of its file. */
    public List<String> configuration() {
        return read(base().resolve("configuration").resolve("standalone.xml")).lines().toList();
    }

    /** The file with the server's output. */
    public Path log() {
        return folder.resolve("server.log");
    }

    /** Stops the server, and its own PostgreSQL if it has one. Kills a server that does not stop. */
    @Override
    public void close() {
        try (LocalPostgres own = postgres) {
            if (process != null) {
                stop();
            }
        } finally {
            if (process != null) {
                process.destroyForcibly();
            }
        }
    }

    private boolean sharesClasses() {
        return home.equals(Path.of(System.getProperty("test.server.home"))) && javaOptions.containsAll(ShortRun.OPTIONS);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitEnd() {
        Awaitility.await("end of the server").atMost(STOP_LIMIT).until(() -> !process.isAlive());
    }

    private Path base() {
        return folder.resolve("base");
    }
}
