package dev.lockstep.testing;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Leaves out the tests, and the libraries and the launcher that are on their class path too. */
public final class ClassesOfTheWar implements ImportOption {
    private static final List<Path> SOURCES = List.of(Path.of("src", "main", "java"), Path.of("src", "api", "java"));

    @Override
    public boolean includes(Location location) {
        String source = location.asURI().toString().replaceFirst(".*/(dev/lockstep/[^$.]*).*", "$1.java");
        return SOURCES.stream().anyMatch(folder -> Files.exists(folder.resolve(source)));
    }

    /** The named classes, for tests that do not look into code. ArchUnit needs seconds to import them. */
    public static List<Class<?>> all() {
        List<Class<?>> all = new ArrayList<>();
        for (Path folder : SOURCES) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(path -> path.getFileName().toString().matches("\\w+\\.java")).toList()) {
                    String name = folder.relativize(file).toString().replace(".java", "").replace('/', '.');
                    add(Class.forName(name, false, ClassesOfTheWar.class.getClassLoader()), all);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (ClassNotFoundException e) {
                throw new IllegalStateException(e);
            }
        }
        return all;
    }

    private static void add(Class<?> type, List<Class<?>> all) {
        all.add(type);
        Stream.of(type.getDeclaredClasses()).forEach(member -> add(member, all));
    }
}
