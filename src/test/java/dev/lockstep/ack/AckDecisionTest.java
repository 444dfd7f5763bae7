package dev.lockstep.ack;

import static dev.lockstep.ack.AckSamples.ack;
import static dev.lockstep.ack.AckSamples.completed;
import static dev.lockstep.claim.DeliverySamples.G;
import static dev.lockstep.claim.DeliverySamples.NOW;
import static dev.lockstep.claim.DeliverySamples.OTHER_TENANT;
import static dev.lockstep.claim.DeliverySamples.POLICY;
import static dev.lockstep.claim.DeliverySamples.TENANT;
import static dev.lockstep.claim.DeliverySamples.cursor;
import static dev.lockstep.claim.DeliverySamples.leased;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.ack.AckOutcomes.Outcome;
import dev.lockstep.ack.AckResponses.ItemResponse;
import dev.lockstep.ack.AckSamples.Acked;
import dev.lockstep.ack.AckSamples.Decided;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.CursorState;
import dev.lockstep.cursor.LeaseId;
import dev.lockstep.step.Ack;
import java.time.Instant;
import java.util.AbstractList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which acks are accepted: contract section A.4, steps 1 to 6. Partition 7 holds m0 to m9. */
class AckDecisionTest {
    private static final LeaseId LEASE = new LeaseId(UUID.fromString("0199a7c2-5e1b-8f3a-8000-000000000007"), List.of(7L));
    private static final LeaseId OTHER = LeaseId.of(List.of(7L));
    private static final Instant PAST = NOW.minusMillis(1);

    /** Partition 7 with m0 to m9; m0 to m2 are settled, m3 to m5 leased. */
    private static Acked held() {
        return new Acked().partition(7, 10).cursor(7, leased(LEASE, 2, 5));
    }

    private static void outcome(Outcome expected, Decided decided) {
        assertEquals(List.of(expected), decided.outcomes());
    }

    private static void unchanged(Outcome expected, Acked acked, Ack ack) {
        Decided decided = acked.decide(ack);
        outcome(expected, decided);
        assertEquals(0, decided.changes().changed().size());
        assertEquals(List.of(), decided.decision().deadLetters());
    }

    // -- the partition -------------------------------------------------------------------------------------

    @ParameterizedTest
    @EnumSource(Ack.Status.class)
    void refusesAnUnknownOrForeignPartition(Ack.Status status) {
        Acked foreign = new Acked().partition(7, OTHER_TENANT, POLICY, 0, 10).cursor(7, leased(LEASE, 2, 5));
        for (LeaseId lease : new LeaseId[] {null, LEASE}) {
            unchanged(Outcome.UNKNOWN_PARTITION, held(), ack(8, "m3", lease, status));
            unchanged(Outcome.FOREIGN_PARTITION, foreign, ack(7, "m3", lease, status));
        }
    }

    // -- step 1: the cursor ----------------------------------------------------------------------------------

    @ParameterizedTest
    @EnumSource(Ack.Status.class)
    void refusesAGroupWithoutACursor(Ack.Status status) {
        Acked unread = new Acked().partition(7, 10).cursor(7, "other", leased(LEASE, 2, 5));
        unchanged(Outcome.INVALID_LEASE, unread, ack(7, "m3", LEASE, status));
        unchanged(Outcome.STALE, unread, ack(7, "m3", null, status));
    }

    // -- step 2: the lease -----------------------------------------------------------------------------------

    @ParameterizedTest
    @EnumSource(Ack.Status.class)
    void refusesALeaseThatIsNotLive(Ack.Status status) {
        unchanged(Outcome.INVALID_LEASE, held(), ack(7, "m3", OTHER, status));
        unchanged(Outcome.INVALID_LEASE, new Acked().partition(7, 10).cursor(7, cursor(2)), ack(7, "m3", LEASE, status));
        unchanged(Outcome.INVALID_LEASE, new Acked().partition(7, 10).cursor(7, leased(LEASE, 2, 5, PAST)), ack(7, "m3", LEASE, status));
    }

    @Test
    void acceptsALeaseUntilItExpires() {
        outcome(Outcome.SETTLED, new Acked().partition(7, 10).cursor(7, leased(LEASE, 2, 5, NOW.plusNanos(1000)))
            .decide(completed(7, "m3", LEASE)));
    }

