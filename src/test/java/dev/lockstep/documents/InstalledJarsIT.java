package dev.lockstep.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Folders;
import dev.lockstep.testing.Maven;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The libraries that {@code mvn install} has put into the local repository. */
class InstalledJarsIT {
    /** A later build writes the jar of lockstep-jms in place, and only then adds its shaded classes to a new file. */
    @Test
    void doNotChangeWithTheNextBuild(@TempDir Path folder) throws IOException, InterruptedException {
        Folders.copy(Path.of(System.getProperty("test.project.directory"), ".mvn"), folder.resolve(".mvn"));
        Path built = Files.writeString(folder.resolve("library.txt"), "installed");
        Maven.run(folder, List.of("install:3.2.0:install-file", "-Dfile=" + built, "-DgroupId=example", "-DartifactId=library",
            "-Dversion=1", "-Dpackaging=txt", "-DlocalRepositoryPath=" + folder.resolve("repository")));

        Files.writeString(built, "built again");

        assertEquals("installed", Files.readString(folder.resolve("repository/example/library/1/library-1.txt")));
    }
}
