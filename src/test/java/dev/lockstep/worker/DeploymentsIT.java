package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Management;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.worker.beside.BesideHandlers;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.StreamSupport;
import org.jboss.arquillian.container.test.api.Deployer;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Handlers in deployments beside Lockstep's own. They run in the context of their deployment, and leave nothing behind after an
 * undeployment.
 */
@ArquillianTest
@Tag("release")
class DeploymentsIT {
    private static final int ROUNDS = Integer.getInteger("worker.rounds", 6);

    @ArquillianResource
    private Deployer deployer;
    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String partition = Broker.unique("p");

    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "beside", managed = false, testable = false)
    static WebArchive beside() {
        return BesideArchive.withHandlers();
    }

    @Deployment(name = "greedy", managed = false, testable = false)
    static WebArchive greedy() {
        return BesideArchive.named("greedy.war").addClasses(BesideHandlers.class, GreedyHandler.class);
    }

    @Deployment(name = "configured", managed = false, testable = false)
    static WebArchive configured() {
        return BesideArchive.named("configured.war").addClasses(BesideHandlers.class, GreedyHandler.class).addAsResource(new StringAsset("""
            dev.lockstep.worker.GreedyHandler/QueueHandler/concurrency=2
            dev.lockstep.worker.GreedyHandler/Retry/delayMillis=0
            dev.lockstep.worker.GreedyHandler/Retry/maxDelayMillis=0
            """), "META-INF/microprofile-config.properties");
    }

    @Deployment(name = "mistyped", managed = false, testable = false)
    static WebArchive mistyped() {
        return BesideArchive.named("mistyped.war").addClasses(BesideHandlers.class, GreedyHandler.class).addAsResource(new StringAsset("""
            dev.lockstep.worker.GreedyHandler/QueueHandler/concurrency=1
            dev.lockstep.worker.GreedyHandler/QueueHandler/concurency=4
            dev.lockstep.worker.GreedyHandler/QueueHandler/queue=greedy,modest
            dev.lockstep.worker.GreedyHandler/QueueHandler/group=greedy\s
            """), "META-INF/microprofile-config.properties");
    }

    @Deployment(name = "punctual", managed = false, testable = false)
    static WebArchive punctual() {
        return BesideArchive.named("punctual.war").addClasses(BesideHandlers.class, PunctualHandler.class).addAsResource(
            new StringAsset("dev.lockstep.worker.PunctualHandler/Scheduled/everySeconds=1\n"), "META-INF/microprofile-config.properties");
    }

    @Deployment(name = "namesake", managed = false, testable = false)
    static WebArchive namesake() {
        return punctualWith("namesake.war", "QueueHandler/queue=punctual-too");
    }

    @Deployment(name = "canary", managed = false, testable = false)
    static WebArchive canary() {
        return punctualWith("canary.war", "Scheduled/everySeconds=7200");
    }

    private static WebArchive punctualWith(String name, String property) {
        return ShrinkWrap.create(WebArchive.class, name).addClass(PunctualHandler.class)
            .addAsWebInfResource(new File("docs/quickstart/src/main/webapp/WEB-INF/jboss-all.xml"))
            .addAsResource(new StringAsset(PunctualHandler.class.getName() + "/" + property), "META-INF/microprofile-config.properties");
    }

    private List<String> rows() {
        return database.texts("select home from message where place like ?", partition + "/%");
    }

    /** The deployment drops and creates its tables, so the message that was pushed before shows that Lockstep's are others. */
    @Test
    void runsHandlersInTheContextOfTheirDeployment() {
        broker.push("beside", partition, partition + "-0", "retry");
        deployer.deploy("beside");
        try {
            broker.push("beside", partition, partition + "-1", "done");
            ScriptedMessages.await().until(() -> rows().size() == 2);
            assertEquals(List.of("beside true", "beside true"), rows());
            assertEquals(2L, broker.position("workers", "beside", partition));
        } finally {
            deployer.undeploy("beside");
        }
    }

    @Test
    void refusesADeploymentThatNeedsALargerPool() throws IOException {
        assertThrows(Exception.class, () -> deployer.deploy("greedy"));
        try (Management management = Management.ofTestServer()) {
            assertTrue(Files.readString(management.log()).contains("Set LOCKSTEP_POOL_MAX to 503"));
        }
    }

    @Test
    void letsConfigurationOverrideTheOptionsOfAHandler() {
        deployer.deploy("configured");
        try {
            broker.push("greedy", partition, partition + "-0", "x");
            ScriptedMessages.await().until(() -> Long.valueOf(1).equals(broker.position("__QUEUE_MODE__", "greedy", partition)));
            assertEquals(List.of(2), concurrency(GreedyHandler.class));
        } finally {
            deployer.undeploy("configured");
        }
    }

    @Test
    void warnsOnceOfMistypedSettingsAndStarts() throws IOException {
        deployer.deploy("mistyped");
        deployer.undeploy("mistyped");
        deployer.deploy("mistyped");
        try (Management management = Management.ofTestServer()) {
            assertEquals(List.of(1), concurrency(GreedyHandler.class));
            List<String> warnings = Files.readAllLines(management.log(), StandardCharsets.ISO_8859_1).stream()
                .filter(line -> line.contains("dev.lockstep.settings") && line.matches("(?i).*WARN.*greedy.*")).toList();
            assertEquals(3, warnings.size(), warnings.toString());
            for (String text : List.of("concurency=4", "/QueueHandler/concurrency?", "queue \"greedy,modest\"", "group \"greedy \"")) {
                assertTrue(warnings.toString().contains(text), warnings.toString());
            }
        } finally {
            deployer.undeploy("mistyped");
        }
    }

    @Test
    void keepsTheSchedulesThatADeploymentDeclares() {
        String schedule = "/api/v1/schedules/" + PunctualHandler.class.getName();
        deployer.deploy("punctual");
        try {
            ScriptedMessages.await().until(() -> broker.position("workers", "punctual", "p") != null);
            assertEquals(BesideHandlers.class.getName(), broker.http().get(schedule).json().get("declaredBy").textValue());
            assertEquals(409, broker.http().delete(schedule + "?unlessLeased=true").status());
            broker.http().post(schedule + "/pause", null);
        } finally {
            deployer.undeploy("punctual");
        }
        deployer.deploy("punctual");
        deployer.undeploy("punctual");
        assertTrue(broker.http().get(schedule).json().get("paused").asBoolean());

        // a second schedule of the deployment, which a version on another node declares
        TestDatabase database = TestDatabase.ofTestServer();
        ScriptedMessages.await().until(() ->
            database.number("select count(*) from lockstep.schedule, string_to_table(leases, ' ') lease"
                + " where name = ? and split_part(lease, '=', 2)::timestamptz > now()", PunctualHandler.class.getName()) == 0);
        String leased = "/api/v1/schedules/" + partition;
        broker.http().put(leased, Map.of("cron", "0 0 1 1 *", "queue", partition, "payload", 1));
        broker.http().post(leased + "/lease", Map.of("instance", UUID.randomUUID(), "seconds", 600));
        database.execute("update lockstep.schedule set declared_by = ? where name = ?", BesideHandlers.class.getName(), partition);

        // the next version of the deployment does not have the handler any more
        deployer.deploy("configured");
        try {
            ScriptedMessages.await().until(() -> broker.http().get(schedule).status() == 404);
            assertEquals(200, broker.http().delete(leased).status());
        } finally {
            deployer.undeploy("configured");
        }
    }

    @Test
    void keepsAScheduleBesideANamesakeAndAfterACanary() {
        String first = PunctualHandler.class.getName() + " punctual ";
        Callable<List<String>> stored = () -> database.texts("select concat_ws(' ', replace(name, '@' || declared_by, '@'), queue_name,"
            + " every_seconds) from lockstep.schedule where starts_with(name, ?) order by name", PunctualHandler.class.getName());
        String second = PunctualHandler.class.getName() + "@ punctual-too 86400";
        deployer.deploy("punctual");
        try {
            ScriptedMessages.await().until(stored, List.of(first + 1)::equals);
            deployer.deploy("namesake");
            ScriptedMessages.await().until(stored, List.of(first + 1, second)::equals);
            deployer.deploy("canary");
            ScriptedMessages.await().until(stored, List.of(first + 7200, second)::equals);
            deployer.undeploy("canary");
            ScriptedMessages.await().until(stored, List.of(first + 1, second)::equals);
        } finally {
            List.of("canary", "namesake", "punctual").forEach(deployer::undeploy);
            database.execute("delete from lockstep.schedule where starts_with(name, ?)", PunctualHandler.class.getName());
        }
    }

    private List<Integer> concurrency(Class<?> handler) {
        return StreamSupport.stream(broker.http().get("/api/v1/workers").json().get("workers").spliterator(), false)
            .filter(worker -> worker.get("handler").textValue().equals(handler.getName())).map(worker -> worker.get("concurrency").asInt()).toList();
    }

    @Test
    void deadLettersAPayloadThatIsNotWhatTheHandlerReads() {
        deployer.deploy("beside");
        try {
            broker.push("beside-regular", partition, partition, Map.of("not", "text"));
            ScriptedMessages.await().until(() -> database.number("select count(*) from lockstep.dead_letter where transaction_id = ?", partition) == 1);
            String error = database.text("select error from lockstep.dead_letter where transaction_id = ?", partition);
            assertTrue(error.contains("the payload cannot be read as java.lang.String"), error);
        } finally {
            deployer.undeploy("beside");
        }
    }

    @Test
    void handlesNothingWhileTheServerIsSuspended() throws IOException {
        deployer.deploy("beside");
        try (Management management = Management.ofTestServer()) {
            broker.push("beside", partition, partition + "-0", "retry");
            ScriptedMessages.await().until(() -> rows().size() == 1);
            management.suspend();
            try {
                ScriptedMessages.await().until(() -> broker.http().get("/health").status() == 503);
                // nothing shows when the workers have noticed it
                database.execute("select pg_sleep(4)");
                pushBySql();
                database.execute("select pg_sleep(1.5)");
                assertEquals(1, rows().size());
            } finally {
                management.resume();
            }
            ScriptedMessages.await().until(() -> rows().size() == 2);
        } finally {
            deployer.undeploy("beside");
        }
    }

    /** The suspended server accepts no pushes. */
    private void pushBySql() {
        database.execute("with p as (update lockstep.partition set next_offset = 2 where name = ? returning id)"
            + " insert into lockstep.message (partition_id, message_offset, message_id, transaction_id, created_at, payload)"
            + " select id, 1, gen_random_uuid(), 'by-sql', clock_timestamp(), '1' from p", partition);
    }

    @Test
    void leaksNothingOverManyDeployments() throws IOException {
        try (Management management = Management.ofTestServer()) {
            int connections = management.databaseConnectionsInUse();
            long start = System.nanoTime();
            for (int round = 0; round < ROUNDS; round++) {
                deployer.deploy("beside");
                broker.push("beside", partition, partition + "-" + round, round % 2 == 0 ? "done" : "wait");
                broker.push("beside-regular", partition, partition + "-" + round, "wait");
                int held = round % 2;
                ScriptedMessages.await().until(() -> leases() == 1 && (held == 0 || management.databaseConnectionsInUse() > connections));
                deployer.undeploy("beside");
                assertEquals(0, leases());
                assertEquals(List.of(), workersThreads(management));
            }
            System.out.println("workers: " + ROUNDS + " rounds took " + (System.nanoTime() - start) / 1_000_000 + " ms");
            // periodic jobs and the check of idle connections use one for a moment
            ScriptedMessages.await().until(() -> management.databaseConnectionsInUse() <= connections);
        }
        ScriptedMessages.await().until(() ->
            database.number("select count(*) from pg_stat_activity where state like 'idle in%' or wait_event_type = 'Lock'") == 0);
        deployer.deploy("beside");
        deployer.undeploy("beside");
    }

    private long leases() {
        return database.number("select count(*) from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id where p.name = ?"
            + " and c.lease_until > clock_timestamp()", partition);
    }

    private static List<String> workersThreads(Management management) {
        return management.threadNames().stream().filter(name -> name.startsWith("lockstep-worker-")).toList();
    }
}
