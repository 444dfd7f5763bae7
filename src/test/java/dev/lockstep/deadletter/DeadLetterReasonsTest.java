package dev.lockstep.deadletter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.deadletter.DeadLetterReasons.Day;
import dev.lockstep.deadletter.DeadLetterReasons.Failure;
import dev.lockstep.deadletter.DeadLetterReasons.Place;
import dev.lockstep.deadletter.DeadLetterReasons.Reason;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeadLetterReasonsTest {
    private static final List<Failure> NEWEST_FIRST = List.of(failure("orders", "no customer 815", "2026-12-17T08:00:00Z"),
        failure("receipts", "timeout", "2026-12-16T09:00:00Z"), failure("receipts", "no customer 4", "2026-12-16T08:00:00Z"),
        failure("orders", "no customer 7", "2026-12-16T07:00:00Z"));

    private static Failure failure(String queue, String error, String at) {
        return new Failure(queue, "billing", error.replaceAll("\\d+", "<n>"), error, Instant.parse(at));
    }

    @Test
    void groupsByReason() {
        Reason first = DeadLetterReasons.of(9, NEWEST_FIRST, 10).reasons().get(0);

        assertEquals(new Reason("no customer <n>", 3, "2026-12-16T07:00:00.000Z", "2026-12-17T08:00:00.000Z",
            List.of(new Place("orders", "billing", 2), new Place("receipts", "billing", 1)), "no customer 815",
            List.of(new Day("2026-12-16", 2), new Day("2026-12-17", 1)), "no customer <n>"), first);
    }

    @Test
    void looksForAddressesOnlyWhereAReasonMayHaveOne() {
        assertEquals(Arrays.asList(null, null, "no ", "x".repeat(113)),
            Stream.of("timeout", "x".repeat(119), "no <email> here", "x".repeat(116) + "<ema").map(ReasonAddresses::start).toList());
    }

    @Test
    void labelsAReasonWithTheNumbersThatAllItsErrorsHave() {
        assertEquals("550 5.1.1 no mailbox <n>",
            ReasonLabel.of("<n> <n>.<n>.<n> no mailbox <n>", List.of("550 5.1.1 no mailbox 7", " 550  5.1.1 no mailbox 8")));
        assertEquals("at <date> code <n>", ReasonLabel.of("at <date> code <n>", List.of("at 2026-01-02 03:04 code 5")));
        assertEquals("(no message)", ReasonLabel.of("(no message)", Arrays.asList(null, "")));
    }

    @Test
    void limitsTheReasonsAndNotTheCounts() {
        DeadLetterReasons one = DeadLetterReasons.of(9, NEWEST_FIRST, 1);

        assertEquals("9 4 1", one.total() + " " + one.sample() + " " + one.reasons().size());
        assertEquals(2, DeadLetterReasons.of(9, NEWEST_FIRST, 2).reasons().size());
    }
}
