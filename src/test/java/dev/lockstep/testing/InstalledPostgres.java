package dev.lockstep.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A new cluster of a PostgreSQL that is installed on the machine. It trusts every login on the loopback address. */
public record InstalledPostgres(Path programs, Path folder, int port) implements AutoCloseable {
    private static final Path INSTALLED = Path.of("/usr/lib/postgresql");

    /** The folder of the newest version that has a server and {@code pg_dump}. */
    public static Optional<Path> newestPrograms() throws IOException {
        if (!Files.isDirectory(INSTALLED)) {
            return Optional.empty();
        }
        try (Stream<Path> versions = Files.list(INSTALLED)) {
            return versions.map(version -> version.resolve("bin")).filter(bin -> Files.isExecutable(bin.resolve("initdb")))
                .filter(bin -> Files.isExecutable(bin.resolve("pg_dump"))).max(Comparator.naturalOrder());
        }
    }

    /**
     * Creates and starts it.
     *
     * @param name that of its folder under {@code processes}
     * @param settings options of the server, such as {@code -c fsync=off}
     */
    public static InstalledPostgres start(Path programs, String name, int port, String settings) {
        Path folder = Path.of(System.getProperty("test.build.directory"), "processes", name).toAbsolutePath();
        Folders.delete(folder);
        folder.toFile().mkdirs();
        InstalledPostgres postgres = new InstalledPostgres(programs, folder, port);
        postgres.run("initdb", "-D", postgres.data(), "-U", "postgres", "-A", "trust", "-E", "UTF8", "--locale=C", "--no-sync");
        postgres.run("pg_ctl", "-D", postgres.data(), "-l", folder.resolve("pg.log").toString(), "-w", "start", "-o",
            "-p " + port + " -c listen_addresses=localhost -c unix_socket_directories= " + settings);
        return postgres;
    }

    private String data() {
        return folder.resolve("data").toString();
    }

    /** Runs one of its programs. PostgreSQL refuses to run as root, so root runs it in a user namespace without a root. */
    public void run(String program, String... arguments) {
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(List.of("unshare", "-U"));
        }
        command.add(programs.resolve(program).toString());
        command.addAll(Arrays.asList(arguments));
        Path output = folder.resolve("programs.log");
        try {
            int status = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile())).start().waitFor();
            assertEquals(0, status, command + ": " + Files.readString(output));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        run("pg_ctl", "-D", data(), "-m", "immediate", "-w", "stop");
    }
}
