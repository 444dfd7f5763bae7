package dev.lockstep.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/** Files and folders of servers that tests start. */
public final class Folders {
    private Folders() {}

    /** Copies a file, or a folder with its content. Replaces existing files. */
    public static void copy(Path from, Path to) {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = to.resolve(from.relativize(file).toString()).normalize();
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A folder of WildFly that a test may install into. The modules of the original are only linked. */
    public static Path linkedWildFly(Path original, String name) {
        Path home = Path.of(System.getProperty("test.build.directory"), "homes", name);
        delete(home);
        Stream.of("jboss-modules.jar", "bin", "welcome-content", "standalone/configuration")
            .forEach(part -> copy(original.resolve(part), home.resolve(part)));
        try {
            Files.createSymbolicLink(Files.createDirectory(home.resolve("modules")).resolve("system"), original.resolve("modules/system"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return home;
    }

    /** Deletes a folder with its content, if it exists. */
    public static void delete(Path folder) {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted((a, b) -> b.compareTo(a)).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
