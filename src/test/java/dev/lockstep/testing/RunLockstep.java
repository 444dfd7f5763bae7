package dev.lockstep.testing;

import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import dev.lockstep.platform.configuration.ResponseTimeout;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.wildfly.core.launcher.StandaloneCommandBuilder;

/**
 * {@code mvn -Prun}: runs the server with the application and, unless the environment names a database, the embedded PostgreSQL. Ctrl-C,
 * SIGINT and SIGTERM end both. If the application does not start, the process logs the reason and ends with status 1.
 */
public final class RunLockstep {
    /** Connections outside the pool: those reserved for superusers, listeners, the pool of an application, a session of psql. */
    private static final long SPARE_CONNECTIONS = 100;
    private static final Duration START_LIMIT = Duration.ofMinutes(10);
    private static final int STOP_SECONDS = 60;
    private static final Path ENVIRONMENT = Path.of(System.getProperty("test.server.home"), "../../server-config/environment.sh").normalize();

    private final Path home = Path.of(System.getProperty("test.server.home"));
    private final Path base = Path.of(System.getProperty("test.build.directory"), "run");
    /** The classes as the first run leaves them when it ends. The next ones need not parse them, which saves some 4 s of CPU. */
    private final Path classes = home.resolve("classes-" + Runtime.version() + ".jsa");
    private final Map<String, String> environment = new HashMap<>(System.getenv());
    private final Settings settings = Settings.of(environment);
    private final Path dataFolder = Path.of(settings.text(Setting.DATA_DIR));
    private final int postgresPort = (int) settings.number(Setting.EMBEDDED_PORT);
    private LocalPostgres postgres;
    private Process server;
    private volatile boolean ending;

    private RunLockstep() {}

    /** Runs until it is interrupted. */
    public static void main(String[] arguments) throws Exception {
        heedInterrupts();
        try {
            new RunLockstep().run();
        } catch (IllegalStateException e) {
            System.err.println("[ERROR] " + e.getMessage());
            System.exit(1);
        }
    }

    private void run() throws IOException, InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::end));
        endOrphan();
        requireFree(Setting.PORT);
        requireFree(Setting.MANAGEMENT_PORT);
        boolean embedded = settings.flag(Setting.EMBEDDED) && !settings.namesADatabase();
        if (embedded) {
            postgres = new LocalPostgres(dataFolder, postgresPort, (int) (settings.number(Setting.POOL_MAX) + SPARE_CONNECTIONS));
            environment.put("LOCKSTEP_PG_HOST", "localhost");
            environment.put("LOCKSTEP_PG_PORT", Integer.toString(postgresPort));
            environment.put("LOCKSTEP_PG_DATABASE", "postgres");
            environment.put("LOCKSTEP_PG_USER", "postgres");
            environment.put("LOCKSTEP_PG_PASSWORD", postgres.password());
        }
        environment.put("LOCKSTEP_PG_RESPONSE_TIMEOUT_S", Long.toString(ResponseTimeout.seconds(settings)));
        launch();
        if (embedded) {
            // the server needs some seconds before it connects to its database
            postgres.start();
        }
        awaitDeployment();
        int status = server.waitFor();
        if (!ending) {
            throw new IllegalStateException("The server ended with status " + status);
        }
    }

    /** An earlier run that was killed has left its server running. */
    private void endOrphan() {
        ProcessHandle.allProcesses().filter(process -> process.info().commandLine().filter(line -> line.contains(baseOption())).isPresent())
            .forEach(orphan -> {
                orphan.destroy();
                Awaitility.await().atMost(Duration.ofSeconds(STOP_SECONDS)).until(() -> !orphan.isAlive());
            });
    }

    private String baseOption() {
        return "-Djboss.server.base.dir=" + base;
    }

    private void requireFree(Setting port) {
        int number = (int) settings.number(port);
        try (ServerSocket socket = new ServerSocket(number, 1, port == Setting.PORT ? null : InetAddress.getLoopbackAddress())) {
            assert socket.isBound();
        } catch (IOException e) {
            throw new IllegalStateException("Port " + number + " is taken; choose another by " + port.environmentVariable());
        }
    }

    private void launch() throws IOException {
        Folders.delete(base);
        Folders.copy(home.resolve("standalone").resolve("configuration"), base.resolve("configuration"));
        Folders.copy(Path.of(System.getProperty("test.war")), base.resolve("deployments").resolve("lockstep.war"));
        Files.createFile(base.resolve("deployments").resolve("lockstep.war.dodeploy"));
        ProcessBuilder command = new ProcessBuilder(StandaloneCommandBuilder.of(home)
            .setBaseDirectory(base)
            // enough for bodies of the maximum size, which are in memory several times
            .addJavaOption("-Xmx1g")
            // 20 times a second by default, which is a tenth of what an idle server costs
            .addJavaOption("-XX:PerfDataSamplingInterval=1000")
            .addJavaOption((Files.exists(classes) ? "-XX:SharedArchiveFile=" : "-XX:ArchiveClassesAtExit=") + classes)
            // it warns of each class that it cannot archive
            .addJavaOption("-Xlog:cds=off,cds+dynamic=off")
            // otherwise calls during the start would wait instead of getting an error that says to retry
            .addServerArgument("--graceful-startup=false")
            .addJavaOption("-Dorg.jboss.logmanager.nocolor=" + (System.console() == null))
            .build());
        command.command(Stream.concat(Stream.of("sh", "-c", ". \"$0\" && exec \"$@\"", ENVIRONMENT.toString()), command.command().stream())
                .toList());
        command.environment().clear();
        command.environment().putAll(environment);
        server = command.inheritIO().start();
    }

    private void awaitDeployment() {
        Path failed = base.resolve("deployments").resolve("lockstep.war.failed");
        Path deployed = base.resolve("deployments").resolve("lockstep.war.deployed");
        Awaitility.await().atMost(START_LIMIT).until(() -> !server.isAlive() || Files.exists(deployed) || Files.exists(failed));
        if (Files.exists(failed)) {
            // it would lack those that the application needs
            classes.toFile().deleteOnExit();
            throw new IllegalStateException(new ServerLog(base.resolve("log").resolve("server.log"), 0).firstError());
        }
    }

    private void end() {
        ending = true;
        try (LocalPostgres last = postgres) {
            if (server != null) {
                server.destroy();
                if (!server.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                    server.destroyForcibly();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Shells let background jobs of scripts ignore SIGINT, and Java keeps that. This gives SIGINT the handler of SIGTERM. */
    private static void heedInterrupts() {
        int interrupt = 2;
        int terminate = 15;
        Signals signals = Native.load("c", Signals.class);
        Pointer handler = signals.signal(terminate, Pointer.NULL);
        signals.signal(terminate, handler);
        signals.signal(interrupt, handler);
    }

    /** The C library. */
    public interface Signals extends Library {
        /** Sets a handler and returns the previous one. */
        Pointer signal(int number, Pointer handler);
    }
}
