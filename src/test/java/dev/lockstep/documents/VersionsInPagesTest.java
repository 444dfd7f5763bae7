package dev.lockstep.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.BuildVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pages that a new version must change. */
class VersionsInPagesTest {
    @ParameterizedTest
    @ValueSource(strings = {"java.md", "spring.md", "testing.md"})
    void gradleGetsTheSameLibrariesAsMaven(String page) throws IOException {
        List<String> maven = find(page, "<artifactId>(lockstep-.+?)<");
        assertFalse(maven.isEmpty());
        assertEquals(maven.stream().map(name -> name + ":" + BuildVersion.application()).toList(), find(page, "\"dev.lockstep:(.+?)\""));
    }

    @Test
    void theChangelogHasThisVersion() throws IOException {
        assertTrue(find("changelog.md", "(?m)^## (.+)").contains(BuildVersion.application()));
    }

    private static List<String> find(String page, String pattern) throws IOException {
        return Pattern.compile(pattern).matcher(Files.readString(Path.of("docs", page))).results().map(found -> found.group(1)).toList();
    }
}
