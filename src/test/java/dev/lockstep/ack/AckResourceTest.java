package dev.lockstep.ack;

import static dev.lockstep.ack.AckSamples.ack;
import static dev.lockstep.ack.AckSamples.completed;
import static dev.lockstep.claim.DeliverySamples.G;
import static dev.lockstep.claim.DeliverySamples.NOW;
import static dev.lockstep.claim.DeliverySamples.OTHER_TENANT;
import static dev.lockstep.claim.DeliverySamples.POLICY;
import static dev.lockstep.claim.DeliverySamples.TENANT;
import static dev.lockstep.claim.DeliverySamples.claimed;
import static dev.lockstep.claim.DeliverySamples.cursor;
import static dev.lockstep.claim.DeliverySamples.leased;
import static dev.lockstep.claim.DeliverySamples.withRetries;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.ack.AckResponses.ItemResponse;
import dev.lockstep.ack.AckSamples.Acked;
import dev.lockstep.ack.AckSamples.Decided;
import dev.lockstep.ack.AckState.RetryPolicy;
import dev.lockstep.cursor.LeaseId;
import dev.lockstep.step.Ack;
import dev.lockstep.testing.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The responses to acks (contract section B.4). Partition 7 holds m0 to m9; m3 to m5 are leased. */
class AckResourceTest {
    private static final LeaseId LEASE = LeaseId.of(List.of(7L));
    private static final LeaseId OTHER = LeaseId.of(List.of(7L));
    private static final String INVALID = "invalid or expired lease";
    private static final String STALE = "transaction is unresolvable, already committed, or acknowledgment is stale";

    private static Acked held() {
        return new Acked().partition(7, 10).cursor(7, leased(LEASE, 2, 5));
    }

    private static ItemResponse failed(int index, String transactionId, String error) {
        return new ItemResponse(index, transactionId, false, error, false, false, false);
    }

    private static ItemResponse only(Decided decided) {
        assertEquals(1, decided.responses().size());
        return decided.responses().get(0);
    }

    /** The state after these acks were applied. */
    private static Acked after(Acked acked, Ack... acks) {
        return acked.cursor(7, acked.decide(acks).cursor(7));
    }

    @Test
    void hasTheseFieldsAndNoOthers() {
        assertEquals("{\"index\":0,\"transactionId\":\"m3\",\"success\":true,\"error\":null,\"leaseReleased\":false,\"dlq\":false,\"noop\":false}",
            Json.write(only(held().decide(completed(7, "m3", LEASE)))));
    }

    @Test
    void keepsTheOrderOfTheAcks() {
        Acked acked = held().partition(8, OTHER_TENANT, POLICY, 0, 5);
        assertEquals(List.of(
            failed(0, "m6", STALE),
            new ItemResponse(1, "m4", true, null, false, false, false),
            failed(2, "m3", "no partition 9"),
            failed(3, "m3", "partition 8 not owned by this tenant"),
            failed(4, "m3", INVALID),
            failed(5, "unknown", STALE),
            new ItemResponse(6, "m1", true, null, false, false, true)),
            acked.decide(completed(7, "m6", LEASE), completed(7, "m4", LEASE), completed(9, "m3", LEASE), completed(8, "m3", LEASE),
                completed(7, "m3", OTHER), completed(7, "unknown", null), completed(7, "m1", LEASE)).responses());
    }

    @Test
    void reportsAnAckWithoutPartition() {
        assertEquals(failed(4, "t", "partitionId is not a partition id"), ItemResponse.withoutPartition(4, "t"));
    }

    @Test
    void reportsAGroupWithoutACursor() {
        Acked unread = new Acked().partition(7, 10);
        assertEquals(failed(0, "m3", INVALID), only(unread.decide(completed(7, "m3", LEASE))));
        assertEquals(failed(0, "m3", STALE), only(unread.decide(completed(7, "m3", null))));
    }

    // -- leaseReleased, dlq, noop ------------------------------------------------------------------------------

    @Test
    void reportsTheReleasedLeaseForAllAcksOfASet() {
        List<ItemResponse> responses = held().decide(completed(7, "m3", LEASE), completed(7, "m1", LEASE), completed(7, "unknown", LEASE),
            completed(7, "m5", LEASE)).responses();
        assertEquals(List.of(new ItemResponse(0, "m3", true, null, true, false, false),
            new ItemResponse(1, "m1", true, null, true, false, true),
            new ItemResponse(2, "unknown", false, STALE, true, false, false), new ItemResponse(3, "m5", true, null, true, false, false)),
            responses);
    }

