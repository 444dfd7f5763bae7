package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SendLimitTest {
    private final SendLimit limit = new SendLimit();

    @Test
    void aSendWithoutATurnFailsAndAFailedOneGivesItsTurnBack() throws IOException, InterruptedException {
        assertThrows(SendLimit.NoTurnException.class, () -> nested(129));

        assertEquals(128, nested(128));
    }

    private int nested(int sends) throws IOException, InterruptedException {
        return sends == 0 ? 0 : limit.inTurn(Duration.ZERO, () -> 1 + nested(sends - 1));
    }
}
