package dev.lockstep.run;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Folders;
import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestPostgres;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The log of a real embedded PostgreSQL. */
@NullMarked
@Tag("release")
class PostgresLogBeforeRelease {
    private static final long TOO_LONG = 51L << 20;

    @Test
    void rotatesWhilePostgresRuns() throws IOException {
        try (LocalPostgres postgres = withPassword("secret").start()) {
            fill(postgres.log());
            Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> Files.size(postgres.log()) < TOO_LONG);

            TestDatabase.of(postgres).execute("do $$ begin raise log 'after the rotation'; end $$");
            assertTrue(Files.size(postgres.log()) < TOO_LONG);
            assertTrue(Files.readString(postgres.log()).contains("after the rotation"));
        }
    }

    @Test
    void aStartWithAFullLogSaysWhyItFails() throws IOException {
        try (LocalPostgres postgres = withPassword("")) {
            fill(postgres.log());

            String failure = assertThrows(IllegalStateException.class, postgres::start).toString();
            assertTrue(failure.contains("does not start: initdb: error: password file"), failure);
            assertTrue(Files.size(postgres.log()) < TOO_LONG);
        }
    }

    private static LocalPostgres withPassword(String password) {
        Path folder = Path.of(System.getProperty("test.build.directory"), "processes", "postgres-log");
        Folders.delete(folder);
        return TestPostgres.in(folder, FreePorts.next(), 20, password);
    }

    private static void fill(Path log) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
            file.setLength(TOO_LONG);
        }
    }
}
