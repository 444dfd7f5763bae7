package dev.lockstep.spring;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** What applications log, until it is closed. */
final class Output implements AutoCloseable {
    private final PrintStream before = System.out;
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();

    Output() {
        System.setOut(new PrintStream(written, true, StandardCharsets.UTF_8));
    }

    List<String> linesWith(String text) {
        return written.toString(StandardCharsets.UTF_8).lines().filter(line -> line.contains(text)).toList();
    }

    /** All listeners together have caused one warning at the start. */
    void assertOneWarning(String remedy) {
        List<String> warnings = linesWith("The listener ");
        assertTrue(warnings.size() == 1 && warnings.get(0).contains("WARN") && warnings.get(0).contains(remedy), warnings.toString());
    }

    @Override
    public void close() {
        System.setOut(before);
        before.print(written.toString(StandardCharsets.UTF_8));
    }
}
