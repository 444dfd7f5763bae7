package dev.lockstep.testkit;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * An operating system and a processor.
 *
 * @param name as in the artifacts with PostgreSQL's binaries, such as {@code linux-arm64v8}
 */
@NullMarked
record Platform(String name) {
    private static final String BINARIES = "embedded-postgres-binaries-";
    /** These are universal binaries, which run natively on both kinds of Macs. */
    private static final String ANY_MAC = "darwin-amd64";

    static Platform current() {
        return of(System.getProperty("os.name"), System.getProperty("os.arch"), Files.exists(Path.of("/etc/alpine-release")));
    }

    /** Alpine is a platform of its own, because it lacks glibc. */
    static Platform of(String osName, String osArch, boolean isAlpine) {
        String system = osName.startsWith("Mac") ? "darwin" : osName.toLowerCase(Locale.ROOT).replaceFirst(" .*", "");
        String processor = switch (osArch) {
            case "x86_64" -> "amd64";
            case "aarch64" -> "arm64v8";
            case "arm" -> "arm32v7";
            default -> osArch;
        };
        return new Platform(system + "-" + processor + (isAlpine ? "-alpine" : ""));
    }

    /** The name of the jar with its PostgreSQL in {@code lockstep-test-server}. */
    String postgresJar() {
        return BINARIES + bundled() + ".jar";
    }

    private String bundled() {
        return name.startsWith("darwin-") ? ANY_MAC : name;
    }

    void requireShell() {
        if (name.startsWith("windows-")) {
            throw new IllegalStateException("it does not run on Windows. Run the tests in WSL, or against a server of your own");
        }
    }

    /** Checks that the launcher in this folder of libraries has a PostgreSQL for the platform. */
    void requirePostgres(Path libraries) {
        Pattern fitting = Pattern.compile(
            BINARIES + "(" + Pattern.quote(name) + "|" + Pattern.quote(bundled()) + ")(-lite)?(-[0-9].*)?\\.jar");
        File[] files = libraries.toFile().listFiles();
        if (files == null || Stream.of(files).noneMatch(file -> fitting.matcher(file.getName()).matches())) {
            throw new IllegalStateException("it has no PostgreSQL for " + name + ". lockstep-test-server has one for Linux with glibc and"
                + " for macOS, on x86-64 and ARM64; an archive only for the platform that built it. Elsewhere, use a PostgreSQL of your"
                + " own, or build Lockstep with -Dpostgres.binaries=" + BINARIES + name);
        }
    }
}
