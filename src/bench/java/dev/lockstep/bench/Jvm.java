package dev.lockstep.bench;

import dev.lockstep.run.JvmTuning;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Prepares a further JVM, which gets the launcher's tuning and the benchmark's properties. */
@NullMarked
final class Jvm {
    static final String CLASS_PATH = System.getProperty("java.class.path");

    private Jvm() {
    }

    /** @param arguments further options, the main class, and its arguments */
    static ProcessBuilder with(String classPath, String... arguments) {
        List<String> line = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp", classPath));
        line.addAll(JvmTuning.ofThisJvm().optionsBeside(List.of()));
        System.getProperties().stringPropertyNames().stream().filter(name -> name.matches("(bench|test)\\..*"))
            .forEach(name -> line.add("-D" + name + "=" + System.getProperty(name)));
        line.addAll(List.of(arguments));
        return new ProcessBuilder(line);
    }
}