    @Test
    void onAWorkQueueAnExpiredLeaseOfTheOrderedQueueSettlesNoJobsBeforeTheAckedOne() {
        Acked expired = new Acked().partition(7, 10).unordered(7).cursor(7, leased(LEASE, 2, 5, PAST));

        outcome(Outcome.STALE, expired.decide(completed(7, "m4", null)));
        outcome(Outcome.SETTLED, expired.decide(completed(7, "m3", null)));
        outcome(Outcome.SETTLED, held().unordered(7).decide(completed(7, "m4", null)));
    }

    @Test
    void refusesATextThatNoPopReturned() {
        for (String text : new String[] {"unknown", "x", LEASE.text().toUpperCase(java.util.Locale.ROOT), LEASE.text() + " ", " "}) {
            unchanged(Outcome.INVALID_LEASE, held(), new Ack("m3", 7, G, text, Ack.Status.COMPLETED, null));
        }
    }

    @Test
    void readsAnEmptyLeaseAsNone() {
        for (String text : new String[] {null, ""}) {
            outcome(Outcome.SETTLED, held().decide(new Ack("m3", 7, G, text, Ack.Status.COMPLETED, null)));
        }
    }

    @Test
    void checksTheLeaseBeforeTheMessage() {
        unchanged(Outcome.INVALID_LEASE, held(), completed(7, "m1", OTHER));
    }

    // -- step 3: the window ----------------------------------------------------------------------------------

    /** The ack may be a late one of the first delivery, which would skip everything between the two. */
    @Test
    void settlesAReplayedMessageOnlyUnderItsLease() {
        Acked replayed = new Acked().partition(7, 10).message(7, "m3", 3).message(7, "m3", 9).replayed(9L);
        unchanged(Outcome.NOOP, replayed.cursor(7, cursor(5)), completed(7, "m3", null));
        assertEquals(9, replayed.cursor(7, leased(LEASE, 9, 9)).decide(completed(7, "m3", LEASE)).cursor(7).committed());
    }

    @Test
    void settlesALeasedMessage() {
        Decided decided = held().decide(completed(7, "m4", LEASE));
        outcome(Outcome.SETTLED, decided);
        assertEquals(4, decided.cursor(7).committed());
        assertEquals(LEASE.token(), decided.cursor(7).lease().token());
    }

    @ParameterizedTest
    @EnumSource(Ack.Status.class)
    void refusesAMessageAfterTheLeasedBatch(Ack.Status status) {
        unchanged(Outcome.STALE, held(), ack(7, "m6", LEASE, status));
        unchanged(Outcome.STALE, held(), ack(7, "m6", null, status));
        unchanged(Outcome.STALE, new Acked().partition(7, 10).cursor(7, leased(OTHER, 2, 5, PAST)), ack(7, "m6", null, status));
    }

    @Test
    void settlesAnyMessageOfACursorWithoutALease() {
        Decided decided = new Acked().partition(7, 10).cursor(7, cursor(2)).decide(completed(7, "m9", null));
        outcome(Outcome.SETTLED, decided);
        assertEquals(9, decided.cursor(7).committed());
    }

    @Test
    void settlesAndReleasesABatchForAnAckWithoutALease() {
        for (Instant until : new Instant[] {NOW.plusSeconds(30), PAST}) {
            Decided decided = new Acked().partition(7, 10).cursor(7, leased(OTHER, 2, 5, until)).decide(completed(7, "m5", null));
            outcome(Outcome.SETTLED, decided);
            assertEquals(5, decided.cursor(7).committed());
            assertNull(decided.cursor(7).lease());
            assertEquals(OTHER.token(), decided.cursor(7).released().token());
        }
    }

    @Test
    void releasesABatchForAFailedAckWithoutALease() {
        Decided decided = new Acked().partition(7, 10).cursor(7, leased(OTHER, 2, 5)).decide(ack(7, "m4", null, Ack.Status.FAILED));
        outcome(Outcome.SETTLED, decided);
        assertNull(decided.cursor(7).lease());
        assertEquals(1, decided.cursor(7).retriesUsed());
        assertEquals(2, decided.cursor(7).committed());
    }

