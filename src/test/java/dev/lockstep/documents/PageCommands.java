package dev.lockstep.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** The commands of a page in {@code docs}, as one script. */
final class PageCommands {
    /** An error response ends the script. */
    private static final String STRICT = """
        set -eu
        curl() { command curl --fail-with-body --show-error --max-time 60 "$@" || { echo "failed: curl $*" >&2; exit 1; }; echo; }
        """;
    private static final Pattern COMMANDS = Pattern.compile("(?s)```bash\\n(.*?)```");

    private PageCommands() {
    }

    /** The text of a page. */
    static String page(String file) {
        return read(Path.of(System.getProperty("test.project.directory", "."), "docs", file));
    }

    /** The commands of a page, in their order. */
    static String of(String file) {
        return COMMANDS.matcher(page(file)).results().map(match -> match.group(1)).collect(Collectors.joining());
    }

    /** Runs commands with the test server. Each must succeed. Returns what they print. */
    static String run(String commands, Path folder) throws IOException, InterruptedException {
        Assumptions.assumeTrue(runs("bash", "--version") && runs("curl", "--version"), "bash and curl are there");
        Path script = Files.writeString(folder.resolve("page.sh"),
            STRICT + commands.replace(":6632", ":" + Integer.getInteger("test.http.port")));
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder("bash", script.toString()).redirectErrorStream(true).redirectOutput(output.toFile()).start();
        if (!process.waitFor(5, TimeUnit.MINUTES)) {
            process.destroyForcibly();
        }
        assertEquals(0, process.waitFor(), () -> read(output));
        return read(output);
    }

    private static boolean runs(String... command) throws InterruptedException {
        try {
            return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start()
                .waitFor() == 0;
        } catch (IOException notThere) {
            return false;
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The first page of the HTTP API and those that it lists, in their order. */
    static Stream<String> apiPages() {
        return Stream.concat(Stream.of("http-api.md"),
            Pattern.compile("\\((api/[a-z-]+\\.md)\\)").matcher(page("http-api.md")).results().map(link -> link.group(1)).distinct());
    }
}
