package dev.lockstep.deadletter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.deadletter.DeadLetterRepository.Stored;
import dev.lockstep.deadletter.ReplayResponses.Request;
import dev.lockstep.deadletter.ReplayService.Target;
import dev.lockstep.deadletter.Signatures.Day;
import dev.lockstep.deadletter.Signatures.Failure;
import dev.lockstep.deadletter.Signatures.Reasons;
import dev.lockstep.deadletter.Signatures.Signature;
import dev.lockstep.message.NewMessage;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DeadLetterTest {
    private static final UUID ID = UUID.fromString("0199a7c2-5e1b-7f3a-8c21-4d9e0b6a1f37");
    private static final Instant NOW = Instant.parse("2026-01-02T12:00:00Z");

    @Test
    void replaysToTheOriginOrToTrimmedNames() {
        assertEquals(Target.origin(Audience.ALL_GROUPS), new Request(null, null, false).target(null));
        assertEquals(Target.origin(Audience.FAILED_GROUP), new Request(null, null, null).target(null));
        assertEquals(Target.origin(Audience.FAILED_GROUP_WITH_OWN_ID), new Request(null, null, true).target(null));
        assertEquals(new Target("q 1", "p", Audience.ALL_GROUPS, null), new Request(" q 1 ", "p\t", false).target(null));
    }

    @Test
    void makesANewMessageWhoseTransactionIdNamesTheDeadLetter() {
        UUID trace = UUID.randomUUID();
        Stored deadLetter = new Stored(ID, "orders", "p", "billing", "t 1", trace, "svc", "{\"n\": 1}", null, null, null, null, false);
        NewMessage message = ReplayService.message(deadLetter, Target.origin(Audience.FAILED_GROUP));

        assertEquals("orders/p", message.queue() + "/" + message.partition());
        assertEquals("dlq:" + ID, message.transactionId());
        assertEquals("t 1", ReplayService.message(deadLetter, Target.origin(Audience.FAILED_GROUP_WITH_OWN_ID)).transactionId());
        assertEquals("{\"n\": 1}", message.payload());
        assertEquals(trace, message.attributes().traceId());
        assertEquals("svc", message.attributes().producerSub());
        assertEquals("other", ReplayService.message(deadLetter, new Target("other", null, Audience.FAILED_GROUP, null)).queue());
        assertEquals("p", ReplayService.message(deadLetter, new Target("other", null, Audience.FAILED_GROUP, null)).partition());
    }

    @Test
    void usesTheDefaultPartitionWhenTheOriginIsGone() {
        Stored deadLetter = new Stored(ID, "orders", null, "billing", "t", null, null, "1", null, null, null, null, false);
        assertEquals("Default", ReplayService.message(deadLetter, Target.origin(Audience.FAILED_GROUP)).partition());
    }

    @Test
    void countsDeadLettersBySignatureAndDay() {
        List<Failure> sample = List.of(failure("a <n>", "g", 3, 0, 10), failure("a <n>", "h", 3, 0, 20), failure("b", "g", 0, 86_400, 33));

        assertEquals(new Reasons("q", 9, 3, List.of(0L, 3L), List.of("g", "h"), "2026-01-01T12:00:00.000Z", "2026-01-02T12:00:00.000Z", 21,
            List.of(new Signature("a <n>", 2, 0.667), new Signature("b", 1, 0.333)),
            List.of(new Day("2026-01-01", 1), new Day("2026-01-02", 2))), Reasons.of("q", 9, sample));
        assertEquals(new Reasons("q", 0, 0, List.of(), List.of(), null, null, 0, List.of(), List.of()), Reasons.of("q", 0, List.of()));
    }

    private static Failure failure(String reason, String group, long retries, long secondsAgo, long bytes) {
        return new Failure(reason, group, retries, NOW.minusSeconds(secondsAgo), bytes);
    }
}
