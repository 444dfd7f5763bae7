package dev.lockstep.pop;

import static dev.lockstep.pop.RelayedQueue.assertOutcomeUnknown;
import static dev.lockstep.pop.RelayedQueue.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.testing.relay.AimedCommit;
import dev.lockstep.testing.relay.Fate;
import dev.lockstep.testing.relay.RelayedServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The commit of a long poll's claim gets no answer. */
class ParkedClaimsIT {
    @ParameterizedTest
    @CsvSource({"true, ANSWER_LOST, 1", "false, ANSWER_LOST, 1", "true, LANDS_AFTER_BREAK, 1000", "true, LOST, 1"})
    void aPopWithAutoAckIsToldThatItMayHaveLostMessages(boolean isOrdered, Fate fate, int batch) {
        RelayedQueue queue = new RelayedQueue(isOrdered);
        CompletableFuture<Response> pop = queue.park("autoAck=true&timeout=10000&batch=" + batch);
        try (AimedCommit commit = queue.aimAtClaim(fate)) {
            queue.push();
            assertOutcomeUnknown(await(pop));
            commit.awaitCaught();
        }
        queue.push("next");
        assertEquals(fate.commits() ? List.of("next") : List.of(queue.payload, "next"),
            TestQueue.payloads(Broker.messages(queue.broker.pop(queue.name, "wait=true&autoAck=true"))));
    }

    @Test
    @Tag("release")
    void itIsToldAlsoIfTheAnswerTakesLongerThanItsTimeoutAndTheDrivers() {
        RelayedQueue queue = new RelayedQueue(true);
        CompletableFuture<Response> pop = queue.park("autoAck=true&timeout=10000");
        try (AimedCommit commit = queue.aimAtClaim(Fate.ANSWERED_LATE)) {
            queue.push();
            commit.awaitCaught();
            assertOutcomeUnknown(await(pop));
        }
    }

    @Test
    void aPopWithAutoAckGoesOnWaitingIfItsClaimHeldNothing() {
        RelayedQueue queue = new RelayedQueue(true).withCursor();
        CompletableFuture<Response> pop = queue.park("autoAck=true");
        try (SqlSession holder = SqlSession.open(RelayedServer.server().database());
             AimedCommit commit = RelayedServer.relay().aim(Fate.ANSWER_LOST, "for no key update of c skip locked", queue.name)) {
            holder.run("""
                select from lockstep.cursor where partition_id in (
                    select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?)
                for no key update""", queue.name);
            queue.push();
            commit.awaitCaught();
        }
        queue.assertIsFirstDelivery(await(pop));
    }

    @ParameterizedTest
    @EnumSource(names = {"LOST", "ANSWER_LOST", "LANDS_AFTER_BREAK"})
    void aPopWithALeaseGoesOnWaitingAndGetsTheMessage(Fate fate) {
        RelayedQueue queue = new RelayedQueue(true).withCursor();
        CompletableFuture<Response> pop = queue.park("timeout=15000");
        try (AimedCommit commit = queue.aimAtClaim(fate).releaseAfter(Duration.ofMillis(700))) {
            queue.push();
            commit.awaitCaught().awaitEnd();
        }
        queue.assertIsFirstDelivery(await(pop));
    }
}
