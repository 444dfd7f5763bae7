package dev.lockstep.worker.setup;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.worker.Bank;
import dev.lockstep.worker.beside.BesideHandlers;
import dev.lockstep.worker.setup.XaHandlers.Order;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** On WildFly, messages do not commit together with a second data source. {@code UndoneWorkIT} has one that is accepted. */
@ArquillianTest
@RunAsClient
class SecondDataSourceIT {
    private static final String SOURCE = "java:app/jdbc/unaccepted";
    private static final String UNIT = """
        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
          <persistence-unit name="xa"><jta-data-source>%s</jta-data-source></persistence-unit>
        </persistence>""";

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String replies = Broker.unique("replies");

    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "xa", order = 2, testable = false)
    static WebArchive application() {
        return Bank.withXaDataSource("xa.war", SOURCE, TestDatabase.ofTestServer()).addClasses(BesideHandlers.class, XaHandlers.class)
            .addAsResource(new StringAsset(UNIT.formatted(SOURCE)), "META-INF/persistence.xml");
    }

    @BeforeEach
    void createTable() {
        database.execute("create table if not exists xa_row (name text primary key)");
    }

    @AfterEach
    void deleteQueues() {
        List.of("xa-ordered", "xa-work", "xa-regular").forEach(queue -> broker.http().delete("/api/v1/resources/queues/" + queue));
    }

    @ParameterizedTest
    @CsvSource({"xa-ordered, joined", "xa-work, joined", "xa-regular, apply", "xa-ordered, apply", "xa-work, applyAtCommit"})
    void aTransactionWithMessagesRollsBackAndUsesNoAttempt(String queue, String way) {
        push(queue, way);

        List<JsonNode> calls = new ArrayList<>();
        await().atMost(Duration.ofMinutes(3)).until(() -> {
            Broker.messages(broker.pop(replies, "autoAck=true&batch=10")).forEach(message -> calls.add(message.get("data")));
            assertEquals(0, rows());
            return calls.size() >= 2;
        });
        assertEquals(1, calls.get(1).get(0).asInt(), "the attempt");
        assertTrue(calls.get(1).get(1).asLong() - calls.get(0).get(1).asLong() >= Duration.ofSeconds(1).toNanos(), "it backs off");
        assertEquals(List.of(), Broker.messages(broker.pop(replies + "-out", "")));
        await().untilAsserted(() -> assertTrue(broker.http().get("/api/v1/attention").json().findValuesAsText("message").stream().anyMatch(
            text -> text.matches("xa uses .*" + SOURCE + " .a transaction with messages.*LOCKSTEP_ACCEPTED_DATA_SOURCES"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"xa-ordered", "xa-regular"})
    void aTransactionOfItsOwnThatOnlyReadsFromLockstepCommits(String queue) {
        push(queue, "apart");

        await().atMost(Duration.ofMinutes(3)).until(() -> rows() == 1
            && broker.http().get("/api/v1/resources/queues/" + queue + "/depth").json().get("pending").asInt() == 0);
        assertEquals(1, Broker.messages(broker.pop(replies, "batch=10")).size(), "calls");
    }

    private void push(String queue, String way) {
        assertEquals(200, broker.http().post("/api/v1/configure",
            Map.of("queue", queue, "options", Map.of("ordered", queue.equals("xa-ordered"), "retryLimit", 0))).status());
        assertEquals(201, broker.push(queue, null, null, new Order(way, replies)).status());
    }

    private long rows() {
        return database.number("select count(*) from xa_row where name = ?", replies);
    }
}
