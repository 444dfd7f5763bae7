package dev.lockstep.queue;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Invalid defaults for queues stop the start like any other invalid setting. */
@NullMarked
@Tag("release")
class BadQueueDefaultsBeforeRelease {
    private static final String STARTED_WITH_ERRORS = "WFLYSRV0026";

    @Test
    void stopTheStartInOneLineAndBeforeTheMigration() throws IOException {
        try (ServerProcess server = ServerProcess.named("bad-defaults").with("LOCKSTEP_QUEUE_DEFAULTS", "{\"leasTime\":5}")) {
            server.launch();
            await().atMost(Duration.ofMinutes(3)).until(() -> Files.readString(server.log()).contains(STARTED_WITH_ERRORS));

            List<String> lines = Files.readAllLines(server.log());
            assertEquals(1, lines.stream().filter(line -> line.contains("does not start: LOCKSTEP_QUEUE_DEFAULTS is refused")).count());
            assertEquals(0, lines.stream().filter(line -> line.startsWith("\tat ")).count(), "lines of stack traces");
            assertEquals(0, server.database().number("select count(*) from pg_tables where schemaname = 'lockstep'"));
        }
    }
}
