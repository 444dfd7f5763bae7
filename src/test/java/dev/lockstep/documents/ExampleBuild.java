package dev.lockstep.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Folders;
import dev.lockstep.testing.ShortRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Copies an example of {@code docs} out of the checkout, and builds it with the libraries for applications. They are one build here, so
 * that nothing is installed into the local repository.
 */
final class ExampleBuild {
    private static final String BUILD = """
        <project xmlns="http://maven.apache.org/POM/4.0.0">
          <modelVersion>4.0.0</modelVersion>
          <groupId>test</groupId><artifactId>test</artifactId><version>1</version><packaging>pom</packaging>
          <modules><module>lockstep/src</module><module>example</module></modules>
        </project>""";
    private static final List<String> LIBRARIES = List.of("api", "client", "jms", "spring", "testkit");
    private static final long LIMIT_MINUTES = 10;

    private final Path folder;

    ExampleBuild(String example) throws IOException {
        Path project = Path.of(System.getProperty("test.project.directory"));
        folder = Path.of(System.getProperty("test.build.directory"), example);
        Folders.delete(folder);
        Stream.concat(Stream.of("pom.xml", "src/pom.xml", "src/spring/resources"),
                LIBRARIES.stream().flatMap(library -> Stream.of("src/" + library + "/pom.xml", "src/" + library + "/java")))
            .forEach(source -> Folders.copy(project.resolve(source), lockstep().resolve(source)));
        List.of("pom.xml", "src").forEach(source ->
            Folders.copy(project.resolve("docs").resolve(example).resolve(source), example().resolve(source)));
        Files.writeString(folder.resolve("pom.xml"), BUILD);
    }

    /** The copy of the libraries. */
    Path lockstep() {
        return folder.resolve("lockstep");
    }

    /** The copy of the example. */
    Path example() {
        return folder.resolve("example");
    }

    /** Runs {@code mvn verify}, which must succeed, and returns its output. */
    String verify(String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(System.getProperty("test.maven.home") + "/bin/mvn", "-B", "verify",
            "-Dchecks.skip=true", "-Dmodule.target=target", "-Dmaven.repo.local=" + System.getProperty("test.maven.repository")));
        command.addAll(List.of(options));
        if (System.getProperty("test.maven.mode").equals("offline=true")) {
            command.add("-o");
        }
        Path settings = Path.of(System.getProperty("test.maven.settings").substring("settings=".length()));
        if (Files.exists(settings)) {
            command.addAll(List.of("-s", settings.toString()));
        }
        Path log = folder.resolve("maven.log");
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("JAVA_TOOL_OPTIONS", ShortRun.LINE);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process maven = builder.redirectOutput(log.toFile()).start();
        try {
            assertTrue(maven.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES), () -> read(log));
            assertEquals(0, maven.exitValue(), () -> read(log));
            return read(log);
        } finally {
            maven.descendants().forEach(ProcessHandle::destroy);
            maven.destroy();
        }
    }

    static String read(Path log) {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
