package dev.lockstep.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class PostgresLogTest {
    @Test
    void keepsTheEndOfAFullLogWhileItsWriterGoesOn(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("pg.log");
        try (OutputStream postgres = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (String text : new String[] {"the first", "the second", "third"}) {
                postgres.write(text.getBytes(StandardCharsets.UTF_8));
                new PostgresLog(file, 6).rotateIfFull();
            }
        }

        assertEquals("second", Files.readString(folder.resolve("pg.log.1")));
        assertEquals("third", Files.readString(file));
    }

    @Test
    void leavesALogWithinTheLimitAlone(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("pg.log"), "123456");
        new PostgresLog(file, 6).rotateIfFull();

        assertEquals("123456", Files.readString(file));
        assertFalse(Files.exists(folder.resolve("pg.log.1")));
    }

    @Test
    void emptiesAFullLogThatCannotBeCopied(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("pg.log"), "1234567");
        Files.createDirectories(folder.resolve("pg.log.1/obstacle"));
        new PostgresLog(file, 6).rotateIfFull();

        assertEquals("", Files.readString(file));
    }

    @Test
    void tellsOnlyTheErrorsOfTheLastStart(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("pg.log"), "FATAL: earlier\n");
        PostgresLog log = new PostgresLog(file, 100);
        long before = log.length();
        assertEquals(file + " may say why", log.errorsSince(before));

        Files.writeString(file, "LOG: starting\nFATAL: no memory\nHINT: buy some\n", StandardOpenOption.APPEND);
        assertEquals("FATAL: no memory; HINT: buy some", log.errorsSince(before));
    }
}
