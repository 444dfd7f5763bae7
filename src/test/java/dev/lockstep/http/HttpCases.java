package dev.lockstep.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;

/** The cases of {@code src/test/resources/http-cases} as tests. */
public final class HttpCases {
    private static final Path CASES = Path.of(System.getProperty("test.project.directory"), "src", "test", "resources", "http-cases");

    private HttpCases() {
    }

    public static List<DynamicContainer> against(Http http) throws IOException {
        try (Stream<Path> files = Files.walk(CASES)) {
            return files.filter(file -> file.toString().endsWith(".json") && !file.toString().endsWith(".body.json"))
                    .sorted()
                    .map(file -> DynamicContainer.dynamicContainer(CASES.relativize(file).toString(), tests(file, http)))
                    .toList();
        }
    }

    private static Stream<DynamicTest> tests(Path file, Http http) {
        JsonNode cases = Json.read(file);
        return StreamSupport.stream(cases.spliterator(), false)
                .map(definition -> new HttpCase(file, definition))
                .map(one -> DynamicTest.dynamicTest(one.toString(), () -> one.run(http)));
    }
}
