package dev.lockstep.ack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.ack.AckResponses.ItemResponse;
import dev.lockstep.platform.batch.Batches;
import dev.lockstep.platform.security.CallRights;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.step.Ack;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AckCallTest {
    private static final Caller OTHER = new Caller(UUID.fromString("00000000-0000-0000-0000-000000000002"), null);

    @Test
    void sharesABatchWithCallsOfOtherCursors() {
        assertTrue(Batches.canShare(call("g", 7L), call("g", 8L, 9L), call("other", 7L)));
        assertTrue(Batches.canShare(call("g", 7L, 7L), call("g", 8L)));
        assertTrue(Batches.canShare(call("g", 7L, AckParser.NO_PARTITION), call("g", 8L, AckParser.NO_PARTITION)));
        assertFalse(Batches.canShare(call("g", 7L), call("g", 8L, 7L)));
    }

    @Test
    void sharesNoBatchWithAnotherTenant() {
        assertFalse(Batches.canShare(call("g", 7L), AckCall.of(OTHER, CallRights.UNRESTRICTED, acks("g", 8L))));
    }

    @Test
    void joinsABatchUpToTheLimitOfItems() {
        assertTrue(callOf(AckCall.MAX_BATCHED_ITEMS).fitsBatch());
        assertFalse(callOf(AckCall.MAX_BATCHED_ITEMS + 1).fitsBatch());
    }

    @Test
    void keepsTheOrderOfTheItems() {
        AckCall call = call("g", AckParser.NO_PARTITION, 7L, AckParser.NO_PARTITION);
        AckOutcomes.Result stale = new AckOutcomes.Result(call.acks().get(0), AckOutcomes.Outcome.STALE, false, false, false);

        List<ItemResponse> responses = call.responses(List.of(stale));

        assertEquals(List.of(ItemResponse.withoutPartition(0, "t"), ItemResponse.of(1, stale), ItemResponse.withoutPartition(2, "t")),
            responses);
    }

    private static AckCall call(String group, long... partitionIds) {
        return AckCall.of(Caller.ANONYMOUS, CallRights.UNRESTRICTED, acks(group, partitionIds));
    }

    private static AckCall callOf(int items) {
        return call("g", LongStream.generate(() -> 7L).limit(items).toArray());
    }

    private static List<Ack> acks(String group, long... partitionIds) {
        return Arrays.stream(partitionIds).mapToObj(partitionId -> Ack.of("t", partitionId, group, null)).toList();
    }
}
