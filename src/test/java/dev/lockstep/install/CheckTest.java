package dev.lockstep.install;

import static dev.lockstep.install.Finding.Level.NOTE;
import static dev.lockstep.install.Finding.Level.STOP;
import static dev.lockstep.install.Finding.Level.WARNING;
import static dev.lockstep.install.RecordedServer.BROKER;
import static dev.lockstep.install.RecordedServer.assertGoesOn;
import static dev.lockstep.install.RecordedServer.assertSays;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.install.Application.Bean;
import dev.lockstep.install.Application.Content;
import dev.lockstep.install.Application.Definition;
import dev.lockstep.jms.wildfly.WildFlyVersion;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckTest {
    private static final String SHOP = "java:/jdbc/shop";
    private static final String PLAIN = "subsystem/datasources/data-source/shop";
    private static final String XA = "subsystem/datasources/xa-data-source/shop";
    private static final String WORKER = "subsystem/io/worker/default";
    private static final String BRIDGE = "subsystem/messaging-activemq/jms-bridge/orders";

    private final RecordedServer server = new RecordedServer();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"26.0.1.Final, STOP, WildFly 34", "27.0.0.Final, NOTE, WildFly 35", "27.1.0.Final-redhat-00010, NOTE, WildFly 35",
        "31.0.3.Final, NOTE, WildFly 39", "32.0.0.Beta1, WARNING, WildFly 40", ", WARNING, unknown version"})
    void refusesOnlyOlderVersions(String core, Finding.Level level, String text) {
        assertSays(List.of(Check.of(WildFlyVersion.ofCore(core), "WildFly")), level, text);
    }

    @Test
    void refusesOnlyAServerOnAnOlderJava() {
        String refusal = assertThrows(Refusal.class, () -> Check.requireJava("21")).getMessage();

        assertTrue(refusal.startsWith("The server runs on Java 21, and Lockstep needs Java 25"), refusal);
        assertDoesNotThrow(() -> Check.requireJava("25"));
        assertDoesNotThrow(() -> Check.requireJava("26"));
    }

    @Test
    void doesNotCallAPreviewSupported() {
        assertSays(List.of(Check.of(WildFlyVersion.ofCore("30.0.0.Final"), "WildFly Preview")), WARNING, "This is WildFly Preview 38");
    }

    @Test
    void findsNothingToStopAStockServerAndShowsNoPassword() {
        List<Finding> findings = check();

        assertGoesOn(findings);
        assertSays(findings, NOTE, "Lockstep keeps its data in localhost:5432/shop.");
        assertSays(findings, NOTE, "dead-letter-address=jms.queue.DLQ: failed messages become dead letters");
        assertFalse(findings.toString().contains("secret"));
    }

    @Test
    void stopsOnASecondDataSourceUntilItJoinsLocksteps() {
        server.with(XA, "{'jndi-name': 'java:/jdbc/shop', 'xa-datasource-properties': {'URL': {'value':"
            + " 'jdbc:postgresql://127.0.0.1:5432/shop'}}}").withContent(using(Set.of(), Set.of(SHOP)));

        assertSays(check(), STOP, "shop.war uses the XA data source java:/jdbc/shop");
        assertGoesOn(check("--data-source=jdbc/shop"));
        assertGoesOn(check("--jms"));
    }

    @Test
    void stopsBeforeANameLeadsToAnotherDatabase() {
        server.with(PLAIN, "{'jndi-name': 'java:/jdbc/shop', 'connection-url': 'jdbc:postgresql://db/shop?password=secret'}");

        assertSays(check("--data-source=" + SHOP), STOP, "leads to db:5432/shop, and Lockstep's data source to localhost:5432/shop");
        assertSays(check("--data-source=java:jboss/datasources/ExampleDS"), STOP, "leads to a database of jdbc:h2,");
        assertTrue(assertThrows(Refusal.class, () -> check("--data-source=java:/shop")).getMessage().contains("has no data source"));
    }

    @Test
    void followsTheDefaultDataSourceAndSecondNames() {
        server.withContent(using(Set.of(Jndi.DEFAULT_DATA_SOURCE), Set.of()));
        assertSays(check(), STOP, "uses the data source java:jboss/datasources/ExampleDS, so each transaction");
        assertSays(check(), STOP, "It leads to a database of jdbc:h2. Bring its tables");
        assertSays(check(), STOP, "add java:jboss/datasources/ExampleDS,java:comp/DefaultDataSource to the server's");

        server.with("subsystem/ee/service/default-bindings", "{'datasource': 'java:/ours'}").withAlias("java:/ours", "jdbc/lockstep");

        assertSays(check(), NOTE, "its rows and its messages will be one commit");
    }

    @Test
    void knowsThePortableNameOfTheDataSource() {
        server.withContent(using(Set.of("java:global/jdbc/lockstep"), Set.of()));

        assertSays(check(), NOTE, "its rows and its messages will be one commit");
    }

    @Test
    void passesDataSourcesThatAreApart() {
        server.with(PLAIN, "{'jndi-name': 'java:/jdbc/shop', 'jta': false}").withContent(using(Set.of(SHOP, "java:app/own"), Set.of()))
            .withContent(new Content(false, false, false, Set.of(Jndi.DEFAULT_DATA_SOURCE), Set.of(), Map.of(), List.of(),
                Set.of(), Set.of()));
        assertSays(check(), STOP, "java:app/own, which is not in the server's configuration");

        server.accepted = Set.of("java:app/own");

        assertGoesOn(check());
    }

    @Test
    void addsUpThePoolThatTheBeansNeed() {
        server.withBeans(bean("", Map.of()), bean("lockstep-jms", Map.of("maxSession", "25")), bean("other", Map.of()),
            new Bean("Own", "", false, Map.of()));
        assertSays(check(), NOTE, "The 2 message-driven beans need 32 database connections");

        server.cells = 2;
        assertSays(check(), STOP, "LOCKSTEP_POOL_MAX=33");

        server.with("subsystem/resource-adapters/resource-adapter/lockstep-jms/config-properties/maxSession", "{'value': '3'}");
        assertGoesOn(check());
    }

    @Test
    void countsTheBeansWithoutMaxSessionAsOne() {
        server.withBeans(Stream.generate(() -> bean("", Map.of())).limit(30).toArray(Bean[]::new));
        assertSays(check(), NOTE, "The 30 message-driven beans need 7 database connections");
        assertSays(check(), NOTE, "take turns, unless the pool has 123");
        assertGoesOn(check());

        server.with("subsystem/resource-adapters/resource-adapter/lockstep-jms/config-properties/maxSession", "{'value': '4'}");
        assertSays(check(), STOP, "LOCKSTEP_POOL_MAX=123");
    }

    @Test
    void warnsOfAPoolThatRequestsCanExhaust() {
        server.with(WORKER, "{'task-max-threads': 128}").with("subsystem/io/worker/lockstep", "{'task-max-threads': 64}")
            .withBeans(bean("", Map.of()));
        assertFalse(check().toString().contains("second connection"), "no application holds a connection of the pool");

        server.withContent(using(Set.of(Jndi.DATA_SOURCE), Set.of())).poolMax = 134;
        assertSays(check(), WARNING, "128 requests at once. A send in REQUIRES_NEW, or outside a transaction, takes a second connection");
        assertSays(check("--jms=default"), WARNING, "LOCKSTEP_POOL_MAX=135 ");
        assertGoesOn(check());

        server.poolMax = 135;
        assertFalse(check().toString().contains("second connection"));

        server.with(WORKER, "{'task-max-threads': 1024}");
        assertSays(check(), WARNING, "7 below LOCKSTEP_POOL_MAX, which is at most 1000");

        server.with(WORKER, "{'task-max-threads': null}").poolMax = 16;
        assertSays(check(), WARNING, "up to " + 16 * Runtime.getRuntime().availableProcessors() + " requests");
    }

    @Test
    void warnsOfAPoolThatIsSmallerThanTheOneItReplaces() {
        server.with(WORKER, "{'task-max-threads': 8}")
            .with(PLAIN, "{'jndi-name': 'java:/jdbc/shop', 'connection-url': 'jdbc:postgresql://localhost/shop', 'max-pool-size': 50}");
        List<Finding> findings = check("--data-source=" + SHOP);
        assertSays(findings, WARNING, "has 32 connections in the place of 50");
        assertSays(findings, WARNING, "LOCKSTEP_POOL_MAX=50 ");
        assertGoesOn(findings);

        server.poolMax = 50;
        assertFalse(check("--data-source=" + SHOP).toString().contains("second connection"));
    }

    @Test
    void warnsOnlyThoseWhoReadTheRedeliveredFlag() {
        server.withContent(using(Set.of(), Set.of()));
        assertFalse(check().toString().contains("JMSRedelivered"));

        server.withContent(new Content(true, false, true, Set.of(), Set.of(), Map.of(), List.of(), Set.of(), Set.of()));

        assertSays(check(), WARNING, "shop.war reads JMSRedelivered");
        assertGoesOn(check());
    }

    @Test
    void namesTheBeansThatWouldGetNothing() {
        server.withBeans(bean("activemq-ra", Map.of()), bean("", Map.of("connectionParameters", "host=mq")),
            bean("", Map.of("destination", "java:/jms/queue/DLQ", "subscriptionDurability", "Durable")));

        assertSays(check(), STOP, "Mail of shop.war names the resource adapter activemq-ra");
        assertSays(check(), STOP, "by its property connectionParameters");
        assertSays(check(), WARNING, "where Lockstep puts nothing");
        assertSays(check(), WARNING, "durable subscription, which begins empty");
    }

    @Test
    void stopsOnDefinitionsThatWouldFailOrSendToArtemis() {
        server.withContent(defining(new Definition("java:app/q", false, "", Set.of("durable", "enable-amq1-prefix")),
            new Definition("java:app/f", true, "", Set.of("consumer-window-size"))));
        assertGoesOn(check());

        server.withContent(defining(new Definition("java:app/g", true, "", Set.of("password", "connectors")),
            new Definition("java:app/h", true, "activemq-ra.rar", Set.of())));

        assertSays(check(), STOP, "declares java:app/g with [connectors, password]");
        assertSays(check(), STOP, "declares java:app/h on activemq-ra");
    }

    @Test
    void demandsTheClassesOfObjectMessages() {
        server.withContent(serializing(Set.of("com.example.shop.orders"), Set.of("com.example.shop.orders")));

        assertSays(check(), STOP, "--allowed-classes");
        assertSays(check("--allowed-classes=com.exampel.**"), STOP, "are in 'com.example.shop.**'");
        assertGoesOn(check("--allowed-classes=com.example.**"));
        assertGoesOn(check("--allowed-classes=org.other.*,com.example.shop.orders.Order"));
    }

    @Test
    void suggestsNoPackageOfALibraryButAcceptsOne() {
        server.withContent(serializing(Set.of("com.example.shop", "com.google.common.collect", "org.partner"), Set.of("com.example.shop")));

        assertSays(check(), STOP, "are in 'com.example.shop.**'.");
        assertGoesOn(check("--allowed-classes=org.partner.**"));
    }

    @Test
    void suggestsEveryPackageOfTheApplication() {
        List<String> packages = IntStream.range(10, 40).mapToObj(number -> "com.example.part" + number).toList();
        server.withContent(serializing(Set.copyOf(packages), Set.copyOf(packages)));

        assertSays(check(), STOP, "are in '" + String.join(".**,", packages) + ".**'.");
    }

    @Test
    void listsWhatStaysWithArtemis() {
        server.with(BROKER + "divert/copy", "{'forwarding-address': 'x'}").with(BROKER + "jms-queue/red", "{'selector': 'red'}")
            .with(BROKER + "address-setting/jms.queue.orders", "{'max-delivery-attempts': 1, 'redelivery-delay': 500,"
                + " 'last-value-queue': true, 'address-full-policy': 'PAGE'}")
            .waiting.putAll(Map.of("jms.queue.orders", 12L, "shop.news", 1L, "jms.queue.DLQ", 2L));

        Stream.of("divert copy stays with Artemis", "ignores the selector of the queue red", "retryLimit=0", "redeliveryDelay=500",
            "keep the last value in a key", "address-full-policy: no counterpart", "12 messages wait in Artemis' queue orders",
            "1 message waits in Artemis' subscription or core queue shop.news", "2 messages wait in Artemis' DLQ.")
            .forEach(text -> assertSays(check(), WARNING, text));
        assertGoesOn(check());
    }

    @Test
    void tellsWhichRolesOfATokenStandForASecuritySetting() {
        server.with(BROKER + "security-setting/jms.queue.orders/role/billing", "{'consume': true, 'send': false}")
            .with(BROKER + "security-setting/jms.queue.shop.#/role/shop", "{'send': true, 'manage': true}")
            .with(BROKER + "security-setting/jms.queue.*.eu/role/europe", "{'send': true}")
            .with(BROKER + "security-setting/jms.topic.news/role/reader", "{'consume': true, 'create-durable-queue': true}");

        assertSays(check(), WARNING, "role reader: put consume:topic.news, read-write:jms.* into");
        assertSays(check(), NOTE, "role guest: put write-only:*, consume:* into the token");
        Stream.of("The security-setting jms.queue.orders has no effect", "role billing: put consume:orders into the token",
            "role shop: put write-only:shop.*, admin:shop.* into", "role europe: put write-only:<queue> into", "no other wildcard")
            .forEach(text -> assertSays(check(), WARNING, text));
        assertGoesOn(check());
    }

    @Test
    void stopsOnBridgesThatWouldBreakOrTakeTheMessages() {
        server.with(BRIDGE, "{'source-connection-factory': 'ConnectionFactory', 'quality-of-service': 'ONCE_AND_ONLY_ONCE'}");
        assertSays(check(), STOP, "The source of the bridge orders becomes Lockstep, which has no XA");

        server.with(BRIDGE, "{'source-connection-factory': 'java:/jms/lockstep-local'}");
        assertSays(check(), STOP, "takes messages out of Lockstep");
    }

    @Test
    void stopsOnAnotherProvider() {
        server.with("subsystem/ejb3", "{'default-resource-adapter-name': 'wmq.rar'}")
            .with("subsystem/resource-adapters/resource-adapter/mq", "{'archive': 'wmq.rar'}");

        assertSays(check(), STOP, "The default provider is wmq, not Artemis");
    }

    @Test
    void warnsOfWhatStaysOnLockstepOnTheWayBack() {
        server.with(XA, "{'jndi-name': 'java:/jdbc/shop'}").withContent(using(Set.of(SHOP), Set.of()));
        Switch change = new Switch(server.survey(), List.of(SHOP));
        wayBack().keep(server.survey(), change.undoing());
        server.apply(change.changes());
        assertEquals(List.of(), check("--jms=artemis").stream().filter(finding -> finding.text().contains("shop.war")).toList());

        server.withContent(using(Set.of(Jndi.DATA_SOURCE), Set.of(Jndi.FACTORY))).withBeans(bean("lockstep-jms", Map.of()))
            .with("subsystem/resource-adapters/resource-adapter/lockstep-jms/admin-objects/q", "{'jndi-name': 'java:/q'}");

        Stream.of("which has no XA", "goes on sending there", "goes on reading from Lockstep")
            .forEach(text -> assertSays(check("--jms=artemis"), WARNING, text));
        assertSays(check("--jms=artemis"), STOP, "java:/q is a destination of Lockstep");
    }

    @Test
    void keepsControlCharactersOffTheTerminal() {
        assertEquals("note     a [2Jb", Finding.note("a\033[2Jb").toString());
    }

    private List<Finding> check(String... options) {
        return Check.of(server.survey(), Arguments.parse(Stream.concat(Stream.of("--check"), Stream.of(options)).toList()), wayBack());
    }

    private WayBack wayBack() {
        return WayBack.beside(folder.resolve("standalone.xml"));
    }

    private static Bean bean(String adapter, Map<String, String> properties) {
        return new Bean("Mail", adapter, true, properties);
    }

    private static Content using(Set<String> dataSources, Set<String> names) {
        return new Content(true, false, false, dataSources, names, Map.of(), List.of(), Set.of(), Set.of());
    }

    private static Content defining(Definition... definitions) {
        return new Content(true, false, false, Set.of(), Set.of(), Map.of(), List.of(definitions), Set.of(), Set.of());
    }

    private static Content serializing(Set<String> packages, Set<String> own) {
        return new Content(true, true, false, Set.of(), Set.of(), Map.of(), List.of(), packages, own);
    }
}
