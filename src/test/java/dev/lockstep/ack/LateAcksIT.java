package dev.lockstep.ack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Acks with {@code late}, after the end of their lease. */
@ArquillianTest
@RunAsClient
class LateAcksIT {
    private TestQueue queue;

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private JsonNode expired(boolean ordered) {
        queue = new TestQueue("ordered", ordered, "retryLimit", 0);
        queue.push(1);
        JsonNode message = queue.one("leaseSeconds", 1);
        queue.age(Duration.ofSeconds(2));
        return message;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAFailureThatSaysSoCounts(boolean ordered) {
        JsonNode message = expired(ordered);

        assertFalse(queue.ack(message, "failed"));
        assertFalse(queue.ack(message, "completed", "late", true));
        assertTrue(queue.ack(message, "failed", "late", true));

        assertEquals(1, queue.deadLetters().size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itEndsNoOtherLease(boolean ordered) {
        JsonNode first = expired(ordered);
        JsonNode second = Awaitility.await().until(() -> queue.pop(), popped -> !popped.isEmpty()).get(0);

        assertFalse(queue.ack(first, "failed", "late", true));

        assertTrue(queue.ack(second, "completed"));
        assertEquals(List.of(), queue.deadLetters());
    }
}
