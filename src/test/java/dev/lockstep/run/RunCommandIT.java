package dev.lockstep.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Folders;
import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.ShortRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Runs {@code mvn -Prun} from the point where Maven has built everything. It is started like a background job of a script, with SIGINT
 * ignored.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RunCommandIT {
    private static final Duration START_LIMIT = Duration.ofSeconds(300);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(90);

    private final Path folder = Path.of(System.getProperty("test.build.directory"), "processes", "run-command");
    private final Path output = folder.resolve("output.log");
    private final int port = FreePorts.next();
    private final Map<String, String> environment = Map.of("LOCKSTEP_PORT", Integer.toString(port),
        "LOCKSTEP_MANAGEMENT_PORT", Integer.toString(FreePorts.next()), "LOCKSTEP_EMBEDDED_PORT", Integer.toString(FreePorts.next()),
        "LOCKSTEP_DATA_DIR", folder.resolve("data").toString(),
        // the servers of this test end soon
        "JAVA_TOOL_OPTIONS", ShortRun.LINE, "JAVA_OPTS", "-Xms384m -Xmx512m");
    private Process command;

    @AfterEach
    void end() throws InterruptedException {
        command.destroy();
        assertTrue(command.waitFor(STOP_LIMIT.toSeconds(), TimeUnit.SECONDS));
    }

    /** It leaves the archive of classes that the other test would have to write. */
    @Test
    @Order(1)
    @Tag("release")
    void keepsItsDataThroughAKillAndEndsEverythingWhenInterrupted() throws IOException {
        Folders.delete(folder);
        start(Map.of());
        awaitStatus(503);
        Http.Response starting = Http.to(port).get("/api/v1/resources/queues");
        if (starting.status() == 503) {
            assertEquals("retry", starting.json().get("code").textValue());
            assertEquals("2", starting.header("Retry-After"));
        }
        awaitStatus(200);
        Broker broker = new Broker(Http.to(port));
        assertEquals(200, broker.http().post("/api/v1/configure", Map.of("queue", "kept", "encryptionEnabled", true)).status());
        assertTrue(Files.readString(output).contains("A copy of that folder contains the key"));
        broker.push("kept", "p", "t", "still here");
        command.destroyForcibly().onExit().join();
        List<ProcessHandle> orphans = processes();
        assertNotEquals(List.of(), orphans);

        start(Map.of("LOCKSTEP_ENCRYPTION_KEY", "0f".repeat(32)));
        // until the new run has ended them, the old server responds
        Awaitility.await().atMost(START_LIMIT).until(() -> orphans.stream().noneMatch(ProcessHandle::isAlive));
        awaitStatus(200);
        assertEquals("still here", broker.drain("kept").get(0).get("data").textValue());

        new ProcessBuilder("kill", "-INT", Long.toString(command.pid())).start();
        Awaitility.await().atMost(STOP_LIMIT).until(() -> !command.isAlive() && processes().isEmpty());
    }

    @Test
    @Tag("release")
    void endsWithTheReasonWhenTheApplicationDoesNotStart() throws IOException, InterruptedException {
        start(Map.of("JWT_ENABLED", "true"));

        assertTrue(command.waitFor(START_LIMIT.toSeconds(), TimeUnit.SECONDS));
        assertEquals(1, command.exitValue());
        String last = Files.readAllLines(output).stream().filter(line -> line.startsWith("[ERROR]")).findFirst().orElseThrow();
        assertTrue(last.contains("JWT_ENABLED without a key"), last);
        Awaitility.await().until(() -> processes().isEmpty());
    }

    private void start(Map<String, String> more) throws IOException {
        Files.createDirectories(folder);
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", "trap '' INT; exec \"$0\" \"$@\"",
            ProcessHandle.current().info().command().orElseThrow(), "-cp", System.getProperty("java.class.path"),
            "-Dlauncher.home=" + System.getProperty("test.server.home"), "-Dlauncher.war=" + System.getProperty("test.war"),
            "-Dlauncher.environment=server-config/environment.sh", "-Dlauncher.build=" + folder, Launcher.class.getName());
        builder.environment().keySet().removeIf(name -> name.startsWith("LOCKSTEP_"));
        builder.environment().putAll(environment);
        builder.environment().putAll(more);
        command = builder.redirectErrorStream(true).redirectOutput(Redirect.to(output.toFile())).start();
    }

    private void awaitStatus(int status) {
        Awaitility.await("status " + status).atMost(START_LIMIT).pollInterval(Duration.ofMillis(200))
            .failFast(() -> !command.isAlive()).until(() -> status() == status);
    }

    private int status() {
        try {
            return Http.to(port).get("/health").status();
        } catch (UncheckedIOException notListening) {
            return 0;
        }
    }

    /** The processes of the server and of PostgreSQL. All of them have the folder in their command line. */
    private List<ProcessHandle> processes() {
        return ProcessHandle.allProcesses().filter(process -> process.pid() != command.pid())
            .filter(process -> process.info().commandLine().filter(line -> line.contains(folder.toString())).isPresent()).toList();
    }
}
