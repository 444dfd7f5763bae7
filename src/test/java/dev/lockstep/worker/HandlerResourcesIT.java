package dev.lockstep.worker;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.till.Till;
import dev.lockstep.worker.units.UnitsHandler;
import java.util.Collections;
import java.util.List;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Handlers with {@code messagesPerTransaction} that use several persistence units, a second data source and several ways to push. */
@ArquillianTest
@RunAsClient
class HandlerResourcesIT {
    private static final String UNIT = """
        <persistence-unit name="%s">
          <jta-data-source>jdbc/lockstep</jta-data-source><shared-cache-mode>%s</shared-cache-mode><properties>%s</properties>
        </persistence-unit>""";

    private final TestDatabase database = TestDatabase.ofTestServer();
    private final Broker broker = Broker.ofTestServer();
    private final String name = Broker.unique("row");

    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "units", order = 2, testable = false)
    static WebArchive units() {
        String resolver = "<property name='hibernate.tenant_identifier_resolver' value='"
            + UnitsHandler.CurrentTenant.class.getName() + "'/>";
        WebArchive war = Bank.withXaDataSource("units.war", TestDatabase.ofTestServer());
        return war.addClasses(UnitsHandler.class, Till.class).addAsResource(new StringAsset(
            "<persistence xmlns='https://jakarta.ee/xml/ns/persistence' version='3.0'>" + UNIT.formatted("plain", "UNSPECIFIED", "")
            + UNIT.formatted("cached", "ALL", "") + UNIT.formatted("tenants", "NONE", resolver) + "</persistence>"),
            "META-INF/persistence.xml");
    }

    @BeforeEach
    void createTables() {
        database.execute(Till.TABLE + "; create table if not exists units_draft (name text, version int)"
            + "; create table if not exists units_call (place serial, message text, seen text, writer xid8 default pg_current_xact_id())");
    }

    @Test
    void aMessageReadsNoOldValueFromASecondLevelCache() {
        database.execute("insert into till values (?)", name);
        long transactions = 0;
        for (int round = 0; round < 5; round++) {
            transactions += handle(List.of("entity " + name)) + handle(List.of("bulk " + name, "entity " + name));
        }
        assertEquals(15, database.number("select coins from till where name = ?", name));
        assertEquals(15, transactions);
    }

    @Test
    void aListIsOneTransactionWithASecondLevelCacheAndASecondDataSource() {
        database.execute("insert into till values (?)", name);
        assertEquals(1, handle(UnitsHandler.LISTS, List.of("entity " + name, "xa ann", "entity " + name, "xa bob")));
        assertEquals(List.of("", "ann"), seen());
        assertEquals(2, database.number("select coins from till where name = ?", name));
    }

    @Test
    void aListThatFailsLeavesNothingInTheCache() {
        database.execute("insert into till values (?)", name);
        handle(UnitsHandler.LISTS, List.of("entity " + name, "entity " + name, "fail once", "entity " + name));
        assertEquals(3, database.number("select coins from till where name = ?", name));
    }

    @Test
    void eachOptimisticLockTakesEffect() {
        database.execute("insert into units_draft values (?, 0)", name);
        handle(Collections.nCopies(8, "lock " + name));
        assertEquals(8, database.number("select version from units_draft where name = ?", name));
    }

    @Test
    void eachMessageHasASessionOfItsTenant() {
        handle(List.of("tenant a", "tenant b", "tenant c", "tenant d"));
        assertEquals(List.of("a", "b", "c", "d"), seen());
    }

    @Test
    void aSessionFromTheEndOfARequestDoesNotReachTheNextMessage() {
        handle(List.of("lateTenant a", "tenant b"));
        assertEquals(List.of("b"), seen());
    }

    @Test
    void aSettingInASecondDataSourceEndsWithItsMessage() {
        handle(List.of("xa ann", "xa bob", "xa eve", "xa joe"));
        assertEquals(List.of("", "", "", ""), seen());
    }

    @ParameterizedTest
    @ValueSource(strings = {"apply", "applyAtCommit"})
    void aStepDoesNotOvertakeThePushOfAnEarlierMessage(String way) {
        TestQueue next = new TestQueue();
        handle(List.of("push " + next.name(), way + " " + next.name()));
        assertEquals(List.of("push", way), next.drain("g"));
    }

    @Test
    void aStepOfAnEntityCallbackFollowsThePushOfItsMessage() {
        TestQueue next = new TestQueue();
        handle(List.of("flush " + next.name()));
        handle(List.of("read nothing", "flush " + next.name(), "flush " + next.name()));
        assertEquals(List.of("push", "flush", "push", "flush", "push", "flush"), next.drain("g"));
    }

    @Test
    void aMessageCanCancelTheTimerOfAnEarlierOne() {
        TestQueue next = new TestQueue();
        handle(List.of("schedule " + next.name(), "cancel " + next.name()));
        assertEquals(List.of("true"), seen());
    }

    private List<String> seen() {
        return database.texts("select seen from units_call where seen is not null order by place");
    }

    private long handle(List<String> messages) {
        return handle(UnitsHandler.QUEUE, messages);
    }

    /** Returns the number of transactions. */
    private long handle(String queue, List<String> messages) {
        database.execute("delete from units_call");
        broker.push(messages.stream().map(text -> Broker.item(queue, null, null, text)).toList());
        await().until(() -> database.number("select count(*) from units_call") == messages.size());
        return database.number("select count(distinct writer) from units_call");
    }
}
