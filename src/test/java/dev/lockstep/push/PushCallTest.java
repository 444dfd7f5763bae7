package dev.lockstep.push;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.batch.Batches;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PushCallTest {
    private static final Caller OTHER = new Caller(UUID.fromString("00000000-0000-0000-0000-000000000002"), null);

    @Test
    void pushesOfOneTenantShareABatch() {
        assertTrue(Batches.canShare(call("p", "a"), call("p", "b"), call("q", "a"), call("p", (String) null), call("p", (String) null)));
        assertFalse(Batches.canShare(call("p", "a"), PushCall.of(OTHER, null, List.of(item("p", "b", "1")), 1000)));
    }

    @Test
    void pushesOfTheSameTransactionIdDoNotShareABatch() {
        assertFalse(Batches.canShare(call("p", "a"), call("p", "b", "a")));
        assertTrue(Batches.canShare(call("p", "a", "a"), call("p", "b")));
    }

    @Test
    void onlyPushesToOtherPartitionsRunAtOnce() {
        assertTrue(Batches.canRunAtOnce(call("p", "a"), call("q", "a")));
        assertFalse(Batches.canRunAtOnce(call("p", "a"), call("p", "b")));
    }

    @Test
    void joinsABatchUpToTheLimitOfItems() {
        assertTrue(callOf(PushCall.MAX_BATCHED_ITEMS).fitsBatch());
        assertFalse(callOf(PushCall.MAX_BATCHED_ITEMS + 1).fitsBatch());
    }

    @Test
    void joinsABatchUpToTheLimitOfCharacters() {
        assertTrue(callWith("1".repeat(PushCall.MAX_BATCHED_CHARACTERS)).fitsBatch());
        assertFalse(callWith("1".repeat(PushCall.MAX_BATCHED_CHARACTERS + 1)).fitsBatch());
    }

    @Test
    void joinsNoBatchIfItStoresNothing() {
        assertFalse(callOf(0).fitsBatch());
        assertFalse(PushCall.of(Caller.ANONYMOUS, null, List.of(item("p", "a", "12345")), 3).fitsBatch());
    }

    private static PushCall call(String partition, String... transactionIds) {
        List<Push> items = new ArrayList<>();
        Arrays.asList(transactionIds == null ? new String[] {null} : transactionIds).forEach(id -> items.add(item(partition, id, "1")));
        return PushCall.of(Caller.ANONYMOUS, null, items, 1_000_000);
    }

    private static PushCall callOf(int items) {
        return PushCall.of(Caller.ANONYMOUS, null, Stream.generate(() -> item("p", null, "1")).limit(items).toList(), 1_000_000);
    }

    private static PushCall callWith(String payload) {
        return PushCall.of(Caller.ANONYMOUS, null, List.of(item("p", null, payload)), 1_000_000);
    }

    private static Push item(String partition, String transactionId, String payload) {
        return new Push("q", partition, transactionId, null, Json.checked(payload));
    }
}
