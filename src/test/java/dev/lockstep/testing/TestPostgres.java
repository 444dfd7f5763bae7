package dev.lockstep.testing;

import dev.lockstep.run.LocalPostgres;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/** Prepares embedded PostgreSQL servers. Unpacking the programs is most of a start, so the servers of a build share one copy. */
public final class TestPostgres {
    private static final Path PROGRAMS =
        Path.of(System.getProperty("test.war")).resolveSibling("postgres-programs-" + System.getProperty("test.postgres.version"));

    private TestPostgres() {}

    /** A server without fsync. Its data survives a kill of its processes. */
    public static LocalPostgres in(Path folder, int port, int connections, String password) {
        return durable(folder, port, connections, password).withoutFsync();
    }

    /** A server with the launcher's settings. */
    static LocalPostgres durable(Path folder, int port, int connections, String password) {
        LocalPostgres postgres = new LocalPostgres(folder, port, connections, password);
        if (Files.exists(PROGRAMS) && !Files.exists(postgres.programs())) {
            link(PROGRAMS, postgres.programs());
            // the library unpacks again unless its marker file is as old as the folders beside it
            for (File version : postgres.programs().toFile().listFiles(File::isDirectory)) {
                long unpackedAt = new File(version, ".exists").lastModified();
                Stream.of(version.listFiles(File::isDirectory)).forEach(part -> part.setLastModified(unpackedAt));
            }
        }
        return postgres;
    }

    /** Keeps the programs of a server that has started, if it is the first of all forks. */
    static void sharePrograms(LocalPostgres started) {
        Path part = PROGRAMS.resolveSibling(PROGRAMS.getFileName() + ".part");
        if (!Files.exists(PROGRAMS) && part.toFile().mkdir() && !Files.exists(PROGRAMS)) {
            link(started.programs(), part);
            try {
                Files.move(part, PROGRAMS, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Makes hard links, because a server's processes are recognized by the real path of their programs. */
    private static void link(Path from, Path to) {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path link = to.resolve(from.relativize(file));
                if (Files.isSymbolicLink(file)) {
                    Files.copy(file, link, LinkOption.NOFOLLOW_LINKS);
                } else if (Files.isDirectory(file)) {
                    Files.createDirectories(link);
                } else {
                    Files.createLink(link, file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
