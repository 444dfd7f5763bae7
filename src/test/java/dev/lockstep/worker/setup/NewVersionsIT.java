package dev.lockstep.worker.setup;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.PayaraServer;
import dev.lockstep.testing.TestDatabase;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.asset.ClassAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A new version of an application, with another file name, has renamed the handler of a schedule. */
@ArquillianTest
class NewVersionsIT extends SetupCase {
    private static final String ORIGINAL = Reports.Original.class.getName();
    private static final String RENAMED = Reports.Renamed.class.getName();
    private static final StringAsset MODULE_NAME = new StringAsset(
        "<web-app xmlns=\"https://jakarta.ee/xml/ns/jakartaee\" version=\"6.0\"><module-name>stable</module-name></web-app>");

    private final TestDatabase database = TestDatabase.ofTestServer();

    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "shop-1.0", managed = false, testable = false)
    static WebArchive first() {
        return war("shop-1.0.war", Reports.Original.class);
    }

    @Deployment(name = "shop-1.1", managed = false, testable = false)
    static WebArchive second() {
        return war("shop-1.1.war", Reports.Renamed.class);
    }

    @Deployment(name = "named-1.0", managed = false, testable = false)
    static WebArchive firstWithAName() {
        return war("named-1.0.war", Reports.Original.class).setWebXML(MODULE_NAME);
    }

    @Deployment(name = "named-1.1", managed = false, testable = false)
    static WebArchive secondWithAName() {
        return war("named-1.1.war", Reports.Renamed.class).setWebXML(MODULE_NAME);
    }

    private static WebArchive war(String name, Class<?> handler) {
        return HeldStart.war(name, handler).add(new ClassAsset(Reports.class), "WEB-INF/classes/dev/lockstep/worker/setup/Reports.class")
            .addAsWebInfResource(new File("docs/quickstart/src/main/webapp/WEB-INF/jboss-all.xml"));
    }

    @AfterEach
    void deleteSchedules() {
        undeploy();
        database.execute("delete from lockstep.schedule where queue_name = ?", Reports.QUEUE);
    }

    @Test
    void aScheduleOfAnotherFileNameIsKeptAndWarnedOfOnceNobodyHoldsIt() throws IOException {
        deploy("shop-1.0");
        awaitStored(ORIGINAL + " shop-1.0/shop-1.0");
        // the old version also runs on another node
        UUID node = UUID.randomUUID();
        lease(node, 600);
        undeploy();
        deploy("shop-1.1");
        awaitStored(ORIGINAL + " shop-1.0/shop-1.0", RENAMED + " shop-1.1/shop-1.1");
        abandon("of-another-group", "others");
        abandon("of-this-group", "reporters");
        awaitLogged(RENAMED, "The schedule of-this-group still exists");
        assertEquals(1, timesLogged("still exists for the queue " + Reports.QUEUE));

        lease(node, 0);
        awaitLogged("The handler " + RENAMED, "The schedule " + ORIGINAL, "shop-1.0/shop-1.0",
            "DELETE /api/v1/schedules/" + ORIGINAL.replace("$", "%24"), "<module-name>", "unique", "context root", "java:global");
        assertEquals(2, timesLogged("still exists for the queue " + Reports.QUEUE));
        assertEquals(200, broker.http().delete("/api/v1/schedules/" + ORIGINAL.replace("$", "%24")).status());
    }

    @Test
    void aModuleNameKeepsTheOwnerAndThePause() throws IOException {
        whileDeployed(firstWithAName(), () -> {
            awaitStored(ORIGINAL + " stable/stable");
            assertEquals(200, broker.http().post("/api/v1/schedules/" + ORIGINAL.replace("$", "%24") + "/pause", null).status());
        });
        whileDeployed(secondWithAName(), () -> {
            awaitStored(RENAMED + " stable/stable paused");
            awaitLogged(RENAMED + " begins paused", ORIGINAL);
            assertEquals(200, broker.http().post("/api/v1/schedules/" + RENAMED.replace("$", "%24") + "/resume", null).status());
        });
        whileDeployed(firstWithAName(), () -> awaitStored(ORIGINAL + " stable/stable"));
        assertEquals(0, timesLogged("still exists for the queue " + Reports.QUEUE));
    }

    /** Arquillian tells Payara to name an application after its file, which overrides the module's name. */
    private void whileDeployed(WebArchive war, Runnable test) {
        if (System.getProperty("test.payara.home") == null) {
            deploy(war.getName().replace(".war", ""));
            test.run();
            undeploy();
            return;
        }
        Path file = Path.of(System.getProperty("test.build.directory"), war.getName());
        war.as(ZipExporter.class).exportTo(file.toFile(), true);
        PayaraServer payara = new PayaraServer();
        payara.deploy(file);
        try {
            test.run();
        } finally {
            payara.undeploy("stable");
        }
    }

    private void lease(UUID instance, int seconds) {
        assertEquals(200, broker.http().post("/api/v1/schedules/" + ORIGINAL.replace("$", "%24") + "/lease",
            Map.of("instance", instance, "seconds", seconds)).status() / 100 * 100);
    }

    private void abandon(String name, String group) {
        broker.http().put("/api/v1/schedules/" + name,
            Map.of("cron", "@yearly", "queue", Reports.QUEUE, "consumerGroup", group, "payload", 1));
        database.execute("update lockstep.schedule set declared_by = 'gone/gone' where name = ?", name);
    }

    private void awaitStored(String... schedules) {
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertEquals(List.of(schedules), database.texts(
            "select concat_ws(' ', name, declared_by, case when paused then 'paused' end) from lockstep.schedule where queue_name = ?"
                + " order by name", Reports.QUEUE)));
    }
}
