package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.ExemptFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A template that is formatted twice, with numbered arguments, is hard to read. New code names its parts with {@link Sql}. */
class SqlTemplatesTest {
    private static final Pattern ESCAPED_POSITION = Pattern.compile("%%\\d+\\$");
    private static final Path THIS_TEST = Path.of("SqlTemplatesTest.java");

    @TempDir
    private Path folder;

    @Test
    void noNewFileEscapesAPosition() throws IOException {
        List<Path> files = checkedFiles(Path.of("src"), ExemptFiles.all());

        assertTrue(files.stream().anyMatch(file -> file.endsWith("WalkRepository.java")));
        assertEquals(List.of(), offendingLines(files), "Name the parts with Sql instead of formatting twice");
    }

    @ParameterizedTest
    @ValueSource(strings = {"from (%%1$s) m", "order by %%2$s", "limit %%12$d", "%%%%1$s"})
    void refusesAnEscapedPosition(String sql) throws IOException {
        Path file = Files.writeString(folder.resolve("NewRepository.java"), "select *\n" + sql);

        assertEquals(List.of(file + ":2"), offendingLines(checkedFiles(folder, List.of())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"from %1$s m", "like '/%%'", "format('%%s', name)", "id %% 2", "a%%40b", "from ${rows} m"})
    void acceptsOtherPlaceholders(String sql) throws IOException {
        Path file = Files.writeString(folder.resolve("NewRepository.java"), sql);

        assertEquals(List.of(), offendingLines(List.of(file)));
    }

    @Test
    void skipsOnlyExemptFiles() throws IOException {
        Path old = Files.createFile(folder.resolve("OldRepository.java"));
        Path added = Files.createFile(folder.resolve("VeryOldRepository.java"));

        assertEquals(List.of(added), checkedFiles(folder, List.of(old)));
    }

    private static List<Path> checkedFiles(Path root, List<Path> exempt) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(file -> file.toString().endsWith(".java") && !isGenerated(root.relativize(file)))
                .filter(file -> !file.endsWith(THIS_TEST) && !exempt.contains(file)).toList();
        }
    }

    private static boolean isGenerated(Path file) {
        return file.toString().matches(".*\\b(target|node_modules)\\b.*");
    }

    private static List<String> offendingLines(List<Path> files) throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : files) {
            List<String> lines = Files.readAllLines(file);
            for (int i = 0; i < lines.size(); i++) {
                if (ESCAPED_POSITION.matcher(lines.get(i)).find()) {
                    found.add(file + ":" + (i + 1));
                }
            }
        }
        return found;
    }
}
