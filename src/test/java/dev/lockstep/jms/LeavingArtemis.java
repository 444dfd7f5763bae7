package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.jms.team.IdleBean;
import dev.lockstep.jms.team.StrictServlet;
import dev.lockstep.jms.team.TeamBean;
import dev.lockstep.jms.team.TeamServlet;
import dev.lockstep.testing.Installation;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.StockWildFly;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.Driver;

/** A team follows docs/leaving-artemis.md. Each test goes on where the one before has ended. */
interface LeavingArtemis {
    String SET_UP = """
        xa-data-source add --name=team --jndi-name=java:/jdbc/team --driver-name=driver.jar --user-name=postgres --password=%1$s \
        --xa-datasource-class=org.postgresql.xa.PGXADataSource \
        --xa-datasource-properties=ServerName=127.0.0.1,PortNumber=%2$d,DatabaseName=postgres
        jms-queue add --queue-address=orders --entries=java:/jms/queue/orders
        cd /subsystem=messaging-activemq/server=default
        ./address-setting=jms.queue.mails:add(max-delivery-attempts=3)
        ./pooled-connection-factory=activemq-ra:list-add(name=entries,value=java:/jms/team)""";
    /** The broker is separate only for its factory, which reaches it over the network. The switch reloads the server. */
    String SEPARATE_BROKER = """
        /socket-binding-group=standard-sockets/remote-destination-outbound-socket-binding=broker:add(host=localhost,port=%d)
        cd /subsystem=messaging-activemq
        ./server=default:write-attribute(name=security-enabled,value=false)
        ./server=default/pooled-connection-factory=activemq-ra:write-attribute(name=entries,value=[java:/jms/inside])
        ./http-connector=broker:add(socket-binding=broker,endpoint=http-acceptor)
        ./pooled-connection-factory=broker:add(connectors=[broker],entries=[java:/jms/broker])
        ./pooled-connection-factory=broker:write-attribute(name=entries,value=[java:/JmsXA,java:/jms/team])
        /subsystem=ee/service=default-bindings:write-attribute(name=jms-connection-factory,value=java:/JmsXA)
        /subsystem=ejb3:write-attribute(name=default-resource-adapter-name,value=broker)""";
    /** What {@link BrokerComparison} needs, apart from its queues. The factories that it defines reach Artemis without a user. */
    String HABITS = """
        data-source add --name=habits --jndi-name=java:/jdbc/habits --driver-name=driver.jar --user-name=postgres --password=%s \
        --connection-url="jdbc:postgresql://127.0.0.1:%d/postgres?ApplicationName=former"
        cd /subsystem=messaging-activemq/server=default
        :write-attribute(name=security-enabled,value=false)
        ./pooled-connection-factory=habits:add(connectors=[in-vm],entries=[java:/jms/habits/factory],transaction=xa)
        ./connection-factory=local:add(connectors=[in-vm],entries=[java:/jms/habits/local])
        ./connection-factory=identified:add(connectors=[in-vm],entries=[java:/jms/habits/identified],client-id=server-client)""";
    String DATA_SOURCE = "--data-source=java:/jdbc/team";

    StockWildFly wildFly();

    @Test
    @Tag("release")
    @Order(1)
    default void checksAndStopsBeforeAnyChange() throws Exception {
        server().database().execute("create table public.team_order (body text, provider text)");
        server().administer(deployingTheDriver(), SET_UP.formatted(server().database().password(), server().database().port()));
        wildFly().reload();
        wildFly().deploy(team());
        wildFly().deploy(crowd());
        wildFly().deploy(strict());
        send("early");
        List<String> before = server().configuration();

        server().installer("--check").assertEnded(1, "WildFly 39 is supported",
            "STOP     team.war uses the XA data source java:/jdbc/team", "Add --data-source=java:/jdbc/team",
            "STOP     crowd.war uses the data source java:jboss/datasources/ExampleDS",
            "STOP     The 10 message-driven beans need 43 database connections, and the pool has 32", "LOCKSTEP_POOL_MAX=43",
            "STOP     strict.war declares java:app/factory with [password]",
            "java:jboss/DefaultJMSConnectionFactory, java:/jms/team will stand for java:/jms/lockstep",
            "Remote clients that look up java:jboss/exported/jms/RemoteConnectionFactory",
            "max-delivery-attempts=3: set the queue's option retryLimit=2", "1 message waits in Artemis' queue orders");
        server().installer("--jms=default", DATA_SOURCE).assertEnded(1, "STOP     The 10 message-driven", "Nothing was changed",
            "the server runs up to " + 16 * Runtime.getRuntime().availableProcessors() + " requests at once");
        assertEquals(before, server().configuration());
        assertFalse(Files.exists(server().home().resolve("modules/dev")));
    }