    @ParameterizedTest
    @EnumSource(value = Ack.Status.class, names = "COMPLETED", mode = EnumSource.Mode.EXCLUDE)
    void acceptsAFailureWithoutAnyLeaseAndChangesNothing(Ack.Status status) {
        unchanged(Outcome.SETTLED, new Acked().partition(7, 10).cursor(7, cursor(2)), ack(7, "m4", null, status));
    }

    @Test
    void ignoresMessagesThatRetentionRemoved() {
        Acked acked = new Acked().partition(7, TENANT, POLICY, 4, 10).message(7, "twice", 3).message(7, "twice", 6).cursor(7, cursor(0));
        Decided decided = acked.decide(completed(7, "twice", null));
        assertEquals(6, decided.cursor(7).committed());
    }

    @Test
    void settlesTheFirstOfSeveralMessagesWithOneTransactionId() {
        Acked acked = held().message(7, "twice", 1).message(7, "twice", 4).message(7, "twice", 5).message(7, "twice", 8);
        assertEquals(4, acked.decide(completed(7, "twice", LEASE)).cursor(7).committed());
        Decided again = acked.cursor(7, leased(LEASE, 4, 5)).decide(completed(7, "twice", LEASE));
        assertEquals(5, again.cursor(7).committed());
        unchanged(Outcome.NOOP, acked.cursor(7, leased(LEASE, 5, 7)), completed(7, "twice", LEASE));
    }

    // -- steps 4 to 6: not in the window -----------------------------------------------------------------------

    @ParameterizedTest
    @EnumSource(Ack.Status.class)
    void refusesAnUnknownMessage(Ack.Status status) {
        unchanged(Outcome.STALE, held(), ack(7, "unknown", LEASE, status));
        unchanged(Outcome.STALE, held(), ack(7, "unknown", null, status));
        unchanged(Outcome.STALE, held(), ack(7, "", null, status));
    }

    @Test
    void acceptsACompletedAckOfASettledMessageAsNoop() {
        unchanged(Outcome.NOOP, held(), completed(7, "m2", LEASE));
        unchanged(Outcome.NOOP, held(), completed(7, "m0", null));
        unchanged(Outcome.NOOP, new Acked().partition(7, 10).cursor(7, cursor(2)), completed(7, "m2", null));
    }

    @Test
    void acceptsACompletedAckOfADeadLetterAsNoop() {
        unchanged(Outcome.NOOP, held().dead(7, "m1"), completed(7, "m1", null));
    }

    @ParameterizedTest
    @EnumSource(value = Ack.Status.class, names = "COMPLETED", mode = EnumSource.Mode.EXCLUDE)
    void refusesAFailureOfASettledMessage(Ack.Status status) {
        unchanged(Outcome.STALE, held(), ack(7, "m2", LEASE, status));
        unchanged(Outcome.STALE, held(), ack(7, "m2", null, status));
        unchanged(Outcome.STALE, held().dead(7, "m2"), ack(7, "m2", null, status));
    }

    // -- sets ------------------------------------------------------------------------------------------------

    @Test
    void decidesTheAcksOfOneLeaseAsASet() {
        Ack[] acks = {completed(7, "m5", LEASE), ack(7, "m4", LEASE, Ack.Status.FAILED), completed(7, "m3", LEASE)};
        Decided decided = held().decide(acks);
        assertEquals(List.of(Outcome.SETTLED, Outcome.SETTLED, Outcome.SETTLED), decided.outcomes());
        assertEquals(3, decided.cursor(7).committed());
        assertEquals(1, decided.cursor(7).retriesUsed());
        assertEquals(List.of(acks), decided.decision().results().stream().map(AckOutcomes.Result::ack).toList());
    }

    @Test
    void appliesTheStrongestStatusOfAMessage() {
        Ack.Status[] rising = {Ack.Status.COMPLETED, Ack.Status.RETRY, Ack.Status.FAILED, Ack.Status.DEAD_LETTER};
        for (int weak = 0; weak < rising.length; weak++) {
            for (int strong = weak; strong < rising.length; strong++) {
                CursorState alone = held().decide(ack(7, "m3", LEASE, rising[strong])).cursor(7);
                assertEquals(alone, held().decide(ack(7, "m3", LEASE, rising[weak]), ack(7, "m3", LEASE, rising[strong])).cursor(7));
                assertEquals(alone, held().decide(ack(7, "m3", LEASE, rising[strong]), ack(7, "m3", LEASE, rising[weak])).cursor(7));
            }
        }
    }

