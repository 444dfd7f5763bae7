package dev.lockstep.documents;

import dev.lockstep.testing.Folders;
import dev.lockstep.testing.LibrarySources;
import dev.lockstep.testing.Maven;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Copies an example of {@code docs} out of the checkout, and builds it with the libraries for applications. */
public final class ExampleBuild {
    private final Path folder;

    public ExampleBuild(String example) throws IOException {
        Path project = Path.of(System.getProperty("test.project.directory"));
        folder = Path.of(System.getProperty("test.build.directory"), example);
        Folders.delete(folder);
        LibrarySources.copyTo(folder);
        List.of("pom.xml", "src").forEach(source ->
            Folders.copy(project.resolve("docs").resolve(example).resolve(source), example().resolve(source)));
        LibrarySources.writeBuild(folder, List.of("example"));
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
        List<String> arguments = new ArrayList<>(List.of("verify", "-Dchecks.skip=true", "-Dmodule.target=target"));
        arguments.addAll(List.of(options));
        return Maven.run(folder, arguments);
    }

    /** Builds only the example and the libraries that it needs, without their sources and Javadoc. */
    public String verifyExample(String... options) throws IOException, InterruptedException {
        return verify(Stream.concat(Stream.of("-pl", "example", "-am", "-Dmaven.javadoc.skip=true", "-Dmaven.source.skip=true"),
            Stream.of(options)).toArray(String[]::new));
    }

    static String read(Path log) {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
