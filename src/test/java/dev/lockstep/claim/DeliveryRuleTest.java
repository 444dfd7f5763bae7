package dev.lockstep.claim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.claim.DeliveryRule.Facts;
import dev.lockstep.claim.DeliveryRule.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeliveryRuleTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    @ParameterizedTest
    @CsvSource({
        "0, true, false, , , DELIVER",
        "0, true, false, 0, , DELIVER",
        "0, true, false, 1, , WAIT",
        "0, false, true, 1, , PASS",
        "0, true, true, 1, , EXPIRED",
        "0, true, false, , 9, DELIVER",
        "2, true, false, , , DELIVER",
        "2, true, false, , 0, DELIVER_ALONE",
        "2, true, false, , 1, DELIVER_ALONE",
        "2, true, false, , 2, EXHAUSTED",
        "2, true, true, , 2, EXPIRED"})
    void judgesAMessage(long maxDeliveries, boolean isWanted, boolean isExpired, Long dueInNanos, Integer expiries, Verdict verdict) {
        Facts message = new Facts(isWanted, isExpired, dueInNanos == null ? null : NOW.plusNanos(dueInNanos), expiries);
        assertEquals(verdict, DeliverySamples.rule(60, maxDeliveries, null).judge(message, NOW));
    }

    @Test
    void saysHowLongAMessageWaits() {
        DeliveryRule rule = DeliverySamples.rule(60, 0, null);
        assertEquals(Optional.of(Duration.ofSeconds(3)), rule.waitFor(NOW.plusSeconds(3), NOW));
        assertEquals(Optional.empty(), rule.waitFor(NOW, NOW));
        assertEquals(Optional.empty(), rule.waitFor(null, NOW));
    }

    @Test
    void aSuspectGetsALeaseOfItsOwn() {
        DeliveryRule rule = DeliverySamples.rule(60, 2, null);
        assertEquals(10, rule.most(10, Verdict.DELIVER));
        assertEquals(1, rule.most(10, Verdict.DELIVER_ALONE));
    }
}
