package dev.lockstep.message;

import static dev.lockstep.message.MessageSamples.NOW;
import static dev.lockstep.message.MessageSamples.message;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.message.MessageSamples.State;
import dev.lockstep.message.NewMessage.Encryption;
import dev.lockstep.message.PushDecision.Append;
import dev.lockstep.message.PushDecision.Result;
import dev.lockstep.message.PushDecision.Status;
import dev.lockstep.message.PushDecision.Tail;
import dev.lockstep.message.PushState.LockedPartition;
import dev.lockstep.message.PushState.Original;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Contract sections A.5 and B.1: offsets, duplicates, repeats inside a call, instants and ids. */
class PushDecisionTest {
    private static final UUID STORED = UUID.fromString("0199a7c2-61f0-7b02-9a4c-0e5d3f2b8c11");

    private static State empty() {
        return new State().partition("q", "a", 10, 0).partition("q", "b", 11, 0);
    }

    private static PushDecision decide(State state, NewMessage... messages) {
        return PushDecision.of(List.of(messages), state.build());
    }

    private static List<Status> statuses(PushDecision decision) {
        return decision.results().stream().map(Result::status).toList();
    }

    private static List<Long> offsets(PushDecision decision) {
        return decision.results().stream().map(result -> result.original().offset()).toList();
    }

    private static List<Long> nextOffsets(PushDecision decision) {
        return decision.tails().stream().map(Tail::nextOffset).toList();
    }

    // -- offsets and duplicates --------------------------------------------------------------------------

    @Test
    void appendsTheMessagesOfAPartitionInOrderAndWithoutGaps() {
        PushDecision decision = decide(new State().partition("q", "a", 10, 17).partition("q", "b", 11, 0), message("a", "0"),
            message("b", "1"),
            message("a", "2"), message("a", null), message("b", null));
        assertEquals(List.of(17L, 0L, 18L, 19L, 1L), offsets(decision));
        assertEquals(offsets(decision), decision.appends().stream().map(Append::offset).toList());
        assertEquals(List.of(20L, 2L), nextOffsets(decision));
    }

    @Test
    void makesRetentionCheckAPartitionThatGetsItsFirstMessage() {
        NewMessage[] messages = {message("a", "0"), message("b", "1"), message("a", "2")};
        PushState state = new PushState(Map.of(messages[0].target(), new LockedPartition(10, 1, 5, NOW, false, true, false, null, 0, true, 3600),
            messages[1].target(), new LockedPartition(11, 1, 5, NOW, false, false, false, null, 0, true, 3600)), Map.of());
        assertEquals(List.of(10L), PushDecision.of(List.of(messages), state).expiring());
    }

    @Test
    void aRepeatInsideTheCallHasTheIdOfTheFirst() {
        PushDecision decision = decide(empty(), message("q", "a", "same", "\"first\""), message("q", "a", "same", "\"second\""),
            message("a", "other"), message("a", "same"));
        assertEquals(List.of(Status.QUEUED, Status.REPEAT, Status.QUEUED, Status.REPEAT), statuses(decision));
        assertEquals(List.of(0L, 0L, 1L, 0L), offsets(decision));
        assertEquals(decision.results().get(0).original(), decision.results().get(3).original());
        assertEquals(List.of("\"first\"", "1"), decision.appends().stream().map(append -> append.message().payload()).toList());
        assertEquals(Optional.empty(), decision.firstDuplicate());
    }

    @Test
    void aDuplicateHasTheIdOfTheStoredMessageAndLeavesNoGap() {
        State state = empty().partition("q", "a", 10, 5).stored(10, "known", STORED, 3);
        PushDecision decision = decide(state, message("a", "x"), message("a", "known"), message("a", "y"));
        assertEquals(List.of(Status.QUEUED, Status.DUPLICATE, Status.QUEUED), statuses(decision));
        assertEquals(List.of(5L, 3L, 6L), offsets(decision));
        assertEquals(new Original(STORED, 3), decision.results().get(1).original());
        assertEquals(List.of(7L), nextOffsets(decision));
    }

    @Test
    void aRepeatOfADuplicateHasTheIdOfTheStoredMessageToo() {
        PushDecision decision = decide(empty().stored(10, "known", STORED, 3), message("a", "known"), message("a", "known"));
        assertEquals(List.of(Status.DUPLICATE, Status.REPEAT), statuses(decision));
        assertEquals(new Original(STORED, 3), decision.results().get(1).original());
        assertTrue(decision.appends().isEmpty() && decision.tails().isEmpty());
    }

