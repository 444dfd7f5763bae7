package dev.lockstep.released;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node of 1.7.0 would destroy encrypted dead letters, so today's release does not start beside it. */
@Tag("release")
class ForgottenNodeBeforeRelease {
    private static final String VERSION = "select max(version::integer) from lockstep.flyway_schema_history";
    private static final String QUEUE = "vault";

    private final TestDatabase database = TestDatabase.create("forgotten_node");

    @Test
    void theMigrationWaitsUntilItHasStopped() throws Exception {
        try (ServerProcess old = node(ServerProcess.builtIn(Release.LAST_OF_FORMAT_10.buildServer(), "forgotten")).start()) {
            addDeadLetter(old);
            assertRefused("beside-forgotten");

            old.stop();
            old.with("LOCKSTEP_PG_URL", database.url() + "?ApplicationName=queues").start();
            assertEquals(0, database.number(
                "select count(*) from pg_stat_activity where datname = current_database() and application_name = 'lockstep'"));
            assertRefused("beside-renamed");
            assertEquals(200, old.http().get("/health").status());
        }
        try (ServerProcess upgraded = node(ServerProcess.named("after-forgotten")).start()) {
            assertReplays(upgraded);
        }
    }

    @Test
    void anUpgradeThroughRelease19NeedsNoStop() throws Exception {
        try (ServerProcess old = node(ServerProcess.builtIn(Release.LAST_OF_FORMAT_10.buildServer(), "forgotten")).start();
             ServerProcess between = node(ServerProcess.builtIn(Release.BRIDGE.buildServer(), "between")).start();
             ServerProcess upgraded = node(ServerProcess.named("after-between"))) {
            addDeadLetter(old);
            assertRefused("too-early");

            old.stop();
            await("the end of the first upgrade").atMost(ResultQueue.PATIENCE)
                .until(() -> database.number("select count(*) from lockstep.system_switch where is_on and name like '%nodes'") == 0);
            upgraded.start();
            assertEquals(200, between.http().get("/health").status());
            assertReplays(upgraded);
        }
    }

    private ServerProcess node(ServerProcess server) {
        return server.on(database).with("LOCKSTEP_ENCRYPTION_KEY", ServerProcess.KEY);
    }

    private void assertRefused(String name) throws IOException {
        long before = database.number(VERSION);
        try (ServerProcess refused = node(ServerProcess.named(name))) {
            assertThrows(AssertionError.class, refused::start);
            assertTrue(Files.readString(refused.log()).contains("Nodes of 1.7.0 or earlier may still work on the cell lockstep"));
        }
        assertEquals(before, database.number(VERSION));
    }

    private static void addDeadLetter(ServerProcess node) {
        Broker broker = new Broker(node.http());
        node.http().post("/api/v1/configure", Map.of("queue", QUEUE, "options", Map.of("encryptionEnabled", true)));
        broker.push(QUEUE, "p", "card", "secret");
        assertTrue(broker.ack(Broker.messages(broker.pop(QUEUE, "wait=true")).get(0), "dlq").json().at("/0/dlq").asBoolean());
    }

    private void assertReplays(ServerProcess node) {
        await().atMost(ResultQueue.PATIENCE).until(() -> database.number("select count(*) from lockstep.dead_letter where encrypted") == 1);
        assertEquals(200, node.http().post("/api/v1/dlq/replay", Map.of("queue", QUEUE)).status());
        assertEquals(List.of("secret"), Broker.messages(new Broker(node.http()).pop(QUEUE, "wait=true")).stream()
            .map(message -> message.get("data").asText()).toList());
    }
}
