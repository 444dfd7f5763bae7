package dev.lockstep.install;

import static dev.lockstep.install.Finding.Level.STOP;
import static dev.lockstep.install.Finding.Level.WARNING;
import static dev.lockstep.install.RecordedServer.ACTIVEMQ_RA;
import static dev.lockstep.install.RecordedServer.BROKER;
import static dev.lockstep.install.RecordedServer.assertGoesOn;
import static dev.lockstep.install.RecordedServer.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The switch and the way back, on a recorded configuration. */
class SwitchTest {
    private static final String SEPARATE = "subsystem/messaging-activemq/pooled-connection-factory/separate";
    private static final String IN_VM = BROKER + "connection-factory/InVmConnectionFactory";

    private final RecordedServer server = new RecordedServer();
    private WayBack wayBack;

    @BeforeEach
    void chooseFile(@TempDir Path folder) {
        wayBack = WayBack.beside(folder.resolve("standalone.xml"));
    }

    @Test
    void keepsEveryNameOfEveryFactoryOfTheBroker() {
        server.with(ACTIVEMQ_RA, "{'entries': ['java:/JmsXA', 'java:jboss/DefaultJMSConnectionFactory', 'jms/ours']}")
            .with(BROKER + "pooled-connection-factory/quick", "{'entries': ['/quick'], 'connectors': ['in-vm'], 'transaction': 'none'}")
            .with(BROKER + "connection-factory/both",
                "{'entries': ['both', 'java:jboss/exported/both'], 'connectors': ['http-connector']}");
        ModelNode before = server.configuration.clone();

        switchOver();

        assertEquals(List.of(Jndi.FACTORY, Jndi.FACTORY, Jndi.LOCAL_FACTORY, Jndi.LOCAL_FACTORY, Jndi.LOCAL_FACTORY),
            targets("java:/JmsXA", "java:/jms/ours", "java:/quick", "java:/both", "java:/ConnectionFactory"));
        assertEquals(List.of("java:/jms/artemis"), server.entries(ACTIVEMQ_RA));
        assertEquals(List.of("java:/jms/artemis-local-2", "java:jboss/exported/both"), server.entries(BROKER + "connection-factory/both"));
        assertGoesBackTo(before);
    }

    @Test
    void takesThePlaceOfASeparateBrokerAndLeavesTheOneInside() {
        withSeparateBroker().with(ACTIVEMQ_RA, "{'entries': ['java:/inside']}")
            .with("subsystem/ejb3", "{'default-resource-adapter-name': 'separate.rar'}")
            .with("subsystem/ee/service/default-bindings", "{'jms-connection-factory': 'java:/JmsXA'}");
        ModelNode before = server.configuration.clone();

        switchOver();

        assertEquals(List.of(Jndi.FACTORY, "java:/inside", "java:/ConnectionFactory"),
            targets("java:/JmsXA", "java:/inside", "java:/ConnectionFactory"));
        assertEquals(List.of("java:/jms/artemis"), server.entries(SEPARATE));
        assertGoesBackTo(before);
    }

    @Test
    void leavesABrokerThatIsNotTheDefaultItsNames() {
        withSeparateBroker().with(ACTIVEMQ_RA, "{'entries': ['java:jboss/DefaultJMSConnectionFactory']}");

        switchOver();

        assertEquals(List.of("java:/JmsXA"), server.entries(SEPARATE));
        assertEquals(List.of("java:/JmsXA", Jndi.FACTORY), targets("java:/JmsXA", "java:jboss/DefaultJMSConnectionFactory"));
    }

    @Test
    void givesAServerWithoutArtemisTheUsualNamesAndNoWayBack() {
        server.configuration.get("subsystem").remove("messaging-activemq");

        switchOver();

        assertEquals(List.of(Jndi.FACTORY, Jndi.LOCAL_FACTORY), targets("java:/JmsXA", "java:/ConnectionFactory"));
        assertSays(wayBack.check(server.survey()), STOP, "nothing to go back to");
    }

    @Test
    void canBeRepeatedAndExtended() {
        ModelNode before = server.configuration.clone();
        switchOver();
        assertEquals(List.of(), new Switch(server.survey(), List.of()).changes());

        switchOver("java:jboss/datasources/ExampleDS");
        switchOver("java:jboss/datasources/ExampleDS");

        assertEquals(List.of(Jndi.DATA_SOURCE), targets(Jndi.DEFAULT_DATA_SOURCE));
        assertGoesBackTo(before);
    }

    @Test
    void mendsANameThatTheFormerScriptHasBoundTwice() {
        switchOver();
        withSeparateBroker();

        switchOver();

        assertEquals(List.of("java:/jms/artemis-2"), server.entries(SEPARATE));
    }

    @Test
    void goesBackToTheUsualNamesWithoutARecord() {
        switchOver();
        wayBack.forget();
        assertSays(wayBack.check(server.survey()), WARNING, "There is no record of the switch");

        server.apply(wayBack.changes(server.survey()));

        assertEquals("activemq-ra", server.survey().defaultAdapter());
        assertEquals(List.of("java:/JmsXA", "java:jboss/DefaultJMSConnectionFactory"), server.entries(ACTIVEMQ_RA));
        assertEquals(List.of("java:/ConnectionFactory"), server.entries(IN_VM));
    }

    @Test
    void goesBackAlsoIfANameIsGoneButNotIfTheBrokerIs() {
        switchOver();
        server.configuration.get("subsystem", "naming", "binding").remove("java:/JmsXA");
        assertGoesOn(wayBack.check(server.survey()));

        server.configuration.get("subsystem", "messaging-activemq").remove("server");

        assertSays(wayBack.check(server.survey()), STOP, "pooled-connection-factory=activemq-ra has been removed");
    }

    @Test
    void refusesADamagedRecord() throws IOException {
        switchOver();
        Files.writeString(wayBack.file(), Files.readString(wayBack.file()).substring(0, 99));

        assertTrue(assertThrows(Refusal.class, () -> wayBack.changes(server.survey())).getMessage().contains("Mend it, or delete it"));
    }

    private RecordedServer withSeparateBroker() {
        return server.with(SEPARATE, "{'entries': ['java:/JmsXA'], 'connectors': ['far']}")
            .with("subsystem/messaging-activemq/remote-connector/far", "{'socket-binding': 'far'}")
            .with("socket-binding-group/standard-sockets/remote-destination-outbound-socket-binding/far", "{'host': 'mq', 'port': 61616}");
    }

    private void switchOver(String... dataSources) {
        Switch change = new Switch(server.survey(), List.of(dataSources));
        wayBack.keep(server.survey(), change.undoing());
        server.apply(change.changes());
        assertTrue(server.survey().isSwitched());
    }

    private void assertGoesBackTo(ModelNode before) {
        assertGoesOn(wayBack.check(server.survey()));
        server.apply(wayBack.changes(server.survey()));
        assertEquals(defined(before), defined(server.configuration));
    }

    /** Its text without what is undefined or empty. */
    private static String defined(ModelNode node) {
        return node.toString().replaceAll("\\s|,", "").replaceAll("\"[^\"]*\"=>(undefined|\\{})", "").replaceAll("\"[^\"]*\"=>\\{}", "");
    }

    private List<String> targets(String... names) {
        return List.of(names).stream().map(server.survey()::target).toList();
    }
}
