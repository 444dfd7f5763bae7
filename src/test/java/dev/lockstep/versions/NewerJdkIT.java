package dev.lockstep.versions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Maven;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Maven chooses its profiles by {@code java.version}, so this needs no other JDK. */
@Tag("release")
class NewerJdkIT {
    @ParameterizedTest
    @CsvSource({"25.0.9, true", "26, false"})
    void checksTypesOrSaysThatItDoesNot(String version, boolean isChecked, @TempDir Path folder) throws Exception {
        String output = Maven.run(folder, List.of("-N", "-f", System.getProperty("test.project.directory"), "-Djava.version=" + version,
            "-Doutput.directory=" + folder, "validate", "org.apache.maven.plugins:maven-help-plugin:3.5.1:effective-pom"));

        assertEquals(isChecked ? 0 : 1, output.lines().filter(line -> line.startsWith("[WARNING] Error Prone")).count(), output);
        String active = output.substring(0, output.indexOf("<profiles>"));
        assertEquals(isChecked, active.contains("-Xplugin:ErrorProne"), active);
        assertTrue(active.contains("exempt.properties"), "the lint needs this file on every JDK");
    }
}
