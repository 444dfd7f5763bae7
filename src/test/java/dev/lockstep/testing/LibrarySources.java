package dev.lockstep.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds applications together with the libraries, so that nothing is installed into the local repository. */
public final class LibrarySources {
    private static final List<String> LIBRARIES = List.of("api", "client", "jms", "spring", "testkit");
    private static final String BUILD = """
        <project xmlns="http://maven.apache.org/POM/4.0.0">
          <modelVersion>4.0.0</modelVersion>
          <groupId>test</groupId><artifactId>test</artifactId><version>1</version><packaging>pom</packaging>
          <modules><module>lockstep/src</module>%s</modules>
        </project>""";

    private LibrarySources() {}

    /** Copies today's libraries into the subfolder {@code lockstep}. */
    public static void copyTo(Path folder) {
        Path project = Path.of(System.getProperty("test.project.directory"));
        Stream.concat(Stream.of("pom.xml", "LICENSE", "src/pom.xml", "src/bom/pom.xml", "src/spring/resources", "src/testkit/resources"),
                LIBRARIES.stream().flatMap(library -> Stream.of("src/" + library + "/pom.xml", "src/" + library + "/java")))
            .forEach(source -> Folders.copy(project.resolve(source), folder.resolve("lockstep").resolve(source)));
    }

    /** Writes a POM for the libraries of the subfolder {@code lockstep}, and the applications of these subfolders. */
    public static void writeBuild(Path folder, List<String> applications) throws IOException {
        Files.writeString(folder.resolve("pom.xml"),
            BUILD.formatted(applications.stream().map(name -> "<module>" + name + "</module>").collect(Collectors.joining())));
    }
}