    @Test
    @Tag("release")
    @Order(2)
    default void saysWhatAForcedSwitchHasBroken() throws IOException {
        List<String> before = server().configuration();

        Installation forced = server().installer("--jms=default", DATA_SOURCE, "--force");
        wildFly().undeploy("crowd.war");
        wildFly().undeploy("strict.war");

        forced.assertEnded(1, "IdleBean cannot start", "BROKEN   crowd uses the data source", "BROKEN   strict.war does not run",
            "BROKEN   /deployment=strict.war failed at the start", "--jms=artemis goes back");
        assertFalse(forced.output().contains("Lockstep is installed"), forced.output());
        assertEquals(before, Files.readAllLines(Path.of(forced.after("The configuration is saved in "))));
    }

    @Test
    @Tag("release")
    @Order(3)
    default void keepsTheTeamsNamesAndBringsItsMessages() throws IOException {
        deliver("start");
        send("switched");
        awaitOrders("switched Lockstep");

        server().administer(commandsOfTheGuide(0));
        awaitOrders("early Lockstep", "switched Lockstep");
    }

    @Test
    @Tag("release")
    @Order(4)
    default void goesBack() throws IOException {
        deliver("stop");
        send("late");
        server().installer("--jms=artemis").assertEnded(1, "STOP     The bridge orders moves messages from Artemis to Lockstep");
        server().administer(commandsOfTheGuide(1));

        server().installer("--jms=artemis").assertEnded(0, "Artemis is the default provider again");

        assertEquals("java:/jdbc/team", wildFly().attribute("jndi-name", "subsystem", "datasources", "xa-data-source", "team").asString());
        assertTrue(String.join("", server().configuration()).contains("\"${ejb.resource-adapter-name:activemq-ra.rar}\""));
        deliver("start");
        send("back");
        server().administer(commandsOfTheGuide(2));
        awaitOrders("back Artemis", "early Lockstep", "late Artemis", "switched Lockstep");
        wildFly().execute("remove", request -> { }, "subsystem", "messaging-activemq", "jms-bridge", "orders");
        wildFly().undeploy("team.war");
    }

    /** Also runs without the tests before it, and then makes the switch that all later tests need. */
    @Test
    @Tag("release")
    @Order(5)
    default void anApplicationHasTheSameEffectsAfterTheSwitch() throws URISyntaxException {
        BrokerComparison comparison = new BrokerComparison(wildFly().applications(), server().database());
        comparison.createTable();
        server().database().execute("alter table habit_effect add data_source text default current_setting('application_name')");
        server().administer(deployingTheDriver(), HABITS.formatted(server().database().password(), server().database().port()),
            BrokerComparison.QUEUES.stream().map("./jms-queue=habits_%1$s:add(entries=[java:/jms/habits/%1$s])"::formatted)
                .collect(Collectors.joining("\n")));
        wildFly().reload();
        wildFly().deploy(BrokerComparison.forWildFly());
        try {
            assertEquals("ActiveMQ", comparison.provider(BrokerComparison.LOCAL_FACTORY));
            comparison.assertEffects();

            server().installer("--jms=default", "--data-source=java:/jdbc/habits").assertEnded(0);
            // the installer may have started it once more on Artemis
            server().database().execute("delete from habit_effect where habit = 'startup' and data_source = 'former'");

            assertEquals("Lockstep", comparison.provider(BrokerComparison.LOCAL_FACTORY));
            comparison.assertEffects();
        } finally {
            wildFly().undeploy("habits.war");
        }
    }

