package dev.lockstep.released;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.ShortRun;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A program of a {@link Release} in a JVM of its own, with nothing but the given class path. */
final class ReleasedProgram implements AutoCloseable {
    static final List<String> NAMES = List.of("ClientProgram", "JmsProgram", "SpringProgram");

    private final ResultQueue result;
    private final Path log;
    private final Process process;
    private final PrintStream input;

    ReleasedProgram(String classPath, String name, List<URI> servers, TestDatabase database) throws IOException, InterruptedException {
        result = ResultQueue.of(database, name);
        log = Path.of(System.getProperty("test.build.directory"), result.name() + ".log");
        ProcessBuilder builder =
            new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-Xmx128m", "-cp", classPath, "programs." + name);
        builder.environment().putAll(Map.of("JAVA_TOOL_OPTIONS", ShortRun.LINE, "RESULT", result.name(),
            "SERVERS", servers.stream().map(URI::toString).collect(Collectors.joining(",")),
            "DATABASE", database.url() + "?user=postgres&password=" + database.password()));
        process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        input = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
    }

    void send(int number) {
        input.println(number);
    }

    void awaitNumber(int number) throws IOException {
        await(number + " from the program that writes " + log).atMost(ResultQueue.PATIENCE).pollInterval(Duration.ofMillis(500))
            .until(() -> !process.isAlive() || result.has(number));
        assertTrue(process.isAlive(), Files.readString(log));
    }

    /** The program must forward all numbers, and then shut down by itself. */
    void assertFinishes(int last) throws IOException, InterruptedException {
        awaitNumber(last);
        input.close();
        assertTrue(process.waitFor(ResultQueue.PATIENCE.toSeconds(), TimeUnit.SECONDS), Files.readString(log));
        assertEquals(0, process.exitValue(), Files.readString(log));
        result.assertEachOnceAndInOrder(last);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
