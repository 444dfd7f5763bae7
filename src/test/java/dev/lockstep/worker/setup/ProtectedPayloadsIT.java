package dev.lockstep.worker.setup;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.worker.BesideArchive;
import dev.lockstep.worker.beside.BesideHandlers;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An application neither ends the encryption of its queue nor brings payloads into the log. */
@ArquillianTest
class ProtectedPayloadsIT extends SetupCase {
    private static final String QUEUE = "declared-plain";
    private static final String SEALED = "declared-sealed";

    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "plain", managed = false, testable = false)
    static WebArchive plain() {
        return BesideArchive.named("plain.war").addClasses(BesideHandlers.class, PlainHandler.class);
    }

    @Deployment(name = "refused", managed = false, testable = false)
    static WebArchive refused() {
        return BesideArchive.named("refused-plain.war").addClasses(BesideHandlers.class, PlainHandler.class);
    }

    @Deployment(name = "sealed", managed = false, testable = false)
    static WebArchive sealed() {
        return BesideArchive.named("sealed.war").addClasses(BesideHandlers.class, SealedReports.class);
    }

    @Deployment(name = "refused-sealed", managed = false, testable = false)
    static WebArchive refusedSealed() {
        return BesideArchive.named("refused-sealed.war").addClasses(BesideHandlers.class, SealedReports.class);
    }

    @AfterEach
    void deleteQueue() {
        undeploy();
        List.of("sealed-report", "sealed-former", "sealed-foreign").forEach(name -> broker.http().delete("/api/v1/schedules/" + name));
        List.of(QUEUE, SEALED).forEach(queue -> broker.http().delete("/api/v1/resources/queues/" + queue + "?decrypt=true"));
    }

    private void scheduleWithPayload(String name) {
        assertEquals(200,
            broker.http().put("/api/v1/schedules/" + name, Map.of("cron", "0 0 29 2 *", "queue", SEALED, "payload", 1)).status());
    }

    private String optionsOfSealed() {
        JsonNode options = broker.http().get("/api/v1/resources/queues/" + SEALED).json().path("options");
        return options.path("encryptionEnabled") + " " + options.path("ordered") + " " + options.path("retryLimit");
    }

    @Test
    void encryptionBeginsIfTheDeploymentEmptiesOrDropsItsSchedules() {
        List.of("sealed-report", "sealed-former", "sealed-foreign").forEach(this::scheduleWithPayload);
        assertThrows(Exception.class, () -> deploy("refused-sealed"));
        awaitLogged("the @QueueDefinition of " + SEALED + " is refused", "plain text: sealed-foreign, sealed-former.");

        broker.http().delete("/api/v1/schedules/sealed-foreign");
        TestDatabase database = TestDatabase.ofTestServer();
        database.execute("update lockstep.schedule set declared_by = ? where name = 'sealed-former'", BesideHandlers.class.getName());
        deploy("sealed");

        assertEquals("true false 7", optionsOfSealed());
        await().until(() -> database.texts("select payload from lockstep.schedule where queue_name = ?", SEALED), List.of("{}")::equals);
    }

    @Test
    void aHandlerDeclaresItsDeletedQueueAgainWhateverItsSchedulesHold() {
        deploy("sealed");
        scheduleAsBefore();

        for (String query : List.of("", "?decrypt=true")) {
            assertTrue(broker.http().delete("/api/v1/resources/queues/" + SEALED + query).json().get("deleted").asBoolean());
            await().until(this::optionsOfSealed, "true false 7"::equals);
            assertEquals(300, broker.http().get("/api/v1/resources/queues/" + SEALED).json().at("/options/leaseTime").asInt());
        }

        undeploy();
        broker.http().delete("/api/v1/resources/queues/" + SEALED);
        broker.pop(SEALED, "");
        assertEquals("true true 3", optionsOfSealed());
    }

    /** 2.0.0 has let encryption begin beside a schedule with a payload. */
    private void scheduleAsBefore() {
        broker.http().put("/api/v1/schedules/sealed-foreign", Map.of("cron", "0 0 29 2 *", "queue", SEALED, "payload", Map.of()));
        TestDatabase.ofTestServer().execute("update lockstep.schedule set payload = '1' where name = 'sealed-foreign'");
    }

    @Test
    void refusesADefinitionThatWouldEndEncryption() {
        broker.http().post("/api/v1/configure", Map.of("queue", QUEUE, "encryptionEnabled", true));

        assertThrows(Exception.class, () -> deploy("refused"));

        awaitLogged("the @QueueDefinition of " + QUEUE + " is refused", "decrypt=true");
        JsonNode options = broker.http().get("/api/v1/resources/queues/" + QUEUE).json().get("options");
        assertEquals("true 3", options.get("encryptionEnabled") + " " + options.get("retryLimit"));
    }

    @Test
    void logsTheFieldOfAnUnreadablePayloadButNotItsValue() throws IOException {
        String secret = Broker.unique("diagnosis");
        deploy("plain");

        broker.push(QUEUE, "p", null, Map.of("age", secret));

        awaitLogged("PlainHandler", "cannot be read", "at age");
        awaitLogged("InvalidFormatException");
        assertFalse(isLogged(secret));
    }
}