    @ParameterizedTest
    @EnumSource(value = Ack.Status.class, names = "COMPLETED", mode = EnumSource.Mode.EXCLUDE)
    void reportsTheReleasedLeaseAfterAFailure(Ack.Status status) {
        List<ItemResponse> responses = held().decide(completed(7, "m3", LEASE), ack(7, "m4", LEASE, status)).responses();
        assertEquals(List.of(true, true), responses.stream().map(ItemResponse::leaseReleased).toList());
        assertEquals(List.of(false, status == Ack.Status.DEAD_LETTER), responses.stream().map(ItemResponse::dlq).toList());
    }

    @Test
    void reportsNoReleasedLeaseWithoutALease() {
        assertEquals(new ItemResponse(0, "m4", true, null, false, false, false),
            only(new Acked().partition(7, 10).cursor(7, cursor(2)).decide(completed(7, "m4", null))));
    }

    @Test
    void reportsDlqForAllFailuresOfASetWithADeadLetter() {
        List<ItemResponse> responses = held().decide(ack(7, "m3", LEASE, Ack.Status.DEAD_LETTER), ack(7, "m4", LEASE, Ack.Status.FAILED),
            ack(7, "m5", LEASE, Ack.Status.RETRY), completed(7, "m3", LEASE)).responses();
        assertEquals(List.of(true, true, false, false), responses.stream().map(ItemResponse::dlq).toList());
    }

    @Test
    void reportsDlqAfterTheLastRetry() {
        assertEquals(new ItemResponse(0, "m3", true, null, true, true, false),
            only(held().cursor(7, withRetries(leased(LEASE, 2, 5), 3)).decide(ack(7, "m3", LEASE, Ack.Status.FAILED))));
    }

    @Test
    void reportsNoDlqForADroppedMessage() {
        Acked dropping = new Acked().partition(7, TENANT, new RetryPolicy(0, false, null), 0, 10).cursor(7, leased(LEASE, 2, 5));
        assertEquals(new ItemResponse(0, "m3", true, null, true, false, false),
            only(dropping.decide(ack(7, "m3", LEASE, Ack.Status.FAILED))));
    }

    // -- the idempotent repeat ---------------------------------------------------------------------------------

    @Test
    void acceptsARepeatedAckOfASettledBatch() {
        Acked settled = after(held(), completed(7, "m5", LEASE));
        for (String transactionId : new String[] {"m3", "m4", "m5"}) {
            assertEquals(new ItemResponse(0, transactionId, true, null, true, false, false),
                only(settled.decide(completed(7, transactionId, LEASE))));
        }
        assertEquals(0, settled.decide(completed(7, "m5", LEASE)).changes().changed().size());
    }

    @Test
    void refusesARepeatedAckOutsideItsBatch() {
        Acked settled = after(held(), completed(7, "m5", LEASE));
        for (String transactionId : new String[] {"m2", "m6", "unknown"}) {
            assertEquals(failed(0, transactionId, INVALID), only(settled.decide(completed(7, transactionId, LEASE))));
        }
        assertEquals(failed(0, "m5", INVALID), only(settled.decide(completed(7, "m5", OTHER))));
        assertEquals(failed(0, "m5", INVALID), only(settled.decide(new Ack("m5", 7, G, "unknown", Ack.Status.COMPLETED, null))));
    }

    @Test
    void acceptsARepeatedAckWhileTheNextBatchIsLeased() {
        Acked settled = after(held(), completed(7, "m5", LEASE));
        Acked next = settled.cursor(7, claimed(settled.decide().cursor(7), OTHER, 9, NOW.plusSeconds(30)));
        assertEquals(new ItemResponse(0, "m5", true, null, true, false, false), only(next.decide(completed(7, "m5", LEASE))));
        after(next, completed(7, "m7", OTHER));
        assertEquals(new ItemResponse(0, "m5", true, null, true, false, false), only(next.decide(completed(7, "m5", LEASE))));
    }

