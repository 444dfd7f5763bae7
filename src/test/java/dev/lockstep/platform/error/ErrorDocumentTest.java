package dev.lockstep.platform.error;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Compares the documentation with the codes. */
class ErrorDocumentTest {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z_0-9`, ]+)` \\| (\\d+) \\| (yes|no) \\|");

    @Test
    void documentsEachCodeAsTheCodeDefinesIt() throws IOException {
        String documented = ROW.matcher(Files.readString(Path.of("docs/errors.md"))).results()
            .flatMap(row -> Arrays.stream(row.group(1).split("`, `")).map(code -> code + " " + row.group(2) + " " + row.group(3)))
            .sorted().collect(Collectors.joining("\n"));

        assertEquals(Arrays.stream(ErrorCode.values()).map(code -> code.wireName() + " " + code.status() + " "
            + (code.retryable() ? "yes" : "no")).sorted().collect(Collectors.joining("\n")), documented);
    }
}
