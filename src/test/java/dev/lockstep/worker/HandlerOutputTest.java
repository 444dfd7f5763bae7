package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.step.Ack;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.Timer;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class HandlerOutputTest {
    private final HandlerOutput output = new HandlerOutput(null);

    @Test
    void refusesInvalidMessages() {
        output.add(Push.to("q".repeat(400), 1).partition("p".repeat(11)).transactionId("t".repeat(65_535)));
        for (Push invalid : List.of(Push.to("", 1), Push.to("q\0", 1), Push.to("q".repeat(401), 1).partition("p".repeat(11)),
                Push.to("q", 1).transactionId("t".repeat(65_536)))) {
            assertThrows(IllegalArgumentException.class, () -> output.add(invalid));
        }
        assertEquals(1, output.step().operations().size());
    }

    @Test
    void takesNothingOfAStepThatIsNotAHandlers() {
        for (Step step : List.of(new Step().ack(Ack.of("t", 1, null, null)), new Step().producer("p"), new Step().tenant(UUID.randomUUID()))) {
            assertThrows(IllegalArgumentException.class, () -> output.add(step.push("q", 1), any -> { }));
        }
        assertEquals(List.of(), output.step().operations());
    }

    @Test
    void keepsTheLastOfTwoTimersWithOneName() {
        output.add(Timer.schedule("q", "k", Duration.ofMillis(1), "first", 1));
        output.add(Timer.schedule("q", "k", Duration.ofMillis(1), "second", 1));
        assertEquals(List.of("second"), output.step().timers().stream().map(Timer::transactionId).toList());
        assertThrows(IllegalArgumentException.class, () -> output.add(Timer.schedule("q", "", Duration.ofMillis(1), "t", 1)));
    }
}
