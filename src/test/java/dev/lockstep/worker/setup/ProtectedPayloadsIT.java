package dev.lockstep.worker.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.worker.BesideArchive;
import dev.lockstep.worker.beside.BesideHandlers;
import java.io.IOException;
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

    @AfterEach
    void deleteQueue() {
        undeploy();
        broker.http().delete("/api/v1/resources/queues/" + QUEUE);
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
