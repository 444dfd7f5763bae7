package dev.lockstep.testing;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Leaves out the tests, and the libraries and the launcher that are on their class path too. */
public final class ClassesOfTheWar implements ImportOption {
    @Override
    public boolean includes(Location location) {
        String source = location.asURI().toString().replaceFirst(".*/(dev/lockstep/[^$.]*).*", "$1.java");
        return Stream.of("main", "api").anyMatch(module -> Files.exists(Path.of("src", module, "java", source)));
    }
}
