package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.jms.stock.Basket;
import dev.lockstep.jms.stock.BasketBean;
import dev.lockstep.jms.stock.LostSender;
import dev.lockstep.jms.stock.NamingBean;
import dev.lockstep.jms.stock.PlainBean;
import dev.lockstep.jms.stock.RemoteView;
import dev.lockstep.jms.stock.StockServlet;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Management;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** What applications from a stock WildFly do, on the server of the archive. */
public record StockHabits(Http http, Management server) {
    private static final String BINDING = """
        <r:resource-adapter-binding xmlns:r="urn:resource-adapter-binding:2.0">
          <ejb-name>PlainBean</ejb-name><r:resource-adapter-name>%s</r:resource-adapter-name>
        </r:resource-adapter-binding>""";
    private static final String SINGLETON = """
        <c:clustering xmlns:c="urn:clustering:1.1">
          <ejb-name>PlainBean</ejb-name><c:clustered-singleton>true</c:clustered-singleton>
        </c:clustering>""";

    /** @param afterRemoteCall runs while an application with a remote interface is deployed */
    public void assertAccepted(Runnable afterRemoteCall) {
        assertAll(() -> assertReceives(sender("").addClass(NamingBean.class), "named", 1),
            () -> assertReceives(described(BINDING.formatted("activemq-ra.rar")), "stock", 2),
            () -> assertRefused(described(BINDING.formatted("kafka")), "jboss.ra.kafka"),
            () -> assertReceives(sender(connectors("in-vm")), "stock", 3),
            () -> assertRefused(sender(connectors("in-vm,far")), "has [connectors]"),
            () -> assertReceives(sender(""), "stock", 100_001),
            () -> assertCallsARemoteView(afterRemoteCall), this::assertExplainsASingleton, this::assertShowsDefinitions);
    }

    private void assertReceives(WebArchive application, String queue, int bytes) {
        whileDeployed(application, () -> {
            assertEquals(200, http.get("/stock/" + queue + "?bytes=" + bytes).status());
            assertEquals(bytes + " bytes", await().until(() -> http.get("/stock/").text(), text -> !text.equals("nothing")));
        });
    }

    private void assertCallsARemoteView(Runnable afterwards) {
        whileDeployed(war().addClasses(RemoteView.class, Basket.class, BasketBean.class), () -> {
            assertEquals("[apple] from []", http.get("/stock/").text());
            assertEquals(404, http.get("/wildfly-services/ejb/v1/discover").status());
            afterwards.run();
        });
    }

    private void assertExplainsASingleton() {
        assertRefused(described(SINGLETON), "singleton.barrier");
        assertLogged("is a clustered singleton", ".*PlainBean of stock.war is a .*Remove @ClusteredSingleton.*");
    }

    private void assertShowsDefinitions() {
        assertRefused(war().addClass(LostBean.class), "For a topic, write jakarta.jms.Topic");
        assertAll(() -> assertRefused(war().addClass(LostBean.class), "@JMSDestinationDefinition(name = \\\"java:/nowhere\\\""), () -> {
            assertRefused(war().addClass(LostSender.class), "jms.topic.prices");
            assertLogged(" injects ", ".*stock.war injects .*@JMSDestinationDefinition\\(name = \"java:/jms/topic/prices\","
                + " interfaceName = \"jakarta.jms.Topic\", destinationName = \"prices\"\\).*");
        });
    }

    private void assertLogged(String marker, String onlyLine) {
        await().untilAsserted(() -> assertLinesMatch(List.of(onlyLine),
            Files.readAllLines(server.log()).stream().filter(line -> line.contains(marker)).toList()));
    }

    private void assertRefused(WebArchive application, String reason) {
        String refusal = assertThrows(AssertionError.class, () -> whileDeployed(application, () -> { })).getMessage();
        assertTrue(refusal.contains(reason), refusal);
    }

    private void whileDeployed(WebArchive application, Runnable check) {
        server.deploy(application);
        try {
            check.run();
        } finally {
            server.execute("remove", request -> { }, "deployment", application.getName());
        }
    }

    private static String connectors(String names) {
        return "<property><name>connectors</name><value>" + names + "</value></property>";
    }

    private static WebArchive described(String assembly) {
        return sender("").addAsWebInfResource(new StringAsset("""
            <jboss:ejb-jar xmlns:jboss="urn:jboss:jakartaee:1.0" xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
              <assembly-descriptor>%s</assembly-descriptor>
            </jboss:ejb-jar>""".formatted(assembly)), "jboss-ejb3.xml");
    }

    private static WebArchive sender(String ofFactory) {
        return war().addClasses(StockServlet.class, PlainBean.class).setWebXML(new StringAsset("""
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
              <jms-connection-factory><name>java:app/factory</name>%s</jms-connection-factory>
            </web-app>""".formatted(ofFactory)));
    }

    private static WebArchive war() {
        return ShrinkWrap.create(WebArchive.class, "stock.war");
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(30));
    }
}
