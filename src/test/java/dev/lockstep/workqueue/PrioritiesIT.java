package dev.lockstep.workqueue;

import static dev.lockstep.testing.TestQueue.payloads;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A higher priority comes first, whatever else has happened to the queue. */
@ArquillianTest
@RunAsClient
class PrioritiesIT {
    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void expiredLeasesComeBackByTheirPriority() {
        TestQueue queue = new TestQueue("ordered", false);
        for (int priority : List.of(0, 3, 4, 9)) {
            queue.push("crashed " + priority, "priority", priority);
            queue.one();
        }
        queue.pushAll(List.of("new", "new"));
        queue.age(Duration.ofHours(1));
        List<JsonNode> again = List.of(queue.one(), queue.one(), queue.one(), queue.one(), queue.one(), queue.one());
        assertEquals(List.of("crashed 9", "crashed 4", "new", "new", "crashed 3", "crashed 0"), payloads(again));
        assertEquals(2, again.get(0).get("deliveryAttempt").asInt());
    }

    @ParameterizedTest
    @CsvSource({"'', 1", "data exists, 1", "'', 1100"})
    void jobsThatAreGivenUpLetNoLowerPriorityOvertake(String filter, int expired) {
        TestQueue queue = new TestQueue("ordered", false);
        queue.push("low", "priority", 3);
        queue.pushAll(Collections.nCopies(expired, "expires"), "ttlMs", 600_000);
        queue.push("crashed");
        assertEquals(expired + 2, queue.pop("batch", 2000, "where", filter).size());
        queue.push("new");
        queue.age(Duration.ofHours(1));
        assertEquals(List.of("crashed", "new", "low"), payloads(List.of(queue.one(), queue.one(), queue.one())));
    }

    @ParameterizedTest
    @CsvSource({"completed", "dlq"})
    void anAckWithoutALeaseSettlesNoJobThatWasPassedOver(String status) {
        TestQueue queue = new TestQueue("ordered", false);
        queue.push("low", "priority", 0, "transactionId", "low");
        queue.push("usual");
        assertFalse(queue.ack(queue.one(), status, "transactionId", "low", "leaseId", null));
        assertEquals(List.of("low"), payloads(queue.pop()));
    }

    @Test
    void aTakeSetsNothingAsideBehindTheChosenMessage() {
        TestQueue queue = new TestQueue("ordered", false);
        queue.push("low", "priority", 0);
        queue.pushAll(List.of("crashed", "new"));
        assertEquals(1, Broker.messages(Broker.ofTestServer().http().post("/api/v1/pull/take",
            Map.of("queue", queue.name(), "offsets", List.of(1), "leaseSeconds", 60))).size());
        queue.age(Duration.ofHours(1));
        assertEquals(List.of("crashed"), payloads(queue.pop("consumerGroup", "__QUEUE_MODE__", "batch", 1)));
        assertEquals(List.of("new", "low"), payloads(queue.pop("consumerGroup", "__QUEUE_MODE__", "batch", 2)));
    }

    @Test
    void anUrgentJobComesFirstBehindMoreThanOneClaimLooksAt() {
        TestQueue queue = new TestQueue("ordered", false);
        queue.pushAll(Collections.nCopies(5001, "low"), "priority", 1);
        queue.push("usual");
        queue.push("urgent", "priority", 8);
        assertEquals(List.of("urgent", "usual", "low"), payloads(queue.pop("batch", 3)));
    }

    @Test
    void aShorterDelayedProcessingAppliesToAllPriorities() {
        TestQueue queue = new TestQueue("ordered", false, "delayedProcessing", 3600);
        queue.push("usual");
        queue.push("urgent", "priority", 9);
        assertEquals(List.of(), queue.pop());
        queue.configure("delayedProcessing", 0);
        assertEquals(List.of("urgent", "usual"), queue.drain("g"));
    }

    @Test
    void aLongerDelayedProcessingAppliesToAllPriorities() {
        TestQueue queue = new TestQueue("ordered", false, "delayedProcessing", 60);
        queue.push("urgent", "priority", 9);
        assertEquals(List.of(), queue.pop());
        queue.configure("delayedProcessing", 3600);
        queue.age(Duration.ofMinutes(2));
        assertEquals(List.of(), queue.pop());
        queue.age(Duration.ofHours(1));
        assertEquals(List.of("urgent"), queue.drain("g"));
    }

    @Test
    void delayedProcessingAppliesToJobsThatAPopHasSeen() {
        TestQueue queue = new TestQueue("ordered", false);
        queue.pushAll(List.of("first", "second"), "priority", 9);
        queue.ack(queue.one(), "completed");
        queue.configure("delayedProcessing", 3600);
        queue.control("retry");
        assertEquals(List.of(), queue.pop());
        queue.configure("delayedProcessing", 0);
        assertEquals(List.of("second"), queue.drain("g"));
    }

    @Test
    void anOperatorsRetryDoesNotEndDelayedProcessing() {
        TestQueue queue = new TestQueue("ordered", false, "delayedProcessing", 3600);
        queue.push("in an hour", "priority", 5);
        assertEquals(List.of(), queue.pop());
        queue.control("retry");
        assertEquals(List.of(), queue.pop());
    }
}