    @Test
    @Tag("release")
    @Order(6)
    default void takesThePlaceOfASeparateBroker() {
        server().installer("--jms=artemis").assertEnded(0, "connection-definitions=lockstep-for-identified will be removed");
        wildFly().deploy(team());
        server().administer(SEPARATE_BROKER.formatted(wildFly().applicationsPort()));

        server().installer("--jms=default", DATA_SOURCE).assertEnded(0, "the separate broker at localhost:" + wildFly().applicationsPort(),
            "java:/JmsXA, java:/jms/team will stand for java:/jms/lockstep", "All 4 deployments run", "is the default provider");

        deliver("start");
        send("separate");
        awaitOrders("back Artemis", "early Lockstep", "late Artemis", "separate Lockstep", "switched Lockstep");
        wildFly().undeploy("team.war");
    }

    private ServerProcess server() {
        return wildFly().server();
    }

    private static String deployingTheDriver() throws URISyntaxException {
        return """
            if (outcome != success) of /deployment=driver.jar:read-resource
              deploy --name=driver.jar --runtime-name=driver.jar %s
            end-if""".formatted(Path.of(Driver.class.getProtectionDomain().getCodeSource().getLocation().toURI()));
    }

    /** After each start of the server, its bean waits for {@link #deliver}. */
    private static WebArchive team() {
        return ShrinkWrap.create(WebArchive.class, "team.war").addClasses(TeamBean.class, TeamServlet.class)
            .addAsWebInfResource(new StringAsset("""
                <ejb-jar xmlns="urn:jboss:jakartaee:1.0" xmlns:j="https://jakarta.ee/xml/ns/jakartaee" version="4.0"><j:assembly-descriptor>
                  <delivery xmlns="urn:delivery-active:2.0"><j:ejb-name>TeamBean</j:ejb-name><active>false</active></delivery>
                </j:assembly-descriptor></ejb-jar>"""), "jboss-ejb3.xml");
    }

    /** Nine beans that reserve their connections, and the default data source, which has no XA. */
    private static WebArchive crowd() {
        String beans = IntStream.rangeClosed(1, 9).mapToObj(i -> """
            <message-driven><ejb-name>Idle%d</ejb-name><ejb-class>%s</ejb-class><activation-config><activation-config-property>
              <activation-config-property-name>destinationLookup</activation-config-property-name>
              <activation-config-property-value>java:app/idle</activation-config-property-value>
            </activation-config-property><activation-config-property>
              <activation-config-property-name>maxSession</activation-config-property-name>
              <activation-config-property-value>4</activation-config-property-value>
            </activation-config-property></activation-config></message-driven>""".formatted(i, IdleBean.class.getName()))
            .collect(Collectors.joining());
        return ShrinkWrap.create(WebArchive.class, "crowd.war").addClass(IdleBean.class).addAsWebInfResource(new StringAsset(
            "<ejb-jar xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0'><enterprise-beans>" + beans
                + "</enterprise-beans></ejb-jar>"), "ejb-jar.xml");
    }

    /** It deploys only on Artemis. */
    private static WebArchive strict() {
        return ShrinkWrap.create(WebArchive.class, "strict.war").addClass(StrictServlet.class);
    }

    private void deliver(String startOrStop) {
        wildFly().execute(startOrStop + "-delivery", request -> { }, "deployment", "team.war", "subsystem", "ejb3", "message-driven-bean",
            "TeamBean");
    }

    private void send(String text) {
        assertEquals(200, wildFly().applications().get("/team/" + text).status());
    }

    private void awaitOrders(String... orders) {
        Awaitility.await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertEquals(List.of(orders),
            server().database().texts("select body || ' ' || provider from public.team_order order by 1")));
    }

    private static String commandsOfTheGuide(int block) throws IOException {
        return Pattern.compile("(?s)```\\n(/subsystem.*?)```").matcher(Files.readString(Path.of("docs", "leaving-artemis.md"))).results()
            .toList().get(block).group(1);
    }
}
