package dev.lockstep.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.BuildVersion;
import dev.lockstep.testing.Folders;
import dev.lockstep.testing.FullTier;
import dev.lockstep.testing.FullTier.Cost;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.ShortRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/**
 * Builds the libraries for applications and the project in docs/quickstart, whose own test runs beside Lockstep. They are one build here,
 * so that nothing is installed into the local repository.
 */
@ArquillianTest
@FullTier(Cost.DEPLOYMENTS)
class QuickstartIT {
    private static final String BUILD = """
        <project xmlns="http://maven.apache.org/POM/4.0.0">
          <modelVersion>4.0.0</modelVersion>
          <groupId>test</groupId><artifactId>test</artifactId><version>1</version><packaging>pom</packaging>
          <modules><module>lockstep/src</module><module>lockstep/docs/quickstart</module></modules>
        </project>""";
    private static final List<String> SOURCES = List.of("pom.xml", "src/pom.xml", "src/api/pom.xml", "src/api/java", "src/client/pom.xml",
        "src/client/java", "src/jms/pom.xml", "src/jms/java", "src/testkit/pom.xml", "src/testkit/java",
        "docs/quickstart/pom.xml", "docs/quickstart/src");
    private static final long LIMIT_MINUTES = 10;

    private final Path folder = Path.of(System.getProperty("test.build.directory"), "quickstart");
    private final Path copy = folder.resolve("lockstep");

    @Deployment(testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Test
    void passesItsTestBesideLockstep() throws IOException, InterruptedException {
        Path project = Path.of(System.getProperty("test.project.directory"));
        Folders.delete(folder);
        SOURCES.forEach(source -> Folders.copy(project.resolve(source), copy.resolve(source)));
        Files.writeString(folder.resolve("pom.xml"), BUILD);

        Path server = Path.of(System.getProperty("test.server.log"));
        int logged = read(server).length();

        Path log = folder.resolve("maven.log");
        assertEquals(0, maven(log), () -> read(log));
        // the shop makes the first push, in its own naming context
        assertFalse(read(server).substring(logged).contains("an action after a commit failed"), () -> read(server).substring(logged));
        assertTrue(read(log).contains("ShopIT"));
        for (String library : List.of("api", "client", "jms", "testkit")) {
            for (String content : List.of("", "-sources", "-javadoc")) {
                Path jar = copy.resolve("src/%s/target/lockstep-%s-%s%s.jar".formatted(library, library, BuildVersion.application(), content));
                assertTrue(Files.exists(jar), jar.toString());
            }
        }
    }

    private int maven(Path log) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(System.getProperty("test.maven.home") + "/bin/mvn", "-B", "verify",
            "-Dchecks.skip=true", "-Dmodule.target=target", "-Dmaven.repo.local=" + System.getProperty("test.maven.repository")));
        command.addAll(List.of(System.getProperty("test.quickstart.options").split(" ")));
        if (System.getProperty("test.maven.mode").equals("offline=true")) {
            command.add("-o");
        }
        Path settings = Path.of(System.getProperty("test.maven.settings").substring("settings=".length()));
        if (Files.exists(settings)) {
            command.addAll(List.of("-s", settings.toString()));
        }
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().put("JAVA_TOOL_OPTIONS", ShortRun.LINE);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process maven = builder.start();
        try {
            assertTrue(maven.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES), () -> read(log));
            return maven.exitValue();
        } finally {
            maven.descendants().forEach(ProcessHandle::destroy);
            maven.destroy();
        }
    }

    private static String read(Path log) {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
