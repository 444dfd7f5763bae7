package dev.lockstep.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Warnings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeclaredQueueTest {
    @Test
    void readsEachKindOfValue() {
        assertEquals(Map.of("ordered", false, "retryLimit", 0L, "limitKey", "/a=b", "retryBackoff", new RetryBackoff(5, 2, 3_600_000, 0.1)),
            DeclaredQueue.request("q",
                List.of("ordered=false", " retryLimit = 0", "retryLimit=0", "limitKey=/a=b", "retryBackoff={\"initialMs\":5}")).options());
    }

    @Test
    void warnsThatMessagesAreDeletedBeforeTheirDelivery() {
        assertEquals(List.of(), Warnings.of(() -> DeclaredQueue.request("q", List.of("delayedProcessing=4", "maxWaitTimeSeconds=5"))));
        assertEquals(1, Warnings.of(() -> DeclaredQueue.request("q", List.of("delayedProcessing=5", "maxWaitTimeSeconds=5"))).size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ordered", "orderd=false", "ordered=no", "retryLimit=-1", "maxLeased=1001", "leaseTime=8", "ttl=5"})
    void refusesWhatItCannotUseAsItIs(String option) {
        assertThrows(Refusal.class, () -> DeclaredQueue.request("q", List.of("leaseTime=7", option)));
    }
}
