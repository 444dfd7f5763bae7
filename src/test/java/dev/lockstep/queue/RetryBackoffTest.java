package dev.lockstep.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.step.Ack;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RetryBackoffTest {
    private static RetryBackoff parse(String json) {
        return RetryBackoff.parse(JsonBody.parse(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), 1, ErrorCode.BAD_REQUEST));
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 1000", "3, 0, 4000", "3, 1, 4400", "5000, 0, 3600000"})
    void growsUpToItsLimit(long failures, double chance, long millis) {
        assertEquals(millis, parse("{'initialMs':1000}").after(failures, chance).toMillis());
    }

    @Test
    void takesTheEndsOfEachRange() {
        assertEquals(Duration.ZERO, parse("{'initialMs':0,'factor':1,'maxMs':0,'jitter':0}").after(9, 1));
        assertEquals(Ack.MAX_DELAY, parse("{'initialMs':9007199254740,'factor':100,'maxMs':9007199254740,'jitter':1}").after(9, 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"5", "{}", "{'initialMs':'1'}", "{'initialMs':-1}", "{'initialMs':9007199254741}", "{'initialMs':1,'max':1}",
        "{'initialMs':1,'factor':0.9}", "{'initialMs':1,'factor':101}", "{'initialMs':1,'jitter':1.1}", "{'initialMs':1,'maxMs':-1}"})
    void refusesAnythingElse(String json) {
        assertThrows(Refusal.class, () -> parse(json));
    }
}
