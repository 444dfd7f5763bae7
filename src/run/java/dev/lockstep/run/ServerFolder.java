package dev.lockstep.run;

import dev.lockstep.platform.StopNotice;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;
import org.jspecify.annotations.NullMarked;

/** The folder that a server writes to: {@code standalone} itself, or a fresh copy of it. One launcher holds it at a time. */
@NullMarked
final class ServerFolder implements Closeable {
    private static final long ORPHAN_STOP_NANOS = TimeUnit.SECONDS.toNanos(60);
    static final String ADAPTER = "lockstep-jms.rar";

    private final Path path;
    private final boolean temporary;
    private final FileChannel lock;

    private ServerFolder(Path path, boolean temporary) throws IOException {
        this.path = Files.createDirectories(path).toRealPath();
        this.temporary = temporary;
        lock = FileChannel.open(path.resolve("launcher.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (lock.tryLock() == null) {
            lock.close();
            throw new IllegalStateException("Another server runs in " + path + "; stop it, or choose another folder by LOCKSTEP_WORK_DIR");
        }
    }

    /** @param work where to keep the copy; if empty, there is one only if {@code standalone} is read-only */
    static ServerFolder open(Path home, String work) throws IOException, InterruptedException {
        Path standalone = home.resolve("standalone");
        boolean inPlace = work.isEmpty() && Files.isWritable(standalone);
        ServerFolder folder;
        try {
            folder = inPlace ? new ServerFolder(standalone, false)
                : work.isEmpty() ? new ServerFolder(Files.createTempDirectory("lockstep-"), true)
                : new ServerFolder(Path.of(work, "lockstep-server"), false);
        } catch (IOException e) {
            throw new IllegalStateException("The server has no folder to write to (" + e + "); name one by LOCKSTEP_WORK_DIR", e);
        }
        folder.endOrphans();
        if (!inPlace) {
            // the rest of data has the persistent EJB timers of applications, and the transaction log
            for (String part : List.of("configuration", "deployments", "data/content", "tmp")) {
                FileUtils.deleteDirectory(folder.path.resolve(part).toFile());
            }
            for (String part : List.of("configuration", "deployments", "data/content")) {
                copy(standalone.resolve(part), folder.path.resolve(part));
            }
        }
        return folder;
    }

    /** A launcher that was killed has left its server running. */
    private void endOrphans() throws InterruptedException {
        long start = System.nanoTime();
        for (ProcessHandle orphan : ProcessHandle.allProcesses().filter(this::runsHere).toList()) {
            orphan.destroy();
            while (runsHere(orphan)) {
                if (System.nanoTime() - start > ORPHAN_STOP_NANOS && !orphan.destroyForcibly()) {
                    throw new IllegalStateException("Process " + orphan.pid() + " still runs in " + path);
                }
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
    }

    private boolean runsHere(ProcessHandle process) {
        return process.info().commandLine().filter(line -> line.contains(" -D" + StopNotice.FOLDER + "=" + path + " -")).isPresent();
    }

    /** The copies are writable, also if the originals are not. */
    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.exists(from) ? Files.walk(from) : Stream.empty()) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = to.resolve(from.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING).toFile().setWritable(true);
            }
        }
    }

    /**
     * The id of a folder's transactions, which it gets at its first start. The recovery of one node would roll back the XA transactions of
     * another with the same id. Empty if the folder has a transaction log from before: recovery needs the id that this was written with.
     */
    static Optional<String> nodeId(Path folder) throws IOException {
        Path file = folder.resolve("data/tx-node-id");
        if (!Files.exists(file) && !Files.exists(folder.resolve("data/tx-object-store"))) {
            Path draft = Files.createDirectories(folder.resolve("data")).resolve("tx-node-id.new");
            // WildFly allows 23 bytes
            Files.writeString(draft, HexFormat.of().toHexDigits(new SecureRandom().nextLong()), StandardOpenOption.CREATE,
                StandardOpenOption.SYNC);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        }
        return Files.exists(file) ? Optional.of(Files.readString(file).strip()) : Optional.empty();
    }

    void deploy(Path war) throws IOException {
        copy(war, application(""));
    }

    /**
     * Puts the resource adapter where archive-jms.cli looks for it. A configuration without messaging ignores that folder, and a folder
     * mounted on {@code deployments} does not hide it.
     */
    void provideAdapter(Path archive) throws IOException {
        Path adapters = path.resolve("tmp/adapters");
        FileUtils.deleteDirectory(adapters.toFile());
        Files.createDirectories(adapters);
        // WildFly does not boot with two deployments of one name
        if (!Files.exists(path.resolve("deployments").resolve(ADAPTER))) {
            copy(archive, adapters.resolve(ADAPTER));
        }
    }

    void forgetLastRun(Path home) throws IOException {
        if (!Files.exists(application(""))) {
            throw new IllegalStateException(application("") + " is missing");
        }
        // WildFly leaves the format and the absolute path of its last log there
        copy(home.resolve("bin/logging.properties"), path.resolve("configuration/logging.properties"));
        StopNotice.withdrawAll(path);
        Files.deleteIfExists(application(".deployed"));
        Files.deleteIfExists(application(".failed"));
        Files.writeString(application(".dodeploy"), "");
    }

    boolean isDeployed() {
        return Files.exists(application(".deployed"));
    }

    boolean hasFailed() {
        return Files.exists(application(".failed"));
    }

    private Path application(String marker) {
        return path.resolve("deployments/lockstep.war" + marker);
    }

    Path path() {
        return path;
    }

    Path log() {
        return path.resolve("log/server.log");
    }

    @Override
    public void close() throws IOException {
        lock.close();
        if (temporary) {
            FileUtils.deleteDirectory(path.toFile());
        }
    }
}
