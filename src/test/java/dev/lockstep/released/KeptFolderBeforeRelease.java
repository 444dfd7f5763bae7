package dev.lockstep.released;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.lockstep.host.WebApplications;
import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Management;
import dev.lockstep.testing.Programs;
import dev.lockstep.testing.ShortRun;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The image of the latest release, and then today's, run on one {@code LOCKSTEP_WORK_DIR}. */
@Tag("release")
class KeptFolderBeforeRelease {
    private final TestDatabase database = TestDatabase.create("kept_folder");
    private final int port = FreePorts.next();
    private final int managementPort = FreePorts.next();
    private final Http http = Http.to(port);

    @TempDir
    private Path folder;

    @Test
    void persistentTimersOutlastAnUpgradeAndARestart() throws Throwable {
        Path old = Release.LATEST.buildServer();
        Path todays = image("new", Path.of(System.getProperty("test.war")).getParent());

        run(image("old", old), () -> {
            assertEquals(Release.LATEST.toString(), version());
            assertEquals(204, http.post("/reminders/timers", "").status());
        });
        run(todays, () -> {
            assertNotEquals(Release.LATEST.toString(), version());
            assertEquals("1", http.get("/reminders/timers").text());
            assertEquals(204, http.post("/reminders/timers", "").status());
        });
        run(todays, () -> {
            assertEquals("2", http.get("/reminders/timers").text());
            try (Management server = Management.of(managementPort)) {
                assertEquals("node1", server.resolved("node-identifier", "subsystem", "transactions"));
            }
        });
    }

    private String version() {
        return http.get("/health").json().required("version").asText();
    }

    private Path image(String name, Path target) {
        Path image = folder.resolve(name);
        Programs.assertSucceeds("sh", target.resolveSibling("server-config/image.sh"), target.resolve("server"),
            target.resolve("lockstep.war"), image);
        WebApplications.write(ShrinkWrap.create(WebArchive.class, "reminders.war").addClass(Reminders.class),
            image.resolve("standalone/deployments"));
        return image;
    }

    private void run(Path image, Executable checks) throws Throwable {
        Process launcher = start(image);
        try {
            await().atMost(Duration.ofMinutes(5)).ignoreException(UncheckedIOException.class).failFast(() -> !launcher.isAlive())
                .until(() -> Http.to(managementPort).get("/health/ready").status() == 200 && http.get("/health").status() == 200);
            checks.execute();
        } finally {
            launcher.destroy();
            launcher.waitFor();
        }
    }

    private Process start(Path image) throws IOException {
        ProcessBuilder command = new ProcessBuilder(image.resolve("bin/lockstep").toString()).redirectErrorStream(true)
            .redirectOutput(Path.of(System.getProperty("test.build.directory"), "kept-folder.log").toFile());
        command.environment().keySet().retainAll(List.of("PATH", "JAVA_HOME"));
        command.environment().putAll(Map.of("LOCKSTEP_PORT", Integer.toString(port),
            "LOCKSTEP_MANAGEMENT_PORT", Integer.toString(managementPort), "LOCKSTEP_BIND_ADDRESS", "127.0.0.1",
            "LOCKSTEP_STOP_DELAY_S", "0", "LOCKSTEP_WORK_DIR", folder.resolve("work").toString(),
            "JAVA_TOOL_OPTIONS", ShortRun.LINE + " -Djboss.tx.node.id=node1", "LOCKSTEP_PG_URL",
            "postgres://postgres:%s@localhost:%d/%s".formatted(database.password(), database.port(), database.name())));
        return command.start();
    }
}
