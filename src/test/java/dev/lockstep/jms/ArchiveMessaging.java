package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.host.WebApplications;
import dev.lockstep.jms.mailbox.EarlyBean;
import dev.lockstep.jms.mailbox.MailboxBean;
import dev.lockstep.jms.mailbox.MailboxServlet;
import dev.lockstep.jms.mailbox.OwnClient;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Management;
import dev.lockstep.testing.TestDatabase;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;

/** Jakarta Messaging on the server of the archive, for applications that use it and for those that do not. */
@NullMarked
public record ArchiveMessaging(Http http, Management server) {
    public static final String ALLOWED_CLASSES = "com.example.**, " + MailboxServlet.Letter.class.getName();

    private static final String FACTORIES = """
        <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
          <jms-connection-factory><name>java:/%s</name></jms-connection-factory>
          <jms-connection-factory><name>java:/%s</name><transactional>false</transactional></jms-connection-factory>
          <jms-connection-factory><name>java:/%s</name><client-id>server-client</client-id></jms-connection-factory>
        </web-app>""".formatted(BrokerComparison.FACTORY, BrokerComparison.LOCAL_FACTORY, BrokerComparison.IDENTIFIED_FACTORY);

    /** Has a bean, a definition and an injected context, and no descriptor. */
    public static WebArchive mailbox() {
        return ShrinkWrap.create(WebArchive.class, "mailbox.war").addClasses(MailboxBean.class, MailboxServlet.class);
    }

    /** Must precede the start. */
    public static void addApplications(Path deployments) throws IOException {
        Stream.of(mailbox().addClass(EarlyBean.class), ownClient(),
                ShrinkWrap.create(WebArchive.class, "factories.war").setWebXML(new StringAsset(FACTORIES)))
            .forEach(application -> WebApplications.write(application, deployments));
        Files.writeString(deployments.resolve("habits-jms.xml"), BrokerComparison.QUEUES.stream()
            .map("<jms-queue name='habits_%1$s'><entry name='java:/jms/habits/%1$s'/></jms-queue>"::formatted).collect(Collectors.joining(
                "", "<messaging-deployment xmlns='urn:jboss:messaging-activemq-deployment:1.0'><server><jms-destinations>",
                "</jms-destinations></server></messaging-deployment>")));
    }

    /** The messaging subsystem would take the file of Spring for one of its own. */
    private static WebArchive ownClient() {
        Path built = Path.of(System.getProperty("test.war"));
        return ShrinkWrap.create(WebArchive.class, "own-client.war").addClass(OwnClient.class)
            .addAsWebInfResource(new StringAsset("<beans xmlns='http://www.springframework.org/schema/beans'/>"), "spring-jms.xml")
            .addAsLibraries(WebApplications.ofServer("jakarta\\.jms-api"))
            .addAsLibraries(Stream.of("api", "client", "jms").map(name -> built.resolveSibling("lockstep-" + name + ".jar").toFile())
                .toArray(File[]::new));
    }

    public void assertRunsBeans() {
        assertEquals(200, http.get("/mailbox/send").status());
        Awaitility.await().atMost(Duration.ofSeconds(60))
            .untilAsserted(() -> assertEquals("[Letter[], refused, text]", http.get("/mailbox/read").text()));
    }

    /** The deployments of a boot have no order, so the one that defines a bean's queue may come after the bean. */
    public void assertABeanWaitsForItsQueue() {
        server.deploy(ShrinkWrap.create(WebArchive.class, "late.war").setWebXML(new StringAsset("""
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0"><jms-destination>
              <name>java:/jms/late</name><interface-name>jakarta.jms.Queue</interface-name><destination-name>late</destination-name>
            </jms-destination></web-app>""")));
        try {
            assertEquals(201, http.post("/api/v1/push", "{\"items\": [{\"queue\": \"late\", \"payload\": 1}]}").status());
            Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> http.get("/mailbox/read").text().contains("late"));
        } finally {
            server.execute("remove", request -> { }, "deployment", "late.war");
        }
    }

    public void assertLeavesAnOwnClientAlone() {
        assertEquals("API own, context own, JmsXA missing", http.get("/own-client/").text());
    }

    public void assertLikeABroker(TestDatabase database) {
        BrokerComparison comparison = new BrokerComparison(http, database);
        comparison.createTable();
        server.execute("add", request -> {
            request.get("binding-type").set("lookup");
            request.get("lookup").set("java:/jdbc/lockstep");
        }, "subsystem", "naming", "binding", "java:/" + BrokerComparison.DATA_SOURCE);
        server.deploy(BrokerComparison.forWildFly());
        try {
            comparison.assertEffects();
            Stream.of("java:/JmsXA", "java:jboss/DefaultJMSConnectionFactory", "java:comp/DefaultJMSConnectionFactory")
                .forEach(comparison::assertJoins);
            assertEquals("Lockstep", comparison.provider("java:/ConnectionFactory"));
        } finally {
            server.execute("remove", request -> { }, "deployment", "habits.war");
        }
    }

    /** Applications depend on Lockstep through its adapter. WildFly refuses to undeploy that while one of them needs it. */
    public void assertOnlyItsUsersDependOnIt() {
        Stream.of("mailbox.war", "factories.war", "habits-jms.xml", "lockstep-jms.rar")
            .forEach(name -> server.execute("remove", request -> { }, "deployment", name));

        assertEquals("welcome", http.get("/shop/").text());
        assertLeavesAnOwnClientAlone();
    }
}
