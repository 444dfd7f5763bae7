package dev.lockstep.claim;

import static dev.lockstep.testing.TestQueue.payloads;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A message that is gone takes its failures and its back-off along, and its dead letter tells what happened. */
@ArquillianTest
@RunAsClient
class GoneMessagesIT {
    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theNextMessageDoesNotInheritFromOneThatRetentionRemoved(boolean isLast) {
        TestQueue queue = new TestQueue("retryLimit", 1, "maxWaitTimeSeconds", 600);
        queue.push("old");
        queue.ack(queue.one(), "failed", "delayMs", 86_400_000);
        if (isLast) {
            queue.age(Duration.ofHours(1));
            queue.awaitStored();
            queue.push("new");
        } else {
            queue.age(Duration.ofMinutes(9));
            queue.push("new");
            queue.age(Duration.ofMinutes(2));
            queue.awaitStored(1);
        }
        JsonNode next = Awaitility.await().until(() -> Broker.messages(Broker.ofTestServer().pop(queue.name(), "consumerGroup=g")),
            messages -> !messages.isEmpty()).get(0);
        queue.ack(next, "failed");
        assertEquals(List.of(), queue.deadLetters());
        queue.ack(queue.one(), "failed");
        assertEquals(List.of("new"), payloads(queue.deadLetters()));
    }

    @Test
    void theNextMessageDoesNotInheritFromOneThatWasAckedWithoutALease() {
        TestQueue queue = new TestQueue("retryLimit", 1);
        queue.pushAll(List.of("old", "new"));
        JsonNode old = queue.one();
        queue.ack(old, "failed");
        queue.ack(old, "completed", "leaseId", "");
        queue.ack(queue.one(), "failed");
        assertEquals(List.of(), queue.deadLetters());
    }

    @Test
    void anExpiredMessageKeepsItsErrorWhenThoseBeforeItFailToo() {
        TestQueue queue = new TestQueue("retryLimit", 9);
        queue.push("first");
        queue.pushAll(List.of("second", "third"), "ttlMs", 600_000);
        for (int batch : List.of(3, 2, 1, 1)) {
            queue.ack(queue.pop("batch", batch).get(batch - 1), "failed", "error", "error " + batch);
        }
        queue.age(Duration.ofMinutes(11));
        assertEquals(List.of("first"), queue.drain("g"));
        String expired = "The message expired before it was completed. Last error: ";
        assertEquals(List.of(expired + "error 2", expired + "error 3"), errors(queue).stream().sorted().toList());
    }

    @Test
    void aPartitionRemembersTheErrorsOfAHundredLaterMessages() {
        TestQueue queue = new TestQueue("retryLimit", 200);
        queue.push("first");
        queue.pushAll(Collections.nCopies(101, "later"), "ttlMs", 600_000);
        for (int batch = 102; batch > 0; batch--) {
            queue.ack(queue.pop("batch", batch).get(batch - 1), "failed", "error", "declined");
        }
        queue.age(Duration.ofMinutes(11));
        assertEquals(List.of("first"), queue.drain("g"));
        assertEquals("100 of 101", TestDatabase.ofTestServer().text("""
            select count(*) filter (where error like '%declined') || ' of ' || count(*) from lockstep.dead_letter
            where queue_id = (select id from lockstep.queue where name = ?)""", queue.name()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBackOffEndsWhenItsMessageExpiresAndTheDeadLetterHasTheError(boolean ordered) {
        TestQueue queue = new TestQueue("ordered", ordered, "retryBackoff", Map.of("initialMs", 3_600_000));
        queue.push("old", "ttlMs", 600_000);
        queue.ack(queue.one(), "failed", "error", "card declined");
        queue.age(Duration.ofMinutes(9));
        assertEquals(List.of(), queue.pop());
        queue.age(Duration.ofMinutes(2));
        queue.push("new");
        assertEquals(List.of("new"), queue.drain("g"));
        assertEquals(List.of("The message expired before it was completed. Last error: card declined"), errors(queue));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAMessageThatNobodyGotExpiredBeforeItWasDelivered(boolean ordered) {
        TestQueue queue = new TestQueue("ordered", ordered);
        queue.pushAll(List.of("crashed", "unseen"), "ttlMs", 600_000);
        queue.one();
        queue.age(Duration.ofHours(1));
        assertEquals(List.of(), queue.pop());
        assertEquals(List.of("The message expired before it was completed", "The message expired before it was delivered"), errors(queue));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMessageThatUsedUpItsDeliveriesKeepsItsLastError(boolean ordered) {
        TestQueue queue = new TestQueue("ordered", ordered, "maxDeliveries", 1);
        queue.push("job");
        queue.ack(queue.one(), "failed", "error", "card declined");
        queue.one();
        queue.age(Duration.ofHours(1));
        assertEquals(List.of(), queue.pop());
        assertEquals(List.of("Deliveries without an ack: 1. The consumer crashed, or its lease expired. Last error: card declined"),
            errors(queue));
    }

    @Test
    void expiryAfterASeekDoesNotReplaceTheErrorOfADeadLetter() {
        TestQueue queue = new TestQueue();
        queue.push("job", "ttlMs", 600_000);
        queue.ack(queue.one(), "dlq", "error", "card declined");
        queue.age(Duration.ofHours(1));
        queue.seekToStart("g");
        assertEquals(List.of(), queue.pop());
        assertEquals(List.of("card declined"), errors(queue));
    }

    @ParameterizedTest
    @ValueSource(strings = {"work", "ordered", "unread"})
    void expiredMessagesDoNotKeepAQueueFull(String kind) {
        TestQueue queue = new TestQueue("ordered", kind.equals("ordered"), "maxBacklog", 3);
        queue.push("stays");
        if (!kind.equals("unread")) {
            queue.one();
        }
        queue.pushAll(List.of("a", "b", "c"), "ttlMs", 600_000);
        Awaitility.await().until(() -> queue.tryPush("d", "ttlMs", 600_000) == 429);
        queue.age(Duration.ofHours(1));
        Awaitility.await().until(() -> queue.tryPush("live") == 201);
        Awaitility.await().until(() -> queue.tryPush("live") == 429);
    }

    private static List<String> errors(TestQueue queue) {
        return queue.deadLetters().stream().map(letter -> letter.get("errorMessage").asText()).sorted().toList();
    }
}
