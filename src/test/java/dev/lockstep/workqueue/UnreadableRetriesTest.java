package dev.lockstep.workqueue;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.claim.DeliveryRule;
import dev.lockstep.cursor.CursorKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class UnreadableRetriesTest {
    private static final CursorKey CURSOR = new CursorKey(1, "g");
    private static final Instant DUE = Instant.parse("2026-03-01T12:00:00Z");

    private final AtomicLong now = new AtomicLong();
    private final UnreadableRetries retries = new UnreadableRetries(now::get);

    @Test
    void aSlowReadingIsFollowedByAMuchLongerPause() {
        for (int offset = 0; offset < 100; offset++) {
            read(offset, Duration.ofMillis(100));
        }

        assertTrue(isRememberedAfter(Duration.ofSeconds(100)));
        assertFalse(isRememberedAfter(Duration.ofSeconds(10)));
    }

    @Test
    void aFewQuickOnesAreSoonReadAgain() {
        read(0, Duration.ofMillis(2));

        assertTrue(isRememberedAfter(Duration.ofSeconds(5)));
        assertFalse(isRememberedAfter(Duration.ofSeconds(1)));
    }

    @Test
    void aConsumerThatPopsEverySecondDoesNotStartOver() {
        for (int offset = 0; offset < 100; offset++) {
            read(offset, Duration.ofMillis(2));
            assertTrue(isRememberedAfter(Duration.ofSeconds(1)), "after job " + offset);
        }
    }

    private void read(long offset, Duration took) {
        now.addAndGet(took.toNanos());
        Item retry = new Item(Item.Source.OPEN, Item.Kind.RETRY, offset, Item.USUAL_PRIORITY, DUE, true, false, 1, "", 0, 0, null, true);
        HandOutDecision.State state = new HandOutDecision.State(DUE, List.of(), offset, 1, new DeliveryRule(60, 0, 3, null, true, null),
            HandOutDecision.Order.BY_PRIORITY, false, 0, List.of(retry));
        assertTrue(retries.pass(CURSOR, state, Set.of(offset), took));
    }

    private boolean isRememberedAfter(Duration time) {
        now.addAndGet(time.toNanos());
        return retries.hasAny(CURSOR);
    }
}
