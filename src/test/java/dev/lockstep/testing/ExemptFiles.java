package dev.lockstep.testing;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/** The files that the lint leaves alone. */
public final class ExemptFiles {
    public static final Path LIST = Path.of("src/checks/exempt.properties");

    private ExemptFiles() {
    }

    /** Their paths from the top folder. */
    public static List<Path> all() throws IOException {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(LIST)) {
            properties.load(reader);
        }
        return Stream.of(properties.getProperty("checks.exempt").split(",")).map(Path::of).toList();
    }
}
