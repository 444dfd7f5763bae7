package dev.lockstep.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A run of the archive's {@code bin/install-into-wildfly}. */
public record Installation(int status, String output) {
    public static Installation run(Path wildFly, int managementPort, String... options) {
        ProcessBuilder command = new ProcessBuilder(Distribution.unpacked().resolve("bin/install-into-wildfly").toString(),
            wildFly.toString(), "--controller=localhost:" + managementPort).redirectErrorStream(true);
        command.command().addAll(List.of(options));
        command.environment().put("JAVA_OPTS", ShortRun.LINE);
        try {
            Process process = command.start();
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            System.out.println("install-into-wildfly " + String.join(" ", options) + "\n" + output);
            return new Installation(process.onExit().join().exitValue(), output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Fails unless it had this status, and has said all these texts. */
    public void assertEnded(int expected, String... texts) {
        assertEquals(expected, status, output);
        assertEquals(List.of(), Stream.of(texts).filter(text -> !output.contains(text)).toList(), output);
    }

    /** The rest of the line that begins so. */
    public String after(String beginning) {
        return output.lines().filter(line -> line.startsWith(beginning)).findFirst().orElseThrow().substring(beginning.length());
    }
}
