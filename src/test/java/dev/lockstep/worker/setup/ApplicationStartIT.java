package dev.lockstep.worker.setup;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Management;
import dev.lockstep.testing.TestDatabase;
import java.io.File;
import java.io.IOException;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** Handlers and schedules start after their application, and not at all if its deployment fails. */
@NullMarked
@ArquillianTest
class ApplicationStartIT extends SetupCase {
    private static final File WITH_SERVICES = new File("docs/quickstart/src/main/webapp/WEB-INF/jboss-all.xml");
    private static final StringAsset WITHOUT_SERVICES = new StringAsset("Manifest-Version: 1.0\nDependencies: deployment.lockstep.war\n");

    private final HeldStart start = new HeldStart(broker, TestDatabase.ofTestServer());

    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "listener", managed = false, testable = false)
    static WebArchive listener() {
        return HeldStart.war("listener.war", Starts.Jobs.class, Starts.Handlers.class, Starts.InListener.class)
            .addAsManifestResource(WITHOUT_SERVICES, "MANIFEST.MF");
    }

    @Deployment(name = "servlet", managed = false, testable = false)
    static WebArchive servlet() {
        return HeldStart.war("servlet.war", Starts.Jobs.class, Starts.InServlet.class).addAsWebInfResource(WITH_SERVICES);
    }

    @Deployment(name = "filter", managed = false, testable = false)
    static WebArchive filter() {
        return HeldStart.war("filter.war", Starts.Jobs.class, Starts.Handlers.class, Starts.InFilter.class, Starts.EagerFilters.class)
            .addAsResource(new StringAsset(Starts.EagerFilters.class.getName()), "META-INF/services/io.undertow.servlet.ServletExtension")
            .addAsWebInfResource(WITH_SERVICES);
    }

    @Deployment(name = "modules", managed = false, testable = false)
    static EnterpriseArchive modules() {
        JavaArchive jobs = HeldStart.with(ShrinkWrap.create(JavaArchive.class, "jobs.jar"), "", Starts.Jobs.class, Starts.Handlers.class,
            EmptyEjb.class);
        return ShrinkWrap.create(EnterpriseArchive.class, "modules.ear").addAsManifestResource(WITH_SERVICES)
            .addAsModules(jobs, HeldStart.war("front.war", Starts.InListener.class));
    }

    @Deployment(name = "wars", managed = false, testable = false)
    static EnterpriseArchive wars() {
        return ShrinkWrap.create(EnterpriseArchive.class, "wars.ear").addAsManifestResource(WITH_SERVICES)
            .addAsModules(HeldStart.war("back.war", Starts.Jobs.class), HeldStart.war("front.war", Starts.InListener.class));
    }

    @Deployment(name = "switching", managed = false, testable = false)
    static WebArchive switching() {
        return HeldStart.war("switching.war", Starts.Jobs.class, Starts.Spare.class, Starts.Switching.class)
            .addAsManifestResource(WITHOUT_SERVICES, "MANIFEST.MF");
    }

    @AfterEach
    void deleteSchedule() {
        undeploy();
        broker.http().delete("/api/v1/schedules/" + Starts.SCHEDULE);
    }

    @Test
    void theHandlersOfABeanWaitForAListener() {
        assertWaits("listener");
        assertEquals(Starts.Handlers.class.getName(),
            broker.http().get("/api/v1/schedules/" + Starts.SCHEDULE).json().path("declaredBy").asText());
    }

    @Test
    void discoveredHandlersWaitForAServlet() {
        assertWaits("servlet");
    }

    @Test
    @Tag("release")
    @DisabledIfSystemProperty(named = "test.server", matches = "payara", disabledReason = "no filter fails a deployment on Payara")
    void handlersWaitForAFilter() {
        assertWaits("filter");
    }

    @Test
    void anEjbModuleWaitsForTheWarOfItsEar() throws IOException {
        assertWaits("modules");
        awaitLogged(Starts.Jobs.class.getName(), "handles messages");
        assertEquals(1, timesLogged(Starts.Jobs.class.getName(), "handles messages"), "only the successful deployment, and only once");
    }

    @Test
    @Tag("release")
    void aWarWaitsForTheOtherWarOfItsEar() {
        assertWaits("wars");
    }

    /** WildFly keeps a failed deployment like this at boot, and in its deployment scanner. */
    @Test
    @DisabledIfSystemProperty(named = "test.server", matches = "payara", disabledReason = "Payara removes each failed deployment")
    void aFailedDeploymentThatStaysHasNoHandlers() throws IOException {
        byte[] war = listener().as(ZipExporter.class).exportAsInputStream().readAllBytes();
        try (Management management = Management.ofTestServer()) {
            management.execute("add", request -> request.get("content").add().get("bytes").set(war), "deployment", "kept.war");
            try {
                start.assertOnlyASuccessfulStartTakesJobs(() -> {
                    management.execute("undeploy", request -> { }, "deployment", "kept.war");
                    management.execute("deploy", request -> request.get("operation-headers", "rollback-on-runtime-failure").set(false),
                        "deployment", "kept.war");
                });
            } finally {
                management.execute("remove", request -> { }, "deployment", "kept.war");
            }
        }
    }

    @Test
    void aBeanCanStartAndStopHandlersDuringTheStart() {
        deploy("switching");

        await().until(() -> Long.valueOf(1).equals(broker.position("spare", Starts.QUEUE, "switched")));
        assertNotEquals(1L, broker.position("__QUEUE_MODE__", Starts.QUEUE, "switched"));
    }

    private void assertWaits(String application) {
        start.assertOnlyASuccessfulStartTakesJobs(() -> deploy(application));
        await().until(start::hasSchedule);
    }
}
