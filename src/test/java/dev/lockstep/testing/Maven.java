package dev.lockstep.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The Maven that runs the tests, with its repository and its settings. */
public final class Maven {
    /** Building the server of an earlier release can take more than ten minutes while the other forks are busy. */
    private static final long LIMIT_MINUTES = 20;

    private Maven() {
    }

    /** Returns a file of the local repository. If it is missing, a run in the folder downloads it. */
    public static Path fetch(Path folder, String group, String artifact, String version, String type)
            throws IOException, InterruptedException {
        Path file = Path.of(System.getProperty("test.maven.repository"), group.replace('.', '/'), artifact, version,
            artifact + "-" + version + "." + type);
        if (!Files.exists(file)) {
            run(folder, List.of("-N", "-f", System.getProperty("test.project.directory"), "dependency:get", "-Dtransitive=false",
                "-Dartifact=" + String.join(":", group, artifact, version, type)));
        }
        return file;
    }

    /** Runs it in a folder. It must succeed. Returns its output, which is also in {@code maven.log} there. */
    public static String run(Path folder, List<String> arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(System.getProperty("test.maven.home") + "/bin/mvn", "-B",
            "-Dmaven.repo.local=" + System.getProperty("test.maven.repository")));
        command.addAll(arguments);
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
            boolean hasEnded = maven.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES);
            String output = Files.readString(log);
            assertTrue(hasEnded, "Maven has not ended within " + LIMIT_MINUTES + " minutes:\n" + output);
            assertEquals(0, maven.exitValue(), output);
            return output;
        } finally {
            maven.descendants().forEach(ProcessHandle::destroy);
            maven.destroy();
        }
    }
}
