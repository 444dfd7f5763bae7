package dev.lockstep.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The lint exempts released files by name, so a new file must not slip through by taking one. */
class ExemptFilesTest {
    private static final Path LIST = Path.of("src/checks/exempt.properties");

    @Test
    void noNameExemptsTwoFiles() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Stream.concat(Files.walk(Path.of("src")), Files.walk(Path.of("docs")))) {
            files = all.filter(file -> !file.toString().matches(".*\\b(target|node_modules)\\b.*")).toList();
        }
        List<List<Path>> shared = Pattern.compile("\\*\\*/([^,\\s]+)").matcher(Files.readString(LIST)).results()
            .map(name -> Path.of(name.group(1))).map(name -> files.stream().filter(file -> file.endsWith(name)).toList())
            .filter(named -> named.size() > 1).toList();

        assertEquals(List.of(), shared, "Put the folder of the released file before its name in " + LIST);
    }
}
