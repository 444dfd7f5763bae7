package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.PayaraServer;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;

/** Takes the application of {@link BrokerComparison} from Payara's OpenMQ to Lockstep, as docs/jms.md says. */
final class LeavingOpenMq {
    private static final String DEFINED = "java:app/jms/defined";
    private static final String STOPPED = "get no messages until you restart the domain";
    /** Nothing connects to the other broker. */
    private static final String DEFINITIONS = """
        <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
          <jms-connection-factory>
            <name>java:app/jms/remote</name><property><name>AddressList</name><value>%s</value></property>
          </jms-connection-factory>
          <jms-connection-factory>
            <name>java:app/jms/addressed</name><resource-adapter>jmsra</resource-adapter><user>guest</user><password>guest</password>
            <property><name>AddressList</name><value>%s</value></property>
          </jms-connection-factory>
          %s
        </web-app>""";
    private static final String REMEDY = """
        <jms-connection-factory>
          <name>java:app/jms/defined</name><resource-adapter>lockstep-jms</resource-adapter><transactional>false</transactional>
        </jms-connection-factory>""";
    private static final String PACKAGED = """
        <!DOCTYPE resources PUBLIC "-//GlassFish.org//DTD GlassFish Application Server 3.1 Resource Definitions//EN"
          "http://glassfish.org/dtds/glassfish-resources_1_5.dtd">
        <resources>
          <connector-connection-pool name="java:app/packagedPool" resource-adapter-name="jmsra"
            connection-definition-name="jakarta.jms.ConnectionFactory"/>
          <connector-resource jndi-name="java:app/jms/packaged" pool-name="java:app/packagedPool"/>
        </resources>""";

    private final PayaraServer server = new PayaraServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final Http lockstep = Broker.ofTestServer().http();
    private final BrokerComparison comparison = new BrokerComparison(Http.to(Integer.getInteger("test.http.port")), database);
    private final String otherBroker = "localhost:" + FreePorts.next();

    /** The application starts before Lockstep, like one that was deployed earlier. */
    void runOnOpenMq() throws IOException {
        comparison.createTable();
        server.run("""
            create-jdbc-connection-pool --datasourceclassname org.postgresql.ds.PGSimpleDataSource --restype javax.sql.DataSource HabitsPool
            set resources.jdbc-connection-pool.HabitsPool.property.url=${ENV=LOCKSTEP_PG_URL}
            set resources.jdbc-connection-pool.HabitsPool.property.user=postgres
            set resources.jdbc-connection-pool.HabitsPool.property.password=${ENV=LOCKSTEP_PG_PASSWORD}
            create-jdbc-resource --connectionpoolid HabitsPool %s
            """.formatted(BrokerComparison.DATA_SOURCE)
            + resource("ConnectionFactory", "UserName=guest:Password=guest", BrokerComparison.FACTORY)
            + resource("QueueConnectionFactory", "transaction-support=NoTransaction", BrokerComparison.LOCAL_FACTORY)
            + resource("TopicConnectionFactory", "ClientId=server-client:max-pool-size=1", BrokerComparison.IDENTIFIED_FACTORY)
            + addressed(server.brokerAddress(), "jms/own.address") + addressed(otherBroker, "jms/remote")
            + BrokerComparison.QUEUES.stream().map(queue -> resource("Queue", "Name=habits_" + queue, "jms/habits/" + queue))
                .collect(Collectors.joining())
            + "deploy --deploymentorder 50 " + archive(""));

        assertOpenMq(BrokerComparison.FACTORY);
        comparison.assertEffects();
    }