    @Test
    void namesTheFirstOfSeveralDuplicates() {
        State state = empty().stored(10, "k1", STORED, 3).stored(11, "k2", STORED, 9);
        PushDecision decision = decide(state, message("a", "fine"), message("b", "k2"), message("a", "k1"));
        assertEquals("k2", decision.firstDuplicate().orElseThrow().transactionId());
        assertEquals(9, decision.firstDuplicate().orElseThrow().original().offset());
    }

    @Test
    void aTransactionIdCountsInItsPartitionOnly() {
        PushDecision decision = decide(empty().partition("other", "a", 12, 0).stored(10, "t", STORED, 0), message("b", "t"),
            message("other", "a", "t", "1"), message("a", "t"));
        assertEquals(List.of(Status.QUEUED, Status.QUEUED, Status.DUPLICATE), statuses(decision));
    }

    @Test
    void aMessageWithoutATransactionIdIsNeverADuplicateAndTakesItsId() {
        PushDecision decision = decide(empty(), message("a", null), message("a", null), message("a", null));
        assertEquals(List.of(Status.QUEUED, Status.QUEUED, Status.QUEUED), statuses(decision));
        Result first = decision.results().get(0);
        assertEquals(first.original().messageId().toString(), first.transactionId());
        assertEquals(first.transactionId(), decision.appends().get(0).transactionId());
        assertEquals(7, first.original().messageId().version());
        assertEquals(2, first.original().messageId().variant());
    }

    @Test
    void aPushOfNothingAppendsNothing() {
        PushDecision decision = decide(empty());
        assertTrue(decision.results().isEmpty() && decision.appends().isEmpty() && decision.firstDuplicate().isEmpty());
    }

    // -- instants and ids --------------------------------------------------------------------------------

    /** Sorts as clients do: by created_at in milliseconds, then by id. */
    private static void assertSorted(List<Append> appends) {
        Comparator<Append> clients = Comparator.comparingLong((Append append) -> append.createdAt() / 1000).thenComparing(append ->
            append.messageId().toString());
        assertEquals(appends, appends.stream().sorted(clients).toList());
        assertEquals(appends, appends.stream().sorted(Comparator.comparingLong(Append::createdAt)).toList());
    }

    @Test
    void eachCallHasOneInstantLaterThanThatOfTheCallBefore() {
        PushDecision decision = PushDecision.ofCalls(List.of(List.of(message("a", "1"), message("a", "2")), List.of(message("b", "1")),
            List.of(message("a", "3"), message("b", "2"), message("a", "4"))), empty().build(), true);
        assertEquals(List.of(NOW, NOW, NOW, NOW + 1, NOW + 1, NOW + 1), decision.appends().stream().map(Append::createdAt).toList());
        assertEquals(List.of(NOW + 1, NOW + 1), decision.tails().stream().map(Tail::lastCreatedAt).toList());
    }

    @Test
    void idsSortAsTheOffsets() {
        List<List<NewMessage>> calls = IntStream.range(0, 2000)
            .mapToObj(call -> Stream.generate(() -> message("a", null)).limit(1 + call % 3).toList()).toList();
        List<Append> appends = PushDecision.ofCalls(calls, empty().build(), true).appends();
        assertSorted(appends);
        assertEquals(appends, appends.stream().sorted(Comparator.comparing(append -> append.messageId().toString())).toList());
    }

    @Test
    void messagesWithEarlierIdsSortAsTheirOffsetsToo() {
        List<NewMessage> scheduled = IntStream.of(5, 1, 2, 9, 3, 3, 8).mapToObj(delay -> {
            NewMessage message = message("a", "t" + Math.random());
            return new NewMessage(MessageIds.ahead(delay * 1_000_000L), "q", "a", message.transactionId(), MessageAttributes.NONE, "1",
                Encryption.AS_QUEUE);
        }).toList();
        PushDecision decision = PushDecision.of(scheduled, empty().build());
        assertSorted(decision.appends());
        assertEquals(scheduled.stream().map(NewMessage::messageId).toList(), decision.appends().stream().map(Append::messageId).toList());
        // a new millisecond begins at the first message, and where an id is smaller than the one before it: after 5 and after 9
        assertEquals(3, decision.appends().stream().map(append -> append.createdAt() / 1000).distinct().count());
        Tail tail = decision.tails().iterator().next();
        assertEquals(999, tail.lastCreatedAt() % 1000, "the next push begins a new millisecond");
        assertEquals(decision.appends().get(6).createdAt() / 1000, tail.lastCreatedAt() / 1000);
    }
}
