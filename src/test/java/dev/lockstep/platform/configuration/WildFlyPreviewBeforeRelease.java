package dev.lockstep.platform.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.documents.ExampleBuild;
import dev.lockstep.http.HttpCases;
import dev.lockstep.jms.MessageDrivenShop;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.StockWildFly;
import dev.lockstep.testing.WildFlyDownload;
import dev.lockstep.worker.setup.Injections;
import dev.lockstep.worker.spi.LockstepInjection;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;

/** WildFly Preview, which is Jakarta EE 11, as it is distributed. It starts once, and gets Lockstep from the installer. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("release")
class WildFlyPreviewBeforeRelease {
    private static StockWildFly wildFly;

    private final ServerProcess server = wildFly.server();

    @BeforeAll
    static void start() {
        wildFly = new StockWildFly(WildFlyDownload.PREVIEW.home(), "wildfly-preview");
        wildFly.server().with("LOCKSTEP_ENCRYPTION_KEY", ServerProcess.KEY);
        wildFly.start();
    }

    @AfterAll
    static void stop() {
        wildFly.close();
    }

    /** The application has the API and the extension without lockstep.war, as applications on Payara can. */
    @Test
    @Order(1)
    void anApplicationThatInjectsLockstepDeploysWithoutItAndCommitsNoHalfStep() {
        File api = Path.of(System.getProperty("test.war")).resolveSibling("lockstep-api.jar").toFile();
        wildFly.deploy(Injections.war("alone.war", Injections.Sender.class, Injections.Cart.class).addAsLibrary(api).addAsResource(
            new StringAsset(LockstepInjection.class.getName()), "META-INF/services/jakarta.enterprise.inject.spi.Extension"));
        try {
            assertEquals("retry, rollback only", wildFly.applications().get("/alone/push?queue=alone&id=1").text());
        } finally {
            wildFly.undeploy("alone.war");
        }
    }

    @Test
    @Order(2)
    void theInstallerWarnsAndInstalls() {
        server.installer("--jms=default")
            .assertEnded(0, "This is WildFly Preview", "The console is at http://127.0.0.1:" + server.httpPort());
    }

    @TestFactory
    @Order(3)
    List<DynamicContainer> httpCases() throws IOException {
        return HttpCases.against(server.http());
    }

    /** The quickstart has handlers in both modes, with JPA. */
    @Test
    @Order(4)
    void theQuickstartPassesItsTests() throws IOException, InterruptedException {
        String log = new ExampleBuild("quickstart").verifyExample("-Pwildfly", "-Dwildfly.port=" + server.managementPort(),
            "-Dlockstep.url=http://localhost:" + server.httpPort());
        assertTrue(log.contains("Tests run: 4, Failures: 0, Errors: 0, Skipped: 0"), log);
    }

    @Test
    @Order(5)
    void runsMessageDrivenBeans() throws SQLException {
        wildFly.deploy(MessageDrivenShop.archive());
        new MessageDrivenShop(new Broker(server.http()), wildFly.applications(), server.database()).check(server::kill9, server::launch);
    }
}
