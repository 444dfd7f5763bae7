package dev.lockstep.released;

import dev.lockstep.platform.BuildVersion;
import dev.lockstep.testing.Folders;
import dev.lockstep.testing.LibrarySources;
import dev.lockstep.testing.Maven;
import dev.lockstep.testing.SharedFolder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The libraries that Maven gives the applications of a {@link Release} once they ask for today's version. */
final class TodaysLibraries {
    private TodaysLibraries() {
    }

    /** The class path does not include the application's own classes. */
    static String classPath(String application) throws IOException, InterruptedException {
        Path folder = SharedFolder.filled("todays-libraries", TodaysLibraries::resolve);
        return Stream.of(Files.readString(folder.resolve(application).resolve("target/class-path")).strip().split(File.pathSeparator))
            .map(Path::of).map(entry -> entry.endsWith("target/classes") ? builtJar(entry.getParent().getParent()) : entry)
            .map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    /** Maven only lists the libraries. The build that runs the tests has already compiled them. */
    private static void resolve(Path folder) throws IOException, InterruptedException {
        Folders.delete(folder);
        LibrarySources.copyTo(folder);
        List<String> applications = List.of(Release.PROGRAMS, Release.LISTENERS, Release.TRIAL);
        applications.forEach(name -> Folders.copy(Release.sourcesOf(name).resolve("pom.xml"), folder.resolve(name).resolve("pom.xml")));
        LibrarySources.writeBuild(folder, applications);
        Maven.run(folder,
            List.of("compile", "-Dmaven.main.skip=true", "-Dchecks.skip=true", "-Dversion.lockstep=" + BuildVersion.application()));
    }

    private static Path builtJar(Path module) {
        String library = module.getFileName().toString().replace("spring", "spring-boot-starter");
        return Path.of(System.getProperty("test.war")).resolveSibling("lockstep-" + library + ".jar");
    }
}
