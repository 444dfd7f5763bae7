package dev.lockstep.pop;

import static dev.lockstep.pop.RelayedQueue.assertALaterLeaseIsReleased;
import static dev.lockstep.pop.RelayedQueue.assertOutcomeUnknown;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.relay.AimedCommit;
import dev.lockstep.testing.relay.Fate;
import dev.lockstep.testing.relay.RelayedServer;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A lease whose commit was not answered is released, however late that commit reaches the database. */
class LostLeasesIT {
    enum Call {
        POP(queue -> queue.broker.pop(queue.name, "")),
        PINNED_POP(queue -> queue.broker.http().get("/api/v1/pop/queue/" + queue.name + "/partition/Default")),
        TAKE(queue -> queue.broker.http().post("/api/v1/pull/take", Map.of("queue", queue.name, "offsets", List.of(0, 1)))),
        STEP(queue -> queue.broker.http().post("/api/v1/transaction", queue.stepWithPop())),
        KEYED_STEP(queue -> queue.broker.http().send("POST", "/api/v1/transaction", queue.stepWithPop(),
            Map.of("Idempotency-Key", queue.name)));

        private final Function<RelayedQueue, Response> send;

        Call(Function<RelayedQueue, Response> send) {
            this.send = send;
        }
    }

    @ParameterizedTest
    @CsvSource({"POP, true, true", "POP, true, false", "POP, false, true", "POP, false, false", "PINNED_POP, true, true",
        "TAKE, false, true", "STEP, true, true", "STEP, false, false", "KEYED_STEP, true, false"})
    void aLeaseThatLandsLateIsReleased(Call call, boolean isOrdered, boolean hasCursor) {
        RelayedQueue queue = hasCursor ? new RelayedQueue(isOrdered).withCursor().push() : new RelayedQueue(isOrdered).push();
        try (AimedCommit commit = queue.aimAtClaim(Fate.LANDS_AFTER_BREAK)) {
            assertOutcomeUnknown(call.send.apply(queue));
            commit.awaitCaught();
            assertALaterLeaseIsReleased();
        }
        queue.assertComesAsNew();
    }

    @Test
    void aRepeatedStepGetsWhatItsFirstCallHasLeased() {
        RelayedQueue queue = new RelayedQueue(true).push();
        try (AimedCommit commit = queue.aimAtClaim(Fate.ANSWER_LOST)) {
            assertOutcomeUnknown(Call.KEYED_STEP.send.apply(queue));
            commit.awaitCaught();
        }
        Response repeated = Awaitility.await().until(() -> Call.KEYED_STEP.send.apply(queue),
            response -> !response.json().at("/pop/messages").isEmpty());
        assertEquals(1, repeated.json().at("/pop/messages/0/deliveryAttempt").asInt());
        assertEquals(1, queue.broker.key("steps", queue.name).get("value").asInt());
    }

    @Test
    void aLeaseThatHasExpiredBeforeItLandsDoesNotCount() {
        RelayedQueue queue = new RelayedQueue(true).withCursor().push();
        try (AimedCommit commit = queue.aimAtClaim(Fate.LANDS_AFTER_BREAK)) {
            assertOutcomeUnknown(queue.broker.pop(queue.name, "leaseSeconds=1"));
            commit.awaitCaught();
            assertEquals(204, queue.broker.pop(Broker.unique("clock"), "wait=true&timeout=1500").status());
        }
        Awaitility.await("the release").until(() -> RelayedServer.server().database().number("""
            select count(c.lease_id) from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id
            join lockstep.queue q on q.id = p.queue_id where q.name = ?""", queue.name) == 0);
        queue.assertComesAsNew();
    }

    @Test
    void aClaimThatRolledBackTakesNothingFromTheNextConsumer() {
        RelayedQueue queue = new RelayedQueue(Map.of("rateLimit", 1, "rateInterval", 3600)).push();
        try (AimedCommit commit = queue.aimAtClaim(Fate.LOST)) {
            assertOutcomeUnknown(Call.POP.send.apply(queue));
            commit.awaitCaught();
        }
        queue.assertComesAsNew();
        assertALaterLeaseIsReleased();
        assertEquals(201, queue.broker.push(queue.name, "other", "over the rate", 1).status());
        assertEquals(204, Call.POP.send.apply(queue).status());
    }
}
