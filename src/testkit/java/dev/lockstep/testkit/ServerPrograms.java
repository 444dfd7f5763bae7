package dev.lockstep.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The programs for one start: the server, PostgreSQL, and the server's parsed classes. They come from the cache where possible.
 *
 * @param home the folder with {@code bin/lockstep}
 * @param key the archive's name in the cache, or null if the cache is not used
 * @param isReused whether an earlier start has unpacked the server
 */
@NullMarked
record ServerPrograms(Path home, ServerCache cache, @Nullable String key, boolean isReused) {
    /** The file in its working folder to which the server's JVM writes its classes. */
    static final String NEW_CLASSES = "classes.jsa";

    /** Unpacks the archive into the given folder if the cache cannot be used. */
    static ServerPrograms of(ServerArchive archive, ServerCache cache, Path folder) throws IOException, InterruptedException {
        if (!archive.isUnpacked()) {
            String key = archive.checksum();
            Path found = cache.find(key);
            Path content = found != null ? found : cache.findOrCreate(key, archive::unpack);
            if (content != null) {
                return new ServerPrograms(content.resolve(ServerArchive.HOME), cache, key, found != null);
            }
        }
        return new ServerPrograms(archive.unpack(folder), cache, null, false);
    }

    /** Spares the launcher the unpacking. Each server needs a copy, because its processes are recognized by their path. */
    void providePostgres(Path programs) throws IOException {
        Path kept = key == null ? null : cache.find(key + "-postgres");
        if (kept != null) {
            FileTrees.copy(kept, programs);
            // the launcher's library unpacks again unless its marker file is as old as the folders beside it
            FileTime now = FileTime.from(Instant.now());
            try (Stream<Path> top = Files.walk(programs, 2)) {
                for (Path file : top.toList()) {
                    Files.setLastModifiedTime(file, now);
                }
            }
        }
    }

    void keepPostgres(Path programs) throws InterruptedException {
        if (key != null) {
            cache.findOrCreate(key + "-postgres", folder -> FileTrees.copy(programs, folder));
        }
    }

    /**
     * Where the classes for this JVM are kept, or null. Writing them takes longer than one start saves, so it waits for the second start:
     * a build machine that begins afresh each time has none.
     */
    @Nullable Path classes() {
        Path java = Path.of(System.getProperty("java.home"));
        // the JVM would refuse to start without the archive of its own classes
        if (key == null || !isReused || !Files.exists(java.resolve("lib/server/classes.jsa"))) {
            return null;
        }
        return cache.root().resolve(key).resolve("classes-%s-%x.jsa".formatted(Runtime.version(), java.toString().hashCode()));
    }

    /** Options for the server's JVM. It ignores classes that are damaged or do not fit. */
    String classOptions() {
        Path classes = classes();
        if (classes == null) {
            return "";
        }
        return " -Xlog:cds=off,cds+dynamic=off " + (Files.exists(classes)
            ? "-XX:+VerifySharedSpaces \"-XX:SharedArchiveFile=" + classes + "\"" : "-XX:ArchiveClassesAtExit=" + NEW_CLASSES);
    }
}