    @Test
    void createsOneDeadLetterForAMessageThatIsNamedTwice() {
        Decided decided = held().decide(ack(7, "m3", LEASE, Ack.Status.FAILED), ack(7, "m3", LEASE, Ack.Status.DEAD_LETTER));
        assertEquals(1, decided.decision().deadLetters().size());
        assertEquals(List.of(true, true), decided.responses().stream().map(ItemResponse::dlq).toList());
    }

    @Test
    void appliesTheOtherAcksOfASetWithAStaleOne() {
        Decided decided = held().decide(completed(7, "unknown", LEASE), completed(7, "m1", LEASE), completed(7, "m3", LEASE));
        assertEquals(List.of(Outcome.STALE, Outcome.NOOP, Outcome.SETTLED), decided.outcomes());
        assertEquals(3, decided.cursor(7).committed());
    }

    @Test
    void decidesPartitionsGroupsAndLeasesSeparately() {
        LeaseId second = LeaseId.of(List.of(8L));
        Acked acked = held().partition(8, 5).cursor(8, leased(second, -1, 4)).cursor(7, "other", leased(OTHER, -1, 9));
        Decided decided = acked.decide(ack(7, "m4", LEASE, Ack.Status.FAILED), completed(8, "m4", second),
            new Ack("m9", 7, "other", OTHER.text(), Ack.Status.COMPLETED, null), completed(8, "m1", LEASE));
        assertEquals(List.of(Outcome.SETTLED, Outcome.SETTLED, Outcome.SETTLED, Outcome.INVALID_LEASE), decided.outcomes());
        assertEquals(2, decided.cursor(7).committed());
        assertEquals(4, decided.cursor(8).committed());
        assertEquals(9, decided.changes().get(new CursorKey(7, "other")).committed());
    }

    @Test
    void appliesSetsOfOneCursorInTheirOrder() {
        Decided fencedFirst = held().decide(completed(7, "m5", LEASE), completed(7, "m8", null));
        assertEquals(List.of(Outcome.SETTLED, Outcome.SETTLED), fencedFirst.outcomes());
        assertEquals(8, fencedFirst.cursor(7).committed());
        Decided unfencedFirst = held().decide(completed(7, "m8", null), completed(7, "m5", LEASE));
        assertEquals(List.of(Outcome.STALE, Outcome.SETTLED), unfencedFirst.outcomes());
        assertEquals(5, unfencedFirst.cursor(7).committed());
        Decided released = held().decide(completed(7, "m5", null), completed(7, "m5", LEASE));
        assertEquals(List.of(Outcome.SETTLED, Outcome.REPEATED), released.outcomes());
    }

    @Test
    void decidesGroupsInTheOrderOfTheirNames() {
        Acked acked = new Acked().partition(7, 10).cursor(7, "b", leased(LEASE, -1, 0)).cursor(7, "a", leased(OTHER, -1, 0));
        Decided decided = acked.decide(new Ack("m0", 7, "b", LEASE.text(), Ack.Status.DEAD_LETTER, null),
            new Ack("m0", 7, "a", OTHER.text(), Ack.Status.DEAD_LETTER, null));
        assertEquals(List.of("a", "b"), decided.decision().deadLetters().stream().map(message -> message.cursor().group()).toList());
        assertEquals(List.of("b", "a"), decided.decision().results().stream().map(result -> result.ack().consumerGroup()).toList());
    }

    @Test
    void acceptsNoAcks() {
        assertEquals(List.of(), held().decide().outcomes());
    }

    @Test
    void looksAtEachAckOfADeadBatchOnlyAFewTimes() {
        int[] looks = {0};
        List<Ack> acks = new AbstractList<>() {
            @Override
            public Ack get(int index) {
                looks[0]++;
                return ack(7, "m" + index, LEASE, Ack.Status.DEAD_LETTER, "error " + index);
            }

            @Override
            public int size() {
                return 1000;
            }
        };
        Decided decided = new Acked().partition(7, 1000).cursor(7, leased(LEASE, -1, 999)).decide(acks);
        assertEquals("error 999", decided.decision().deadLetters().get(999).error());
        assertTrue(looks[0] < 20_000, looks[0] + " looks");
    }
}
