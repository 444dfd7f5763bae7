package dev.lockstep.run;

import io.zonky.test.db.postgres.embedded.DefaultPostgresBinaryResolver;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import io.zonky.test.db.postgres.embedded.PgBinaryResolver;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The embedded PostgreSQL of the launcher and of the tests. Its programs, data, password and log are in one folder that only its
 * owner can read. It listens on the loopback address and restarts if somebody kills it.
 */
public final class LocalPostgres implements AutoCloseable {
    private static final Duration START_LIMIT = Duration.ofSeconds(120);
    private static final long LOG_BYTES = 50L << 20;
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");

    private final Path folder;
    private final int port;
    private final int maxConnections;
    private final String password;
    private final FileChannel lock;
    private final PostgresLog log;
    private final PgBinaryResolver unpacked = new OwnPrograms();
    private final ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "postgres-watch");
        thread.setDaemon(true);
        return thread;
    });
    private EmbeddedPostgres postgres;
    private ProcessHandle process;
    private boolean closed;
    private boolean fsync = true;

    /**
     * Reserves the folder for this process, without starting anything.
     *
     * @throws IllegalStateException if another process uses the folder
     */
    public LocalPostgres(Path folder, int port, int maxConnections) {
        this(folder, port, maxConnections, null);
    }

    public LocalPostgres(Path folder, int port, int maxConnections, String password) {
        this.folder = folder.toAbsolutePath().normalize();
        this.port = port;
        this.maxConnections = maxConnections;
        log = new PostgresLog(log(), LOG_BYTES);
        try {
            Files.createDirectories(this.folder);
            Files.setPosixFilePermissions(this.folder, OWNER_ONLY);
            lock = lock();
            if (password != null || !Files.exists(passwordFile())) {
                keep(password == null ? random() : password);
            }
            this.password = Files.readString(passwordFile());
        } catch (IOException e) {
            throw new IllegalStateException("The folder " + folder + " cannot hold the embedded PostgreSQL; "
                + "choose another by LOCKSTEP_DATA_DIR", e);
        }
    }

    /** For data that need not survive a crash of the machine. Takes effect at the next start. */
    public synchronized LocalPostgres withoutFsync() {
        fsync = false;
        return this;
    }

    private static String random() {
        byte[] bytes = new byte[24];
        new SecureRandom().nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private void keep(String newPassword) throws IOException {
        // data that was created with another password is useless
        if (!new PasswordlessData(data()).exists()) {
            Files.deleteIfExists(complete());
        }
        Files.deleteIfExists(passwordFile());
        Files.createFile(passwordFile(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(passwordFile(), newPassword);
    }

    private FileChannel lock() throws IOException {
        FileChannel channel = FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (channel.tryLock() != null) {
                return channel;
            }
        } catch (OverlappingFileLockException e) {
            // this process has locked the folder already
        }
        channel.close();
        throw new IllegalStateException("Another server works on the data in " + folder
            + "; stop it, or choose another folder by LOCKSTEP_DATA_DIR");
    }

    /** Ends the processes that a killed run has left in the folder, and starts. The data of earlier runs is kept. */
    public synchronized LocalPostgres start() {
        launch();
        PasswordlessData.setAsideIn(folder).forEach(aside -> System.out.println(
            aside + " holds data of an earlier release, which is not served; docs/upgrading-early.md says how to open it"));
        watch.scheduleWithFixedDelay(this::restartIfKilled, 1, 1, TimeUnit.SECONDS);
        watch.scheduleWithFixedDelay(this::rotateLog, 1, 1, TimeUnit.SECONDS);
        return this;
    }

    /** Like {@link #start}, but does not restart what somebody kills. */
    public synchronized void launch() {
        try {
            closeLibrary();
            // If the process that started PostgreSQL was killed, all of it still runs. If PostgreSQL's first process was, some of it may.
            processes().stop();
            Files.deleteIfExists(pidFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        setIncompleteAside();
        checkPortIsFree();
        log.rotateIfFull();
        long logged = log.length();
        try {
            postgres = builder().start();
            process = ProcessHandle.of(pid()).orElseThrow();
            new PasswordlessData(data()).protect(postgres.getPostgresDatabase(Map.of("password", password)), password);
            // the library makes this folder writable for everybody
            Files.setPosixFilePermissions(programs(), OWNER_ONLY);
            Files.writeString(complete(), "");
        } catch (IOException | IllegalStateException e) {
            throw new IllegalStateException("The embedded PostgreSQL in " + folder + " does not start: " + log.errorsSince(logged), e);
        }
    }

    private EmbeddedPostgres.Builder builder() {
        Redirect output = Redirect.appendTo(log().toFile());
        return EmbeddedPostgres.builder()
            .setPort(port)
            .setDataDirectory(data())
            .setCleanDataDirectory(false)
            .setOverrideWorkingDirectory(programs().toFile())
            .setPgBinaryResolver(unpacked)
            .setRegisterShutdownHook(false)
            // options of initdb
            .setLocaleConfig("auth", "scram-sha-256")
            .setLocaleConfig("pwfile", passwordFile().toString())
            .setLocaleConfig("locale-provider", "builtin")
            .setLocaleConfig("builtin-locale", "C.UTF-8")
            .setLocaleConfig("locale", "C")
            .setConnectConfig("password", password)
            // the library turns fsync off, which suits tests; but this data is kept
            .setServerConfig("fsync", fsync ? "on" : "off")
            .setServerConfig("full_page_writes", "on")
            .setServerConfig("synchronous_commit", "on")
            .setServerConfig("max_connections", Integer.toString(maxConnections))
            // for XA data sources of applications
            .setServerConfig("max_prepared_transactions", "32")
            .setServerConfig("unix_socket_directories", "")
            .setServerConfig("log_checkpoints", "off")
            .setOutputRedirector(output)
            .setErrorRedirector(output)
            .setPGStartupWait(START_LIMIT);
    }

    /**
     * The library unpacks the programs once for each resolver in a JVM. Each folder has its own resolver, so it has its own programs, by
     * which its processes are recognized.
     */
    private static final class OwnPrograms implements PgBinaryResolver {
        @Override
        public InputStream getPgBinary(String system, String machine) throws IOException {
            return DefaultPostgresBinaryResolver.INSTANCE.getPgBinary(system, machine);
        }
    }

    /** Not during a start, which may need the log to explain its failure. */
    private synchronized void rotateLog() {
        if (!closed) {
            log.rotateIfFull();
        }
    }

    private synchronized void restartIfKilled() {
        if (closed || isRunning()) {
            return;
        }
        System.out.println("The embedded PostgreSQL is gone; starting it again");
        try {
            launch();
        } catch (RuntimeException e) {
            System.out.println(e.getMessage() + "; trying again");
        }
    }

    /** A process that has ended still exists until its parent asks for its result, but it has no command any more. */
    private boolean isRunning() {
        return process.info().command().isPresent();
    }

    /** Stops PostgreSQL. The data is kept. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        watch.shutdown();
        try {
            closeLibrary();
            lock.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void closeLibrary() throws IOException {
        if (postgres != null) {
            if (!isRunning()) {
                // otherwise the library would wait for the end of the killed process, which its parent may not have noticed
                Files.deleteIfExists(pidFile());
            }
            postgres.close();
        }
    }

    /** Kills PostgreSQL's first process as the kernel does. */
    public void kill9() {
        ProcessHandle.of(pid()).orElseThrow().destroyForcibly();
    }

    /** All processes of this PostgreSQL. */
    public PostgresProcesses processes() {
        return new PostgresProcesses(programs());
    }

    /** PostgreSQL's first process. */
    public long pid() {
        try {
            return Long.parseLong(Files.readAllLines(pidFile()).get(0).trim());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The port on the loopback address. */
    public int port() {
        return port;
    }

    /** The password of the user {@code postgres}. */
    public String password() {
        return password;
    }

    /** The log of PostgreSQL. */
    public Path log() {
        return folder.resolve("pg.log");
    }

    /** The folder with the data. */
    public Path data() {
        return folder.resolve("pg");
    }

    private Path pidFile() {
        return data().resolve("postmaster.pid");
    }

    /** The folder with the unpacked programs. */
    public Path programs() {
        return folder.resolve("bin");
    }

    private Path passwordFile() {
        return folder.resolve("password");
    }

    /** This file says that the data is whole. Without it, the next start sets the data aside. */
    public Path complete() {
        return folder.resolve("complete");
    }

    /** Deletes the data of a first start that was killed halfway, because PostgreSQL cannot read it. */
    private void setIncompleteAside() {
        if (Files.exists(data()) && !Files.exists(complete())) {
            try {
                Path aside = folder.resolve("pg.unused-" + System.currentTimeMillis());
                Files.move(data(), aside);
                System.out.println("The embedded PostgreSQL begins with an empty database; what was there is in " + aside);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Otherwise the library would accept any PostgreSQL that responds there. */
    private void checkPortIsFree() {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        } catch (IOException e) {
            throw new IllegalStateException("Port " + port + " for the embedded PostgreSQL is taken; "
                + "choose another by LOCKSTEP_EMBEDDED_PORT", e);
        }
    }
}
