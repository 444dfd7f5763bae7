package dev.lockstep.jms;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** {@code lockstep-jms.jar} has a copy of Artemis's selector, and no other foreign code. */
class JarLicenceIT {
    private static final Path JAR = Path.of(System.getProperty("test.war")).resolveSibling("lockstep-jms.jar");

    @Test
    void hasNothingThatArtemisHasCopiedFromOthers() throws IOException {
        try (ZipFile jar = new ZipFile(JAR.toFile())) {
            List<String> names = jar.stream().map(ZipEntry::getName).toList();

            assertEquals(List.of(), names.stream().filter(name -> name.indexOf("/shaded/") > 0).toList());
            assertEquals(List.of("dev.lockstep", "org.apache.artemis"),
                names.stream().filter(name -> name.endsWith("/pom.xml")).map(name -> name.split("/")[2]).distinct().sorted().toList());
        }
    }

    @Test
    void hasTheLicenceAndTheNoticesOfArtemis() throws IOException {
        Path repository = Path.of(System.getProperty("test.maven.repository"));
        try (ZipFile jar = new ZipFile(JAR.toFile())) {
            for (String part : List.of("artemis-selector", "artemis-commons")) {
                String properties = text(jar, "META-INF/maven/org.apache.artemis/" + part + "/pom.properties");
                String version = properties.split("version=")[1].split("\\s")[0];
                Path file = repository.resolve("org/apache/artemis/%1$s/%2$s/%1$s-%2$s.jar".formatted(part, version));
                try (ZipFile original = new ZipFile(file.toFile())) {
                    assertEquals(text(original, "META-INF/LICENSE"), text(jar, "META-INF/LICENSE"), part);
                    assertTrue(text(jar, "META-INF/NOTICE").contains(text(original, "META-INF/NOTICE")), part);
                }
            }
        }
    }

    private static String text(ZipFile jar, String name) throws IOException {
        return new String(jar.getInputStream(jar.getEntry(name)).readAllBytes(), UTF_8);
    }
}
