package dev.lockstep.run;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.NullMarked;

/** Looks for the persistence units of the applications beside Lockstep. */
@NullMarked
final class PersistenceUnits {
    private static final String DESCRIPTOR = "META-INF/persistence.xml";
    /** WildFly stores what {@code jboss-cli.sh} has added under the name {@code content}. */
    private static final Pattern ARCHIVE = Pattern.compile("(?i).*(\\.(war|ear|jar)|/content)");
    private static final Pattern STORED = Pattern.compile("\\bsha1=\"(\\p{XDigit}{2})(\\p{XDigit}+)\"");

    private PersistenceUnits() {
    }

    static boolean areDeployedIn(Path server) {
        Path lockstep = server.resolve("deployments/lockstep.war");
        return Stream.concat(Stream.of(server.resolve("deployments")), addedByManagement(server)).flatMap(PersistenceUnits::filesBelow)
            .filter(file -> !file.startsWith(lockstep)).anyMatch(PersistenceUnits::hasUnit);
    }

    /** The store also has copies of all that was ever in {@code deployments}, Lockstep included. No configuration lists those. */
    private static Stream<Path> addedByManagement(Path server) {
        Path configurations = server.resolve("configuration");
        return filesBelow(configurations).filter(file -> configurations.equals(file.getParent()) && file.toString().endsWith(".xml"))
            .flatMap(file -> STORED.matcher(textOf(file)).results())
            .map(hash -> server.resolve("data/content").resolve(hash.group(1)).resolve(hash.group(2)));
    }

    private static Stream<Path> filesBelow(Path folder) {
        try (Stream<Path> files = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            return files.toList().stream();
        } catch (IOException | UncheckedIOException missing) {
            return Stream.empty();
        }
    }

    private static String textOf(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException unreadable) {
            return "";
        }
    }

    private static boolean hasUnit(Path file) {
        try (InputStream content = new BufferedInputStream(Files.newInputStream(file))) {
            return hasUnit(file.toString(), content);
        } catch (IOException unreadable) {
            // the server reports that
            return false;
        }
    }

    private static boolean hasUnit(String name, InputStream content) throws IOException {
        if (ARCHIVE.matcher(name).matches()) {
            ZipInputStream archive = new ZipInputStream(content, StandardCharsets.ISO_8859_1);
            for (ZipEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
                if (hasUnit(entry.getName(), archive)) {
                    return true;
                }
            }
        }
        return name.endsWith(DESCRIPTOR);
    }
}