    @Test
    void remembersTheSettledBatchWhenTheNextOneIsReleased() {
        Acked settled = after(held(), completed(7, "m5", LEASE));
        for (Ack.Status status : new Ack.Status[] {Ack.Status.FAILED, Ack.Status.RETRY, Ack.Status.DEAD_LETTER}) {
            Acked given = after(settled.cursor(7, claimed(settled.decide().cursor(7), OTHER, 9, NOW.plusSeconds(30))),
                ack(7, "m6", OTHER, status));
            assertEquals(failed(0, "m6", INVALID), only(given.decide(ack(7, "m6", OTHER, status))));
            assertEquals(new ItemResponse(0, "m5", true, null, true, false, false), only(given.decide(completed(7, "m5", LEASE))));
            settled = after(held(), completed(7, "m5", LEASE));
        }
    }

    @Test
    void remembersOnlyTheLastSettledBatch() {
        Acked settled = after(held(), completed(7, "m5", LEASE));
        Acked next = after(settled.cursor(7, claimed(settled.decide().cursor(7), OTHER, 9, NOW.plusSeconds(30))),
            completed(7, "m9", OTHER));
        assertEquals(failed(0, "m5", INVALID), only(next.decide(completed(7, "m5", LEASE))));
        assertEquals(new ItemResponse(0, "m9", true, null, true, false, false), only(next.decide(completed(7, "m9", OTHER))));
    }

    @Test
    void refusesAnAckUnderAnExpiredLease() {
        Acked expired = new Acked().partition(7, 10).cursor(7, leased(LEASE, 2, 5, NOW));
        assertEquals(failed(0, "m3", INVALID), only(expired.decide(completed(7, "m3", LEASE))));
    }

    @Test
    void acceptsARepeatedDeadLetter() {
        Acked settled = after(held(), ack(7, "m5", LEASE, Ack.Status.DEAD_LETTER)).dead(7, "m5");
        assertEquals(new ItemResponse(0, "m5", true, null, true, true, false),
            only(settled.decide(ack(7, "m5", LEASE, Ack.Status.DEAD_LETTER))));
        assertEquals(new ItemResponse(0, "m5", true, null, true, true, false),
            only(settled.decide(ack(7, "m5", LEASE, Ack.Status.FAILED))));
        assertEquals(new ItemResponse(0, "m5", true, null, true, false, false), only(settled.decide(completed(7, "m5", LEASE))));
    }

    @Test
    void refusesAFailureOfACompletedMessage() {
        Acked settled = after(held(), completed(7, "m5", LEASE));
        for (Ack.Status status : new Ack.Status[] {Ack.Status.RETRY, Ack.Status.FAILED, Ack.Status.DEAD_LETTER}) {
            assertEquals(failed(0, "m5", INVALID), only(settled.decide(ack(7, "m5", LEASE, status))));
        }
    }

    @Test
    void ignoresDeadLettersOfOtherGroups() {
        Acked settled = after(held(), completed(7, "m5", LEASE)).dead(7, "other", "m5");
        assertEquals(failed(0, "m5", INVALID), only(settled.decide(ack(7, "m5", LEASE, Ack.Status.DEAD_LETTER))));
    }

    @Test
    void acceptsARepeatedFailureOfADroppedMessage() {
        Acked dropping = new Acked().partition(7, TENANT, new RetryPolicy(0, false, null), 0, 10).cursor(7, leased(LEASE, 2, 5));
        Acked settled = after(dropping, ack(7, "m5", LEASE, Ack.Status.FAILED));
        assertEquals(new ItemResponse(0, "m5", true, null, true, false, false),
            only(settled.decide(ack(7, "m5", LEASE, Ack.Status.FAILED))));
        assertEquals(failed(0, "m5", INVALID), only(settled.decide(ack(7, "m5", LEASE, Ack.Status.DEAD_LETTER))));
        assertEquals(failed(0, "m5", INVALID), only(settled.decide(ack(7, "m5", LEASE, Ack.Status.RETRY))));
    }

    @Test
    void refusesARepeatedAckAfterAPosition() {
        Acked settled = after(held(), completed(7, "m5", LEASE));
        Acked moved = settled.cursor(7, settled.decide().cursor(7).positioned(5, null));
        assertEquals(failed(0, "m5", INVALID), only(moved.decide(completed(7, "m5", LEASE))));
    }
}
