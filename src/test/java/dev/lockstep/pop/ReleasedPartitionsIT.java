package dev.lockstep.pop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.claim.PopTarget;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.ready.ReadinessIndexes;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.StepRequest;
import jakarta.inject.Inject;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/**
 * When a group releases messages, only its own pops are notified. Pops of other groups would find nothing, and would keep looking while
 * this group releases messages faster than they can look.
 */
@ArquillianTest
class ReleasedPartitionsIT {
    private static final String GROUP = "releases";
    private static final String OTHER = "other";

    @Inject
    private ReadinessIndexes indexes;
    private final Broker broker = Broker.ofTestServer();
    private final String queue = Broker.unique("release");

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with(ReleasedPartitionsIT.class, Broker.class, Http.class, Json.class, StepRequest.class);
    }

    @Test
    void byAnAck() {
        broker.ack(bothTake(), "completed");
        assertReady(1, 0);
    }

    @Test
    void byAnAckWithStatusRetry() {
        broker.ack(bothTake(), "retry");
        assertReady(1, 0);
    }

    @Test
    void byTheAckOfAStep() {
        broker.commit(new StepRequest().ack(bothTake()));
        assertReady(1, 0);
    }

    @Test
    void byAPosition() {
        bothTake();
        broker.commit(new StepRequest().position(queue, GROUP, "p", 0));
        assertReady(1, 0);
    }

    @Test
    void byASeek() {
        bothTake();
        broker.http().post("/api/v1/consumer-groups/" + GROUP + "/queues/" + queue + "/seek", Map.of("timestamp", "2020-01-01T00:00:00Z"));
        assertReady(1, 0);
    }

    @Test
    void aPushNotifiesAllGroups() {
        bothTake();
        broker.push(queue, "p", "m2", "pushed");
        assertReady(1, 1);
    }

    /**
     * Both groups lease the partition's message.
     *
     * @return the message as the first group got it
     */
    private JsonNode bothTake() {
        broker.push(queue, "p", "m0", "first");
        broker.push(queue, "p", "m1", "second");
        JsonNode taken = take(GROUP);
        take(OTHER);
        assertReady(0, 0);
        return taken;
    }

    private JsonNode take(String group) {
        return Broker.messages(broker.pop(queue, "subscriptionMode=all&batch=1&consumerGroup=" + group)).get(0);
    }

    private void assertReady(int own, int others) {
        assertEquals(own + " and " + others, ready(GROUP) + " and " + ready(OTHER));
    }

    private int ready(String group) {
        return indexes.of(Caller.DEFAULT_TENANT, PopTarget.queue(queue), group).ready();
    }
}
