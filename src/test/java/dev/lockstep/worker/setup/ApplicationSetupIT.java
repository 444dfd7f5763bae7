package dev.lockstep.worker.setup;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.step.PayloadMapper;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.worker.PunctualHandler;
import dev.lockstep.worker.beside.BesideHandlers;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** An application works, or is told at its deployment what to change. */
@ArquillianTest
class ApplicationSetupIT extends SetupCase {
    private static final String SOURCE = """
        <data-source>
          <name>java:app/%s</name><class-name>org.postgresql.%s</class-name><server-name>localhost</server-name>
          <port-number>%d</port-number><database-name>postgres</database-name><user>postgres</user><password>%s</password>
        </data-source>""";
    private static final File WITH_SERVICES = new File("docs/quickstart/src/main/webapp/WEB-INF/jboss-all.xml");
    private static final String UNITS = """
        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
          <persistence-unit name="together"><jta-data-source>jdbc/lockstep</jta-data-source></persistence-unit>
          <persistence-unit name="apart"><jta-data-source>java:app/xa</jta-data-source></persistence-unit>
        </persistence>""";

    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "plain", managed = false, testable = false)
    static WebArchive plain() {
        return application("plain.war").addClasses(EchoHandler.class, PunctualHandler.class, SnakeCase.class)
            .addAsServiceProvider(PayloadMapper.class, SnakeCase.class).addAsResource(new StringAsset(
                "dev.lockstep.worker.PunctualHandler/Scheduled/name=plain"), "META-INF/microprofile-config.properties");
    }

    @Deployment(name = "unscoped", managed = false, testable = false)
    static WebArchive unscoped() {
        return application("unscoped.war").addClass(UnscopedHandler.class);
    }

    @Deployment(name = "regularLists", managed = false, testable = false)
    static WebArchive regularLists() {
        return application("regular-lists.war").addClass(RegularListHandler.class);
    }

    @Deployment(name = "rivals", managed = false, testable = false)
    static WebArchive rivals() {
        return HeldStart.war("rivals.war", Rivals.class, Rivals.Stock.class, Rivals.Carts.class).addAsWebInfResource(WITH_SERVICES);
    }

    @Deployment(name = "rivalModules", managed = false, testable = false)
    static EnterpriseArchive rivalModules() {
        return ShrinkWrap.create(EnterpriseArchive.class, "rivals.ear").addAsManifestResource(WITH_SERVICES).addAsModules(
            HeldStart.war("stock.war", Rivals.class, Rivals.Stock.class), HeldStart.war("carts.war", Rivals.class, Rivals.Carts.class));
    }

    @Deployment(name = "parted", managed = false, testable = false)
    static WebArchive parted() {
        return HeldStart.war("parted.war", Rivals.class, Rivals.Stock.class, Rivals.Carts.class).addAsWebInfResource(WITH_SERVICES)
            .addAsResource(new StringAsset(Rivals.Carts.class.getName() + "/QueueHandler/group=cart"),
                "META-INF/microprofile-config.properties");
    }

    @Deployment(name = "otherCarts", managed = false, testable = false)
    static WebArchive otherCarts() {
        return HeldStart.war("other-carts.war", Rivals.class, Rivals.Carts.class).addAsWebInfResource(WITH_SERVICES);
    }

    @Deployment(name = "pairs", managed = false, testable = false)
    static WebArchive pairs() {
        return application("pairs.war").addClasses(BesideHandlers.class, PairHandler.class);
    }

    @Deployment(name = "sources", managed = false, testable = false)
    static WebArchive sources() {
        TestDatabase database = TestDatabase.ofTestServer();
        return application("sources.war").addClasses(BesideHandlers.class, SourcesHandler.class, SecondSourceHandler.class)
            .addAsResource(new StringAsset(UNITS), "META-INF/persistence.xml")
            .setWebXML(new StringAsset("<web-app xmlns=\"https://jakarta.ee/xml/ns/jakartaee\" version=\"6.0\">"
                + SOURCE.formatted("second", "ds.PGSimpleDataSource", database.port(), database.password())
                + SOURCE.formatted("xa", "xa.PGXADataSource", database.port(), database.password()) + "</web-app>"));
    }

    private static WebArchive application(String name) {
        return ShrinkWrap.create(WebArchive.class, name).addAsManifestResource(new StringAsset(
            "Manifest-Version: 1.0\nDependencies: deployment.lockstep.war services,dev.lockstep.postgresql\n"), "MANIFEST.MF");
    }

    @Test
    void findsHandlersWithoutABeanAndGivesThemTheirMapper() {
        deploy("plain");
        awaitLogged("messagesPerTransaction has no effect", "EchoHandler", "onMessages(List<T> messages, HandlerContext context)");
        Map<String, String> echo = Map.of("reply_to", replies, "at", "2026-03-01T10:15:30+05:30", "note", "ring");
        broker.push("echoes", replies, null, echo);
        assertEquals(List.of(new ObjectMapper().valueToTree(echo)), awaitReplies(1));
        Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() ->
            assertEquals("plain/plain", broker.http().get("/api/v1/schedules/plain").json().path("declaredBy").textValue()));
        undeploy();
        broker.http().delete("/api/v1/schedules/plain");
        assertEquals(0, running(EchoHandler.class));
    }

    @Test
    void refusesAHandlerWithoutAScope() {
        assertThrows(Exception.class, () -> deploy("unscoped"));
        awaitLogged("UnscopedHandler", "@ApplicationScoped");
    }

    @Test
    void refusesAListHandlerInRegularMode() {
        assertThrows(Exception.class, () -> deploy("regularLists"));
        awaitLogged("RegularListHandler", "the mode of a ListHandler must be TRANSACTIONAL");
    }

    @Test
    void refusesTwoHandlersOfOneGroup() {
        assertRivalsAreRefused("rivals");
    }

    @Test
    void refusesTwoHandlersOfOneGroupInTheModulesOfAnEar() {
        assertRivalsAreRefused("rivalModules");
    }

    private void assertRivalsAreRefused(String deployment) {
        assertThrows(Exception.class, () -> deploy(deployment));
        awaitLogged("Rivals$Stock", "Rivals$Carts", "the default group of the queue rivals", "one class with concurrency",
            "docs/upgrading.md#listeners-that-share-a-group");
        Awaitility.await().until(() -> running(Rivals.Stock.class) + running(Rivals.Carts.class) == 0);
    }

    @Test
    void acceptsAConfiguredGroupAndAHandlerOfAnotherDeployment() {
        deploy("parted", "otherCarts");
        assertEquals(List.of(1L, 2L), List.of(running(Rivals.Stock.class), running(Rivals.Carts.class)));
    }

    @Test
    void givesEachSlotItsOwnDependentHandler() {
        deploy("pairs");
        assertEquals(1, running(PairHandler.class));
        broker.push(List.of(Broker.item("pairs", "a", null, replies), Broker.item("pairs", "b", null, replies)));
        List<JsonNode> instances = awaitReplies(2);
        assertNotEquals(instances.get(0), instances.get(1));
        undeploy();
        instances.forEach(instance -> awaitLogged("destroyed " + instance.textValue()));
    }

    @Test
    void explainsOtherDataSourcesAndTheLimitOfStatements() {
        deploy("sources");
        broker.push("sources", replies, null, replies);
        broker.push("second-source", replies, null, 1);
        JsonNode seen = awaitReplies(1).get(0);
        assertAll(
            () -> assertTrue(seen.path(0).asText().matches("retryable false: .*jdbc/lockstep.*"), seen::toString),
            () -> assertEquals(seen.path(0), seen.path(2)),
            () -> assertEquals("5min 301000, then 29s 30000", seen.path(1).asText()),
            () -> Awaitility.await().atMost(Duration.ofMinutes(1)).until(() ->
                broker.http().get("/api/v1/dlq?queue=second-source").text().contains("use jdbc/lockstep")),
            () -> awaitLogged("unit apart", "java:app/xa", "not in the same commit"),
            () -> awaitLogged("SourcesHandler.second", "java:app/second"),
            () -> awaitShown("second_data_source", "java:app/xa"),
            () -> awaitLogged("sources", "StatementLimit"),
            () -> assertFalse(isLogged("unit together", "same commit")));
    }
}
