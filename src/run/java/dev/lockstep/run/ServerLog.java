package dev.lockstep.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** What a server has logged since this object was created. */
public final class ServerLog {
    private static final String FAILED_START = "Lockstep does not start";

    private final Path file;
    private final long from;

    public ServerLog(Path file) {
        this(file, file.toFile().length());
    }

    /** Reads from this position. */
    ServerLog(Path file, long from) {
        this.file = file;
        this.from = from;
    }

    /** Whether the server has given up on the application. The server itself continues to run. */
    public boolean tellsOfAFailedStart() {
        return lines().anyMatch(line -> line.contains(FAILED_START) || line.contains("WFLYCTL0013") && line.contains("deploy"));
    }

    /** The reason why the application did not start: its own if it logged one, otherwise the first error, or the last line. */
    public String firstError() {
        return lines().filter(line -> line.contains(FAILED_START)).map(line -> line.substring(line.indexOf(FAILED_START))).findFirst()
                .or(() -> lines().filter(line -> line.contains(" ERROR ")).findFirst())
                .or(() -> lines().reduce((line, next) -> next))
                .orElse("The server has written nothing to its log file. See the lines above, and check JAVA_OPTS and JAVA_TOOL_OPTIONS");
    }

    private Stream<String> lines() {
        try {
            byte[] all = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
            return new String(all, (int) Math.min(from, all.length), (int) Math.max(0, all.length - from), StandardCharsets.UTF_8).lines();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