    /** Leaves the restart to the caller. */
    void switchToLockstep() throws IOException {
        String printed = server.runInstallJms("--default");
        server.run("set resources.jdbc-resource." + BrokerComparison.DATA_SOURCE + ".pool-name=LockstepPool");

        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertContains(String.join("\n", faults()),
            "habits has started before the adapter", "still sends to OpenMQ. Restart the domain"));
        assertContains(printed,
            "To undo: asadmin set 'resources.connector-resource.jms/habits/local.pool-name=jms/habits/local-Connection-Pool'",
            "jms/remote stays with its broker, because it has AddressList=" + otherBroker,
            "WARNING: java:app/jms/packaged in the glassfish-resources.xml of habits sends to OpenMQ", "such as Kafka's",
            "4 messages at once", "pool-name=LockstepPool", "allowedClasses=");
        assertFalse(printed.contains("jms/remote:"), printed);
    }

    void assertSameEffects() throws IOException {
        awaitStart();
        comparison.assertEffects();
        for (String factory : List.of("jms/own.address", "java:app/jms/addressed")) {
            assertEquals("Lockstep", comparison.provider(factory), factory);
        }
        assertContains(log(), "habits: the connection factory java:app/jms/remote stays with its broker");
        assertContains(log(), "habits.SerialBean waits for Lockstep to start");
        assertFalse(log().contains("cannot start: Lockstep has not started yet"));
        await().untilAsserted(() -> assertEquals(List.of(), faults()));
        assertEquals(List.of(1, 2), Stream.of("habits.SerialBean", "habits.InboxBean").map(this::concurrency).toList());
    }

    /** The domain is made to look like one that an earlier release has switched. */
    void assertAnUpdateOnlyWarns() throws IOException {
        server.run("""
            delete-system-property dev.lockstep.jms.replaces
            set resources.connector-resource.jms/own.address.pool-name=jms/own.address-Connection-Pool""");
        assertContains(server.runInstallJms("--default"), "WARNING: jms/own.address sends to OpenMQ",
            "WARNING: connection factories that applications define send to OpenMQ");
        server.run("deploy " + archive(REMEDY));

        assertContains(log(), "habits: the connection factory java:app/jms/ofBean sends to OpenMQ, but");
        assertOpenMq("jms/own.address");
        assertOpenMq("java:app/jms/ofBean");
        // the remedy that the faults name needs no help of the adapter
        comparison.assertJoins(DEFINED);
    }

    void assertTheOptionMovesFactories() throws IOException {
        server.undeploy("habits");
        assertContains(server.runInstallJms("--default", "--factories"), "jms/own.address: pool-name is now lockstep");
        server.run("deploy --deploymentorder 50 " + archive(""));
        for (String factory : List.of("jms/own.address", "java:app/jms/ofBean")) {
            assertEquals("Lockstep", comparison.provider(factory), factory);
        }
    }

    void assertAnEarlySenderNamesTheRemedy() throws IOException {
        server.run("set applications.application.lockstep.deployment-order=100");
        server.restart();
        assertFalse(log().contains(STOPPED), "neither a shutdown nor an update without beans warns");
        await().until(() -> lockstep.get("/health").status() == 200);
        assertContains(log(), "run asadmin set applications.application.lockstep.deployment-order=0");
        server.run("set applications.application.lockstep.deployment-order=0");
    }

    void assertAStoppedAdapterNamesItsBeans() throws IOException {
        server.undeploy("habits");
        server.run("deploy " + archive("") + "\ncreate-resource-adapter-config --property maxSession=4 lockstep-jms");
        await().untilAsserted(() -> assertTrue(log().lines().anyMatch(line -> line.contains(STOPPED) && line.contains("SerialBean"))));
    }

    int concurrency(String bean) {
        return lockstep.get("/api/v1/workers").json().findParents("handler").stream()
            .filter(worker -> worker.get("handler").asText().endsWith(bean)).mapToInt(worker -> worker.get("concurrency").asInt()).max()
            .orElseThrow();
    }

    private void assertOpenMq(String factory) {
        assertNotEquals("Lockstep", comparison.provider(factory), factory);
    }

    /** Payara counts as started before it deploys its applications. */
    private void awaitStart() {
        await().until(() -> lockstep.get("/health").status() == 200);
        await().untilAsserted(() -> assertEquals("Lockstep", comparison.provider(BrokerComparison.FACTORY)));
        // a topic keeps nothing for a bean that has not subscribed yet
        await().until(() -> concurrency("habits.NewsBean") == 1);
    }

    private Path archive(String definition) throws IOException {
        Path file = Files.createDirectories(Path.of(System.getProperty("test.build.directory"), "archives")).resolve("habits.war");
        BrokerComparison.archive().addAsWebInfResource("habits/ejb-jar.xml", "ejb-jar.xml")
            .addAsWebInfResource("habits/glassfish-ejb-jar.xml", "glassfish-ejb-jar.xml")
            .addAsWebInfResource(new StringAsset(PACKAGED), "glassfish-resources.xml")
            .setWebXML(new StringAsset(DEFINITIONS.formatted(otherBroker, "mq://" + server.brokerAddress() + "/", definition)))
            .as(ZipExporter.class).exportTo(file.toFile(), true);
        return file;
    }

    private List<String> faults() {
        return lockstep.get("/api/v1/attention").json().findParents("kind").stream()
            .filter(item -> item.get("kind").asText().equals("cannot_start")).map(item -> item.get("message")).map(JsonNode::asText)
            .toList();
    }

    private static String resource(String type, String properties, String name) {
        return "create-jms-resource --restype jakarta.jms." + type + " --property " + properties + " " + name + "\n";
    }

    private static String addressed(String address, String name) {
        return resource("ConnectionFactory", "AddressList=" + address.replace(":", "\\\\:"), name);
    }

    private static String log() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.list(Path.of(System.getProperty("test.server.log")).getParent())) {
            for (Path file : files.filter(one -> one.getFileName().toString().startsWith("server.log")).toList()) {
                all.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return all.toString();
    }

    private static void assertContains(String text, String... parts) {
        for (String part : parts) {
            assertTrue(text.contains(part), () -> part + " is missing in " + text.substring(Math.max(0, text.length() - 4000)));
        }
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofMinutes(3)).ignoreExceptions();
    }
}
