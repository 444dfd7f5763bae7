package dev.lockstep.platform.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Management;
import dev.lockstep.testing.ShortRun;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.Tokens;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The folder that the Dockerfile creates, with its entry point and its health check, and a database. */
@Tag("release")
class ImageIT {
    private static final Path BUILD = Path.of(System.getProperty("test.build.directory"));
    private static final Path IMAGE = BUILD.resolve("image");
    private static final Path PROJECT = Path.of(System.getProperty("test.project.directory"));

    private static final String SECRET = "a$$b\\$c${no-such-name}-0123456789-0123456789";

    private final int port = FreePorts.next();
    private final int managementPort = FreePorts.next();

    @Test
    void servesWithTheConfiguredDatabase() throws Exception {
        assertEquals(0, run("sh", PROJECT.resolve("server-config/image.sh").toString(), System.getProperty("test.server.home"),
                System.getProperty("test.war"), IMAGE.toString()));
        TestDatabase database = TestDatabase.create("image");
        Process server = start(database);
        try {
            Awaitility.await("health of the image").atMost(Duration.ofSeconds(300)).ignoreExceptions()
                    .until(() -> Http.to(port).get("/queues/health").status() == 200);
            Awaitility.await().until(this::healthcheck, status -> status == 0);
            assertTrue(database.number("select count(*) from lockstep.flyway_schema_history where success") > 0);
            assertSettingsApply(database);
        } finally {
            server.destroy();
            server.waitFor(60, TimeUnit.SECONDS);
            server.descendants().forEach(ProcessHandle::destroyForcibly);
        }
        assertEquals(1, healthcheck());
    }

    private void assertSettingsApply(TestDatabase database) throws IOException {
        String token = Tokens.secret("HS256", SECRET).of(Map.of("role", "admin", "iss", "a$$b"));
        Http.Response configured = Http.to(port).send("POST", "/queues/api/v1/configure", Map.of("queue", "q", "encryptionEnabled", true),
            Map.of("Authorization", "Bearer " + token));
        assertEquals(200, configured.status(), configured.text());
        assertFalse(configured.json().has("encryptionActive"), configured.text());
        assertEquals(401, Http.to(port).get("/queues/api/v1/me").status());
        assertFalse(Files.readString(BUILD.resolve("image.log")).contains(database.password()));
        try (Management server = Management.of(managementPort)) {
            assertEquals("127.0.0.1", server.resolved("inet-address", "interface", "lockstep"));
            assertEquals("17", server.resolved("task-max-threads", "subsystem", "io", "worker", "lockstep"));
            assertEquals("2", server.resolved("io-threads", "subsystem", "io", "worker", "lockstep"));
            assertEquals("19", server.resolved("max-pool-size", "subsystem", "datasources", "data-source", "LockstepDS"));
            Map.of("socketTimeout", "41", "prepareThreshold", "5", "options", "-c statement_timeout=40000 ").forEach((property, value) ->
                assertTrue(server.resolved("value", "subsystem", "datasources", "data-source", "LockstepDS", "connection-properties", property)
                    .startsWith(value), property));
        }
    }

    private Process start(TestDatabase database) throws IOException {
        ProcessBuilder command = new ProcessBuilder(IMAGE.resolve("bin/lockstep").toString())
                .directory(IMAGE.toFile())
                .redirectErrorStream(true)
                .redirectOutput(Redirect.to(BUILD.resolve("image.log").toFile()));
        command.environment().keySet().removeIf(name -> name.startsWith("LOCKSTEP_"));
        // as an .env file from Windows leaves them
        Map.ofEntries(
            Map.entry("LOCKSTEP_PG_URL", "postgres://postgres:%s@localhost:%d/%s".formatted(database.password(), database.port(), database.name())),
            Map.entry("PORT", port), Map.entry("LOCKSTEP_MANAGEMENT_PORT", managementPort), Map.entry("LOCKSTEP_BIND_ADDRESS", "127.0.0.1"),
            Map.entry("LOCKSTEP_CONTEXT_ROOT", "queues/"), Map.entry("LOCKSTEP_HTTP_THREADS", 17), Map.entry("LOCKSTEP_IO_THREADS", 2),
            Map.entry("LOCKSTEP_POOL_MAX", 19), Map.entry("LOCKSTEP_STATEMENT_TIMEOUT_MS", 40_000),
            Map.entry("LOCKSTEP_PG_RESPONSE_TIMEOUT_S", 41), Map.entry("LOCKSTEP_PG_PREPARE_THRESHOLD", 5), Map.entry("JWT_ENABLED", "True"),
            Map.entry("LOCKSTEP_STOP_DELAY_S", 0),
            Map.entry("JWT_SECRET", SECRET), Map.entry("JWT_ISSUER", "a$$b"), Map.entry("LOCKSTEP_ENCRYPTION_KEY", "0f".repeat(32)))
            .forEach((name, value) -> command.environment().put(name, "\"" + value + "\"\r"));
        command.environment().put("JAVA_TOOL_OPTIONS", ShortRun.LINE);
        return command.start();
    }

    private int healthcheck() throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(IMAGE.resolve("bin/healthcheck").toString())
                .redirectErrorStream(true)
                .redirectOutput(Redirect.DISCARD);
        command.environment().keySet().removeIf(name -> name.startsWith("LOCKSTEP_"));
        command.environment().put("PORT", Integer.toString(port));
        command.environment().put("LOCKSTEP_MANAGEMENT_PORT", Integer.toString(managementPort));
        command.environment().put("LOCKSTEP_CONTEXT_ROOT", "\"queues/\"\r");
        return command.start().waitFor();
    }

    private static int run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).inheritIO().start().waitFor();
    }
}
