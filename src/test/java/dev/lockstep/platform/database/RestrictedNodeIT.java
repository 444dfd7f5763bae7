package dev.lockstep.platform.database;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.http.HttpCases;
import dev.lockstep.released.SlowHandler;
import dev.lockstep.released.SlowJobs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Distribution;
import dev.lockstep.testing.ServerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** The archive's command installs the schema, and a node serves it with a role that owns nothing. */
@NullMarked
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RestrictedNodeIT {
    private final TwoRoles roles = TwoRoles.create("restricted", "restricted_node");
    private final ServerProcess node = ServerProcess.named("restricted").on(roles.database()).with("LOCKSTEP_MIGRATE", "false")
        .with("LOCKSTEP_PG_USER", roles.node()).with("LOCKSTEP_PG_PASSWORD", TwoRoles.PASSWORD).with("LOCKSTEP_STORAGE_RESERVE_MB", "1")
        .with("LOCKSTEP_METRICS_INTERVAL_S", "2");

    @BeforeAll
    void install() throws IOException {
        assertMigrateEnds(2, "V1__schema.sql", "--check");
        assertMigrateEnds(1, "[ERROR] There is no role \"nobody\"", "--grant=nobody");
        assertMigrateEnds(0, "is up to date", "--grant=" + roles.node());
        roles.database().execute("drop index lockstep.timer_waiting; grant execute on function lockstep.push to public");
        roles.watchDdl();
        node.with("LOCKSTEP_ENCRYPTION_KEY", ServerProcess.KEY).deploying(SlowJobs.war()).start();
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    @Order(1)
    void noticesAnIndexThatIsBuiltLater() {
        String progress = "/api/v1/bundles/none?queue=" + SlowHandler.QUEUE + "&consumerGroup=none";
        assertEquals(503, node.http().get(progress).status());

        new DeferredIndexes(roles.database().dataSource(), new Schema("lockstep")).complete();

        await().until(() -> node.http().get(progress).status() == 200);
    }

    @TestFactory
    @Tag("release")
    @Order(2)
    List<DynamicContainer> httpCases() throws IOException {
        return HttpCases.against(node.http());
    }

    @Test
    @Order(3)
    void runsAHandlerOnWhatItsRolePushesInSql() {
        assertEquals(200, node.http().post("/api/v1/configure", Map.of("queue", SlowHandler.QUEUE, "options", Map.of())).status());

        roles.asNode().execute("select lockstep.push(?, '0')", SlowHandler.QUEUE);

        await().until(() -> SlowJobs.attemptsOfHandlers(node).equals(List.of("1")));
    }

    @Test
    @Order(3)
    void mayCallTheFunctionsOfAPop() {
        ClaimFunctionsIT.assertServesAPopThatCallsBoth(new Broker(node.http()));
    }

    @Test
    @Order(4)
    void fillsTheDiskReserve() {
        await().until(() -> roles.database().number("select count(*) from lockstep.disk_state") == 1);
    }

    @Test
    @Order(5)
    void hasWarnedOnceAndSentNoDdl() throws IOException {
        List<String> log = Files.readAllLines(node.log());

        assertEquals(List.of(), log.stream().filter(line -> line.matches(".*(permission denied|must be owner|is revoked).*")).toList());
        for (String name : List.of("timer_waiting", "lockstep.push(")) {
            assertEquals(1, log.stream().filter(line -> line.contains(name) && line.contains("lockstep migrate")).count(), name);
        }
        assertEquals(0, roles.attemptedDdl());
    }

    private void assertMigrateEnds(int status, String text, String option) throws IOException {
        ProcessBuilder command = new ProcessBuilder(Distribution.unpacked().resolve("bin/lockstep").toString(), "migrate", option);
        command.environment().clear();
        command.environment().putAll(Map.of("PATH", System.getenv("PATH"), "JAVA_HOME", System.getProperty("java.home"), "LOCKSTEP_PG_URL",
            "postgres://" + roles.owner() + ":" + TwoRoles.PASSWORD + "@localhost:" + roles.database().port() + "/restricted"));
        Process process = command.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(status, process.onExit().join().exitValue(), output);
        assertTrue(output.contains(text), output);
    }
}
