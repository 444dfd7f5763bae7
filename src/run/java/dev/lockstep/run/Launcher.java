package dev.lockstep.run;

import dev.lockstep.platform.StopNotice;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs the server with the application and, unless the settings name a database, the embedded PostgreSQL. {@code bin/lockstep}, the image
 * and {@code mvn -Prun} start here. SIGINT and SIGTERM end both. If the application does not start, the process ends with status 1.
 *
 * <p>The system property {@code launcher.home} names the server's folder. {@code mvn -Prun} adds {@code launcher.build}, its own folder,
 * {@code launcher.war}, the application, and {@code launcher.environment}, the place of environment.sh. Arguments go to the server.
 */
@NullMarked
public final class Launcher {
    /** Connections outside the pool: those reserved for superusers, listeners, the pool of an application, a session of psql. */
    private static final long SPARE_CONNECTIONS = 100;
    private static final int STOP_SECONDS = 50;
    private static final int POLL_MILLIS = 100;
    /** With this status WildFly asks to be started again. */
    private static final int RESTART = 10;

    private final Path home = installation();
    private final @Nullable String build = System.getProperty("launcher.build");
    /** The classes as the first {@code mvn -Prun} leaves them. The next ones need not parse them, which saves some 4 s of CPU. */
    private final Path classes = home.resolve("classes-" + Runtime.version() + ".jsa");
    private final ServerCommand command;
    private final Settings settings;
    private final ServerFolder folder;
    private @Nullable LocalPostgres postgres;
    private @Nullable Process server;
    private volatile boolean serving;
    private volatile boolean ending;

    private Launcher(List<String> arguments) throws IOException, InterruptedException {
        command = new ServerCommand(System.getenv(), arguments);
        settings = command.settings();
        folder = ServerFolder.open(home, build == null || settings.isGiven(Setting.WORK_DIR) ? settings.text(Setting.WORK_DIR) : build);
    }

    /** Runs until it is interrupted. */
    public static void main(String[] arguments) throws InterruptedException {
        Interrupts.heed();
        try {
            if (arguments.length > 0 && arguments[0].equals("migrate")) {
                System.exit(MigrateCommand.launch(installation(), List.of(arguments).subList(1, arguments.length)));
            }
            new Launcher(List.of(arguments)).run();
        } catch (IOException | RuntimeException e) {
            System.err.println("[ERROR] " + (e instanceof IllegalStateException ? e.getMessage() : e));
            System.exit(1);
        }
    }

    private static Path installation() {
        return Path.of(System.getProperty("launcher.home")).toAbsolutePath();
    }

    private void run() throws IOException, InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::end));
        requireFree(Setting.BIND_ADDRESS, Setting.PORT);
        requireFree(Setting.MANAGEMENT_BIND_ADDRESS, Setting.MANAGEMENT_PORT);
        if (settings.text(Setting.LOG_FORMAT).equals("text")) {
            // scripts wait for "Lockstep listens on", so this line must not contain those words
            System.out.println("Lockstep is starting. It is ready when a line of the log names its address.");
        }
        command.sizingWarning().ifPresent(warning -> System.err.println("[WARN] " + warning));
        if (build != null) {
            folder.deploy(Path.of(System.getProperty("launcher.war")));
            command.shareClasses(classes);
        }
        int status;
        do {
            status = serve();
        } while (status == RESTART);
        if (status != 0 && !ending) {
            throw new IllegalStateException("The server ended with status " + status);
        }
        end();
    }

    private void requireFree(Setting address, Setting port) {
        int number = (int) settings.number(port) + command.portOffset();
        try {
            new ServerSocket(number, 1, InetAddress.getByName(settings.text(address))).close();
        } catch (IOException e) {
            throw new IllegalStateException("Port " + number + " of " + settings.text(address) + " cannot be opened (" + e.getMessage()
                + "); choose another by " + port.environmentVariable() + " or " + address.environmentVariable(), e);
        }
    }

    /** Runs the server once, and returns its exit status. */
    private int serve() throws IOException, InterruptedException {
        if ((settings.namesADatabase() || !settings.flag(Setting.EMBEDDED)) && PersistenceUnits.areDeployedIn(folder.path())) {
            DatabaseWait.before(command, home);
        }
        ServerLog log = new ServerLog(folder.log());
        Process process = start();
        while (!folder.isDeployed() && !folder.hasFailed() && process.isAlive()) {
            process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
        }
        serving = folder.isDeployed();
        if (!serving && build != null) {
            // it would lack those that the application needs
            classes.toFile().deleteOnExit();
        }
        if (!serving && !ending) {
            String reason = log.firstError();
            // the server logs while it stops, and the reason must be the last line
            end();
            throw new IllegalStateException(reason);
        }
        return process.waitFor();
    }

    private synchronized Process start() throws IOException {
        if (ending) {
            throw new IllegalStateException("Stopped before the server had started");
        }
        folder.forgetLastRun(home);
        folder.provideAdapter(build == null ? home.resolve(ServerFolder.ADAPTER)
            : Path.of(System.getProperty("launcher.war")).resolveSibling(ServerFolder.ADAPTER));
        if (postgres == null && settings.flag(Setting.EMBEDDED) && !settings.namesADatabase()) {
            LocalPostgres embedded = new LocalPostgres(Path.of(settings.text(Setting.DATA_DIR)),
                (int) settings.number(Setting.EMBEDDED_PORT), (int) (settings.number(Setting.POOL_MAX) + SPARE_CONNECTIONS));
            command.use(embedded);
            postgres = embedded;
            // Lockstep would wait for its database, but an application's persistence unit fails without it
            embedded.start();
        }
        Process process = command.build(home, folder.path()).inheritIO().start();
        server = process;
        return process;
    }

    private synchronized void end() {
        if (ending) {
            return;
        }
        ending = true;
        LocalPostgres embedded = postgres;
        try (folder; embedded) {
            if (server != null) {
                stop(server);
            }
        } catch (IOException e) {
            System.err.println("[ERROR] " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void stop(Process process) throws IOException, InterruptedException {
        try {
            if (serving) {
                StopNotice.LEAVING.give(folder.path());
                // no other node could take over from one with an embedded database
                boolean waits = postgres == null || settings.isGiven(Setting.STOP_DELAY_S);
                process.waitFor(waits ? settings.number(Setting.STOP_DELAY_S) : 0, TimeUnit.SECONDS);
                StopNotice.CLOSED.give(folder.path());
                process.waitFor(5 * StopNotice.SEEN_WITHIN_MILLIS, TimeUnit.MILLISECONDS);
            }
        } finally {
            process.destroy();
            if (!process.waitFor(STOP_SECONDS * 1000L + settings.number(Setting.WORKER_STOP_TIMEOUT_MS), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly().waitFor();
            }
        }
    }
}
