package dev.lockstep.workqueue;

import static dev.lockstep.testing.TestQueue.payloads;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** A queue that loses its order or gets it back, and what needs order on a work queue. */
@ArquillianTest
@RunAsClient
class ChangesOfOrderIT {
    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void aQueueThatIsOrderedAgainDeliversInOrderToOneConsumer() {
        TestQueue queue = new TestQueue("ordered", false);
        queue.push("low", "priority", 1);
        queue.push("usual");
        queue.push("high", "priority", 6);
        queue.push("done", "priority", 9);
        assertTrue(queue.ack(queue.one(), "completed"));
        assertEquals(200, queue.configure("ordered", true));
        queue.pushAll(List.of("new", "newer"));

        JsonNode first = queue.one();
        assertEquals("low", first.get("data").asText());
        assertEquals(List.of(), queue.pop());
        queue.ack(first, "failed", "delayMs", 60_000);
        assertEquals(List.of(), queue.pop());
        queue.age(Duration.ofMinutes(2));
        assertEquals(List.of("low", "usual", "high", "new", "newer"), queue.drain("g"));
    }

    @Test
    void aRetryThatWasRemovedDoesNotBlockAQueueThatIsOrderedAgain() {
        TestQueue queue = new TestQueue("ordered", false, "maxWaitTimeSeconds", 600);
        queue.push("old");
        queue.ack(queue.one(), "failed", "delayMs", 86_400_000);
        queue.age(Duration.ofHours(1));
        queue.awaitStored();
        assertEquals(200, queue.configure("ordered", true));
        queue.push("new");
        assertEquals(List.of("new"), queue.drain("g"));
    }

    @Test
    void theNextMessageCanBeSkippedAsSoonAsTheQueueIsOrderedAgain() {
        TestQueue queue = new TestQueue("ordered", false);
        queue.push("done");
        queue.ack(queue.one(), "completed");
        queue.push("poison", "transactionId", "poison");
        assertEquals(200, queue.configure("ordered", true));
        assertEquals(200, queue.control("skip", "transactionId", "poison").status());
        assertEquals(List.of(), queue.pop());
    }

    @Test
    void aLeaseOfTheOrderedQueueKeepsAWorkQueueFromGoingBack() {
        TestQueue queue = new TestQueue();
        queue.push("job");
        JsonNode job = queue.one();
        queue.configure("ordered", false);
        assertEquals(409, queue.configure("ordered", true));
        queue.ack(job, "completed");
        assertEquals(200, queue.configure("ordered", true));
    }

    @Test
    void anAckWithoutItsLeaseSettlesNoOtherJobAfterASeek() {
        TestQueue queue = new TestQueue("ordered", false);
        queue.pushAll(List.of("a", "b", "c"));
        JsonNode last = queue.pop("batch", 3).get(2);
        queue.seekToStart("g");
        assertFalse(queue.ack(last, "completed", "leaseId", ""));
        assertEquals(List.of("a", "b", "c"), queue.drain("g"));
    }

    @Test
    void aFilterHoldsWhenTheQueueLosesItsOrder() {
        TestQueue queue = new TestQueue();
        queue.pushAll(List.of("mine", "other"));
        JsonNode mine = queue.one("where", "data = 'mine'");
        queue.ack(mine, "failed");
        assertTrue(queue.ack(mine, "completed", "leaseId", ""));
        queue.configure("ordered", false);
        assertEquals(List.of(), queue.drain("g"));
    }

    @Test
    void aRetryKeepsItsErrorAndItsPriorityWhenTheQueueLosesItsOrder() {
        TestQueue queue = new TestQueue();
        queue.push("low", "priority", 0);
        queue.push("usual");
        queue.ack(queue.one(), "failed", "error", "card declined");
        queue.configure("ordered", false);
        assertEquals("usual", queue.one().get("data").asText());
        TestDatabase.ofTestServer().execute("delete from lockstep.failed_attempt where error = 'card declined'");
        queue.ack(queue.one(), "dlq");
        assertEquals("card declined", queue.deadLetters().get(0).get("errorMessage").asText());
    }

    @Test
    void theRestOfAFailedBatchWaitsWhenTheQueueLosesItsOrder() {
        TestQueue queue = new TestQueue();
        List.of("failing", "behind").forEach(name -> queue.push(name, "transactionId", name));
        queue.ack(queue.pop("batch", 2).get(0), "failed");
        queue.configure("ordered", false);
        queue.push("urgent", "priority", 9);
        assertEquals("urgent", queue.one().get("data").asText());

        assertEquals(200, queue.control("skip", "transactionId", "failing").status());
        assertEquals(409, queue.control("skip", "transactionId", "behind").status());
        assertEquals("behind", queue.one().get("data").asText());
        assertEquals(200, queue.control("skip", "transactionId", "behind").status());
    }

    @Test
    void discoveryDoesNotConflateAWorkQueue() {
        TestQueue queue = new TestQueue("ordered", false);
        Http http = Http.ofTestServer();
        http.post("/api/v1/configure", Map.of("queue", queue.name(), "namespace", queue.name()));
        queue.pushAll(List.of("a", "b", "c"));
        assertEquals(List.of("a", "b", "c"), payloads(Broker.messages(
            http.get("/api/v1/pop?consumerGroup=g&subscriptionMode=all&conflation=true&batch=9&namespace=" + queue.name()))));
    }
}
