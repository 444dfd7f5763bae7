package dev.lockstep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** WildFly Preview rewrites the names of Java EE in a deployment, even in strings. Two keys of a map can thus become the same. */
class JavaEeNamesTest {
    private static final Pattern REWRITTEN = Pattern.compile("\"javax[./](?!sql|net|naming|crypto|management)");

    @ParameterizedTest
    @ValueSource(strings = {"api", "main", "client", "jms"})
    void noDeployedClassHasOneAsALiteral(String module) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src", module, "java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertEquals(List.of(), Files.readAllLines(file).stream().filter(REWRITTEN.asPredicate()).toList(), file.toString());
            }
        }
    }
}
