package dev.lockstep.ack;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.ack.AckState.RetryPolicy;
import dev.lockstep.queue.RetryBackoff;
import dev.lockstep.step.Ack;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryPolicyTest {
    @ParameterizedTest
    @CsvSource({"failed,600000,true,600000", "failed,600000,false,1000", "failed,0,true,1000", "failed,,true,1000",
        "retry,600000,true,1000"})
    void aBackoffThatWaitsReplacesOnlyADelayThatPrefersIt(String status, Long initialMs, boolean prefers, long millis) {
        RetryPolicy policy = new RetryPolicy(3, true, initialMs == null ? null : new RetryBackoff(initialMs, 2, 3_600_000, 0));
        Ack ack = AckParser.parse("{\"status\":\"%s\",\"delayMs\":1000,\"preferBackoff\":%s}".formatted(status, prefers)
            .getBytes(StandardCharsets.UTF_8)).get(0);

        assertEquals(millis, policy.delay(ack, 0).toMillis());
    }
}
