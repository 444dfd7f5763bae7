package dev.lockstep.client.internal.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.internal.Backoff;
import dev.lockstep.step.Ack;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NextAttemptTest {
    private static final Ack FAILED = Ack.of("m", 1, "g", "lease").failed("no");
    private static final Ack BY_QUEUE = FAILED.delayWithoutBackoff(Duration.ofSeconds(1));

    private final NextAttempt next = new NextAttempt();

    private void learn(Backoff backoff) {
        next.learn(Optional.of(new PopResult.Retries(2, backoff)));
    }

    @Test
    void theQueueDecidesUnlessTheConsumerHasItsOwnDelay() {
        learn(new Backoff(5000, 2, 8000, 0));
        assertEquals("next attempt in 5000 ms", next.after(FAILED, 1, false));
        assertEquals("next attempt in 8000 ms", next.after(BY_QUEUE, 2, false));
        assertEquals("next attempt in 7 ms", next.after(FAILED.delay(Duration.ofMillis(7)), 2, false));
    }

    @Test
    void theConsumerDecidesWithoutABackOff() {
        learn(new Backoff(0, 0, 0, 0));
        assertEquals("next attempt in 1000 ms", next.after(BY_QUEUE, 1, false));
        assertEquals("next attempt in 0 ms, unless the message expires", next.after(FAILED, 1, true));
    }

    @Test
    void nothingFollowsTheLastAttempt() {
        learn(new Backoff(0, 0, 0, 0));
        assertEquals("no attempt follows", next.after(BY_QUEUE, 3, false));
        assertEquals("no attempt follows", next.after(FAILED.deadLetter("no"), 1, false));
    }

    @Test
    void promisesNothingThatTheServerHasNotTold() {
        assertEquals("next attempt in 1000 ms or after the queue's retryBackoff, if a retry is left", next.after(BY_QUEUE, 9, false));
    }
}
