package dev.lockstep.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Folders that later starts reuse, such as the unpacked server. They hold programs, and never data. Several builds may use the cache at
 * once: an entry appears by an atomic rename, and is not changed afterwards.
 */
@NullMarked
record ServerCache(Path root) {
    private static final System.Logger LOG = System.getLogger(ServerCache.class.getName());
    private static final Duration MAX_IDLE = Duration.ofDays(7);
    private static final String CONTENT = "content";
    private static final String SIZE = "size";

    /** Fills an empty folder. */
    interface Filler {
        void fill(Path folder) throws IOException, InterruptedException;
    }

    /** Not in the temporary folder, where another user could plant programs. */
    static ServerCache ofUser() {
        Path named = Path.of(Objects.toString(System.getenv("XDG_CACHE_HOME"), ""));
        Path caches = named.isAbsolute() ? named : Path.of(System.getProperty("user.home"), ".cache");
        return new ServerCache(caches.resolve("lockstep/test-server"));
    }

    /** Null if there is no such entry, or if it has lost files. */
    @Nullable Path find(String name) {
        Path entry = root.resolve(name);
        try {
            Files.setLastModifiedTime(entry, FileTime.from(Instant.now()));
            return Files.readString(entry.resolve(SIZE)).equals(sizeOf(entry)) ? entry.resolve(CONTENT) : null;
        } catch (IOException | UncheckedIOException missing) {
            return null;
        }
    }

    /** Creates the entry unless it exists. Null if that fails, for example in a read-only home. */
    @Nullable Path findOrCreate(String name, Filler filler) throws InterruptedException {
        Path found = find(name);
        // the home of a user without an account is "?"
        if (found != null || !root.isAbsolute()) {
            return found;
        }
        try {
            create(name, filler);
            deleteUnused();
        } catch (IOException | UncheckedIOException | IllegalStateException e) {
            LOG.log(System.Logger.Level.DEBUG, "the cache in " + root + " was not updated", e);
        }
        return find(name);
    }

    private void create(String name, Filler filler) throws IOException, InterruptedException {
        Path entry = root.resolve(name);
        Path work = Files.createTempDirectory(Files.createDirectories(root), "new-");
        try {
            if (Files.exists(entry) && find(name) == null) {
                Files.move(entry, work.resolve("damaged"), StandardCopyOption.ATOMIC_MOVE);
            }
            Path draft = work.resolve("draft");
            filler.fill(Files.createDirectories(draft.resolve(CONTENT)));
            Files.writeString(draft.resolve(SIZE), sizeOf(draft));
            Files.move(draft, entry, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            FileTrees.delete(work);
        }
    }

    private static String sizeOf(Path entry) throws IOException {
        try (Stream<Path> files = Files.find(entry.resolve(CONTENT), Integer.MAX_VALUE, (file, about) -> !about.isDirectory())) {
            // empty files count too
            return Long.toString(files.mapToLong(file -> file.toFile().length() + 1).sum());
        }
    }

    private void deleteUnused() throws IOException {
        try (Stream<Path> entries = Files.list(root)) {
            for (Path entry : entries.toList()) {
                if (Files.getLastModifiedTime(entry).toInstant().isBefore(Instant.now().minus(MAX_IDLE))) {
                    FileTrees.delete(entry);
                }
            }
        }
    }
}
