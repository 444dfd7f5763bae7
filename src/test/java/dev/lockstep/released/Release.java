package dev.lockstep.released;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lockstep.testing.Folders;
import dev.lockstep.testing.Maven;
import dev.lockstep.testing.Programs;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.importer.ExplodedImporter;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/**
 * A release that is built from its commit, with the programs of {@code src/test/resources/released-programs}. They are one build, so that
 * nothing is installed into the local repository. Without the commit, the calling test is skipped.
 */
enum Release {
    V1_2_0("1.2.0", "6006cda"),
    V1_3_0("1.3.0", "9c474c0");

    private static final Path PROJECT = Path.of(System.getProperty("test.project.directory"));
    private static final String BUILD = """
        <project xmlns="http://maven.apache.org/POM/4.0.0">
          <modelVersion>4.0.0</modelVersion>
          <groupId>test</groupId><artifactId>test</artifactId><version>1</version><packaging>pom</packaging>
          <modules><module>lockstep/src</module><module>programs</module></modules>
        </project>""";

    private final String version;
    private final String commit;
    private boolean isBuilt;

    Release(String version, String commit) {
        this.version = version;
        this.commit = commit;
    }

    static Release latest() {
        return values()[values().length - 1];
    }

    /** The classes of a folder of {@code src}. */
    Path library(String module) throws IOException, InterruptedException {
        return built().resolve("lockstep/src/" + module + "/target/classes");
    }

    /** The programs, the libraries, and the dependencies that this release gave them. */
    String classPath() throws IOException, InterruptedException {
        Path target = built().resolve("programs/target");
        return target.resolve("classes") + File.pathSeparator + Files.readString(target.resolve("class-path")).strip();
    }

    /** An application with a servlet and a handler. It bundles the client, and leaves the API to the server. */
    Path war() throws IOException, InterruptedException {
        Path file = built().resolve("released.war");
        WebArchive war = ShrinkWrap.create(WebArchive.class)
            .addAsWebInfResource(built().resolve("lockstep/docs/quickstart/src/main/webapp/WEB-INF/jboss-all.xml").toFile())
            .addAsLibrary(ShrinkWrap.create(ExplodedImporter.class, "lockstep-client.jar")
                .importDirectory(library("client").toFile()).as(JavaArchive.class));
        for (String name : List.of("Numbers", "ClientForwarder", "ClientServlet", "ForwardingHandler")) {
            String resource = "programs/" + name + ".class";
            war.addAsResource(built().resolve("programs/target/classes").resolve(resource).toFile(), resource);
        }
        war.as(ZipExporter.class).exportTo(file.toFile(), true);
        return file;
    }

    /** Returns the folder with its WildFly and its WAR. */
    Path buildServer() throws IOException, InterruptedException {
        Path source = checkedOut().resolve("lockstep");
        Maven.run(source, List.of("package", "-pl", "src/build", "-am", "-Dchecks.skip=true", "-Dmaven.source.skip=true",
            "-Ddistribution.phase=none", "-Dlockstep.commit=" + commit));
        return source.resolve("target");
    }

    private Path built() throws IOException, InterruptedException {
        Path folder = checkedOut();
        if (!isBuilt) {
            Folders.delete(folder.resolve("programs"));
            Folders.copy(PROJECT.resolve("src/test/resources/released-programs"), folder.resolve("programs"));
            Files.writeString(folder.resolve("pom.xml"), BUILD);
            Maven.run(folder, List.of("compile", "-Dchecks.skip=true", "-Dversion.lockstep=" + version));
            isBuilt = true;
        }
        return folder;
    }

    private Path checkedOut() throws IOException, InterruptedException {
        Path folder = Path.of(System.getProperty("test.build.directory"), "release-" + commit).toAbsolutePath();
        if (!Files.exists(folder.resolve("lockstep"))) {
            assumeTrue(isInHistory(), "Lockstep " + version + " is built from the commit " + commit + ", which git cannot find."
                + " Use a clone with its whole history, or run git fetch --unshallow");
            Path unpacked = Files.createDirectories(folder.resolve("unpacked"));
            Programs.assertSucceeds("git", "-C", PROJECT, "archive", "-o", folder.resolve("source.tar"), commit);
            Programs.assertSucceeds("tar", "-xf", folder.resolve("source.tar"), "-C", unpacked);
            Files.move(unpacked, folder.resolve("lockstep"));
        }
        return folder;
    }

    private boolean isInHistory() throws IOException, InterruptedException {
        return Programs.isInstalled("git")
            && new ProcessBuilder("git", "-C", PROJECT.toString(), "cat-file", "-e", commit + "^{commit}").start().waitFor() == 0;
    }

    @Override
    public String toString() {
        return version;
    }
}
