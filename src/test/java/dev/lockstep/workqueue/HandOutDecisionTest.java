package dev.lockstep.workqueue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.claim.DeliverySamples;
import dev.lockstep.workqueue.HandOutDecision.State;
import dev.lockstep.workqueue.Item.Source;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandOutDecisionTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private static Item item(Source source, long offset, int priority, long dueInSeconds) {
        return new Item(source, Item.Kind.FRESH, offset, priority, NOW.plusSeconds(dueInSeconds), true, false, 488, "", 0, 0, null, false);
    }

    private static HandOutDecision upTo(long end, Item... items) {
        return withUnread(4, end, end, items);
    }

    /** One priority is read only up to an offset, and the others to the end. */
    private static HandOutDecision withUnread(int priority, long read, long end, Item... items) {
        List<Long> readTo = IntStream.range(0, 10).mapToObj(one -> one == priority ? read : end).toList();
        return new HandOutDecision(new State(NOW, readTo, end, 9, DeliverySamples.rule(60, 0, null), HandOutDecision.Order.BY_PRIORITY,
            false, Turns.JOBS_BETWEEN_RETRIES, List.of(items)));
    }

    private static List<Long> take(HandOutDecision decision, long messages, long bytes) {
        return decision.take(messages, bytes, any -> true).stream().map(Item::offset).toList();
    }

    @Test
    void eachMarkStopsBeforeTheNextJobOfItsPriority() {
        HandOutDecision decision = upTo(13, item(Source.NEXT, 10, 0, 0), item(Source.NEXT, 11, 4, 0), item(Source.NEXT, 12, 4, 0),
            item(Source.NEXT, 13, 9, 0), item(Source.OPEN, 3, 4, 0));
        assertEquals(List.of(13L, 3L, 11L), take(decision, 3, 9000));
        assertEquals(List.of(9L, 13L, 13L, 13L, 11L, 13L, 13L, 13L, 13L, 13L), decision.marks());
        assertEquals(Set.of(), decision.setAside());
        assertEquals(List.of(12L, 10L), take(decision, 3, 9000));
        assertEquals(Collections.nCopies(10, 13L), decision.marks());
    }

    @ParameterizedTest
    @CsvSource({"4, OPEN", "4, NEXT", "7, OPEN", "7, NEXT"})
    void aLowerPriorityWaitsForMessagesThatWereNotRead(int priority, Source lower) {
        assertEquals(List.of(10L), take(withUnread(priority, 10, 99, item(lower, 3, 3, 0), item(Source.NEXT, 10, priority, 0)), 9, 9000));
    }

    @Test
    void aFreshJobWaitsForReturnedOnesBehindAPageThatHasExpired() {
        Stream<Item> expired = IntStream.range(0, 9)
            .mapToObj(offset -> new Item(Source.OPEN, Item.Kind.RETURNED, offset, 7, NOW, true, true, 488, "", 1, 0, null, false));
        Item[] items = Stream.concat(expired, Stream.of(item(Source.OPEN, 10, 7, -60))).toArray(Item[]::new);
        assertEquals(List.of(), take(upTo(10, items), 1, 9000));
    }

    @Test
    void aHigherPriorityDoesNotWaitForTheSearchOfTheLog() {
        HandOutDecision decision = withUnread(4, 50, 99, item(Source.NEXT, 99, 5, 0));
        assertEquals(List.of(99L), take(decision, 9, 9000));
        assertEquals(50, decision.committed());
    }

    @Test
    void delayedMessagesWait() {
        HandOutDecision decision = upTo(11, item(Source.NEXT, 10, 4, 1), item(Source.PASSED, 11, 9, 1));
        assertEquals(List.of(), take(decision, 9, 9000));
        assertEquals(Optional.of(NOW.plusSeconds(1)), decision.nextRipeAt());
        assertEquals(1, decision.setAside().size());
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "1999, 1", "2000, 2"})
    void onlyASingleMessageMayExceedTheBytes(long bytes, int taken) {
        assertEquals(taken, take(upTo(11, item(Source.NEXT, 10, 4, 0), item(Source.NEXT, 11, 4, 0)), 9, bytes).size());
    }
}
