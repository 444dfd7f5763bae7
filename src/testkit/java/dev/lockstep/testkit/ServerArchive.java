package dev.lockstep.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lockstep's archive: the file that a system property names, or else the one in the jar of {@code lockstep-test-server}. An archive has
 * PostgreSQL only for the platform that built it, so the jar has that of the other platforms too.
 *
 * @param named a packed or unpacked archive, or empty
 */
@NullMarked
record ServerArchive(String named, ClassLoader resources, Platform platform) {
    static final String PROPERTY = "lockstep.archive";
    static final String HOME = "home";
    /** The folder of the launcher's class path. */
    static final String LIBRARIES = "launcher";
    private static final String RESOURCES = "dev/lockstep/testserver/";
    private static final String RESOURCE = RESOURCES + "lockstep.tar.gz";

    ServerArchive(String named, ClassLoader resources) {
        this(named, resources, Platform.current());
    }

    boolean isPresent() {
        return !named.isEmpty() || resources.getResource(RESOURCE) != null;
    }

    boolean isUnpacked() {
        return !named.isEmpty() && Files.isDirectory(Path.of(named));
    }

    /** Tells packed archives apart, also two builds of one version, and one build on two platforms. */
    String checksum() throws IOException {
        try (CheckedInputStream archive = new CheckedInputStream(open(), new CRC32C())) {
            long size = archive.transferTo(OutputStream.nullOutputStream());
            return "%x-%08x".formatted(size, archive.getChecksum().getValue()) + (addedPostgres() == null ? "" : "-" + platform.name());
        }
    }

    /** Returns the folder with {@code bin/lockstep}. It is in the given one, unless the archive was unpacked before. */
    Path unpack(Path folder) throws IOException, InterruptedException {
        Path home = isUnpacked() ? Path.of(named).toAbsolutePath() : extract(folder);
        if (!Files.isExecutable(home.resolve("bin/lockstep"))) {
            throw new IllegalStateException(name() + " has no bin/lockstep that can be run in " + home);
        }
        return home;
    }

    private Path extract(Path folder) throws IOException, InterruptedException {
        Path home = Files.createDirectory(folder.resolve(HOME));
        Path errors = folder.resolve("tar.log");
        try (InputStream archive = open()) {
            Process tar = new ProcessBuilder("tar", "-xzf", "-", "--strip-components=1").directory(home.toFile())
                .redirectErrorStream(true).redirectOutput(errors.toFile()).start();
            try (OutputStream input = tar.getOutputStream()) {
                archive.transferTo(input);
            } catch (IOException cutShort) {
                // the status of tar tells whether it has got all it needs
            }
            if (tar.waitFor() != 0) {
                throw new IllegalStateException(name() + " cannot be unpacked: " + Files.readString(errors).strip());
            }
        }
        URL postgres = addedPostgres();
        if (postgres != null) {
            try (InputStream binaries = postgres.openStream()) {
                Files.copy(binaries, home.resolve(LIBRARIES).resolve(platform.postgresJar()));
            }
        }
        return home;
    }

    /** Null if the archive is not that of the jar, or was built on this platform, or if the platform is not supported. */
    private @Nullable URL addedPostgres() {
        return named.isEmpty() ? resources.getResource(RESOURCES + platform.postgresJar()) : null;
    }

    private InputStream open() throws IOException {
        if (!named.isEmpty()) {
            if (!Files.exists(Path.of(named))) {
                throw new IllegalStateException("-D" + PROPERTY + " names " + Path.of(named).toAbsolutePath() + ", which does not exist");
            }
            return Files.newInputStream(Path.of(named));
        }
        InputStream archive = resources.getResourceAsStream(RESOURCE);
        if (archive == null) {
            throw new IllegalStateException("its jar is missing. Add the test dependency dev.lockstep:lockstep-test-server,"
                + " or name Lockstep's archive by -D" + PROPERTY + "=<lockstep-version.tar.gz>");
        }
        return archive;
    }

    private String name() {
        return named.isEmpty() ? RESOURCE : named;
    }
}
