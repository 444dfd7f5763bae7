package dev.lockstep.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Databases have run the migrations as they are, so none may change or go. */
class PinnedMigrationsTest {
    private static final Path MIGRATIONS = Path.of("db-migrations");
    private static final Path PINS = Path.of("src/test/resources/released/migrations.sha256");

    @Test
    void pinnedMigrationsAreUnchanged() throws Exception {
        List<String> pins = new ArrayList<>(Files.readAllLines(PINS));
        assertFalse(pins.isEmpty());
        pins.removeAll(checksums());
        assertEquals(List.of(), pins, "These migrations were changed or removed. Restore them, and write a new one");
    }

    @Test
    void everyMigrationIsPinned() throws Exception {
        List<String> checksums = checksums();
        checksums.removeAll(Files.readAllLines(PINS));
        assertEquals(List.of(), checksums, "If these migrations are new, add their lines to " + PINS);
    }

    @Test
    void noTwoMigrationsShareAVersion() throws IOException {
        List<String> versions = names().stream().map(name -> name.replaceFirst("__.*", "")).toList();
        assertEquals(versions.stream().distinct().toList(), versions);
    }

    /** The lines that sha256sum prints. Line ends do not count, as for Flyway. */
    private static List<String> checksums() throws IOException, NoSuchAlgorithmException {
        List<String> lines = new ArrayList<>();
        for (String name : names()) {
            byte[] text = Files.readString(MIGRATIONS.resolve(name)).replace("\r\n", "\n").getBytes(UTF_8);
            lines.add(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text)) + "  " + name);
        }
        return lines;
    }

    private static List<String> names() throws IOException {
        try (Stream<Path> files = Files.walk(MIGRATIONS)) {
            return files.map(file -> MIGRATIONS.relativize(file).toString().replace('\\', '/'))
                .filter(name -> name.endsWith(".sql")).sorted().toList();
        }
    }
}
