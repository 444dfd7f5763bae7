package dev.lockstep.worker.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class HandlerResultTest {
    private static final Duration LONGEST = Duration.ofMillis(9_007_199_254_740L);

    @Test
    void theRangeOfDelaysIsInclusive() {
        assertEquals(Duration.ZERO, HandlerResult.retry(Duration.ZERO).delay());
        assertEquals(LONGEST, HandlerResult.retry(LONGEST).delay());
    }

    @Test
    void namesTheOperationWhoseDelayIsOutOfRange() {
        for (Duration delay : new Duration[] {null, Duration.ofNanos(-1), LONGEST.plusNanos(1), Duration.ofSeconds(Long.MAX_VALUE)}) {
            IllegalArgumentException refusal = assertThrows(IllegalArgumentException.class, () -> HandlerResult.retry(delay));
            assertTrue(refusal.getMessage().contains("invalid_input") && refusal.getMessage().contains("worker_retry"));
        }
    }

    @Test
    void aPlainMapperReadsWhatItHasWritten() throws Exception {
        ObjectMapper plain = new ObjectMapper();
        String json = "{\"kind\":\"DEAD_LETTER\",\"delay\":null,\"reason\":\"no\"}";
        assertEquals(json, plain.writeValueAsString(HandlerResult.deadLetter("no")));
        assertEquals(HandlerResult.deadLetter("no"), plain.readValue(json, HandlerResult.class));
        // as 1.3.0 wrote it
        assertEquals(HandlerResult.deadLetter("no"), plain.readValue(json.replace("}", ",\"snooze\":false}"), HandlerResult.class));

        ObjectMapper withTimes = new ObjectMapper().registerModule(new JavaTimeModule());
        HandlerResult snooze = HandlerResult.snooze(Duration.ofHours(1));
        assertEquals(snooze, withTimes.readValue(withTimes.writeValueAsString(snooze), HandlerResult.class));
    }
}
