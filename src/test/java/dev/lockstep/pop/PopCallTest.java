package dev.lockstep.pop;

import static dev.lockstep.claim.DeliverySamples.OTHER_TENANT;
import static dev.lockstep.claim.DeliverySamples.TENANT;
import static dev.lockstep.claim.DeliverySamples.autoAcking;
import static dev.lockstep.claim.DeliverySamples.leasing;
import static dev.lockstep.claim.DeliverySamples.request;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.claim.DeliverySamples;
import dev.lockstep.claim.PopRequest;
import dev.lockstep.claim.PopRequest.Subscription;
import dev.lockstep.group.SubscriptionMode;
import dev.lockstep.limit.Limits;
import dev.lockstep.platform.batch.Batches;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PopCallTest {
    private static final Subscription NEW = new Subscription(SubscriptionMode.NEW, null);

    @Test
    void sharesABatchWithPopsOfOtherPartitions() {
        assertTrue(Batches.canShare(call(request(1, 1), 7), call(request(5, 3), 8, 9), call(leasing(request(1, 1), 90), 10),
            call(new PopRequest(1, 1, true, 1, DeliverySamples.G, false, 0, NEW, false), 11)));
        assertFalse(Batches.canShare(call(request(1, 1), 7), call(request(1, 2), 8, 7)));
    }

    @Test
    void runsBesideOtherPopsUnlessTheyHaveItsWorkQueueOrItsLimit() {
        List<Limits.Key> limit = List.of(new Limits.Key(1, "g", null, "", ""));

        assertTrue(Batches.canRunAtOnce(call(request(1, 1), 7).under(limit), call(request(1, 1), 8)));
        assertFalse(Batches.canRunAtOnce(call(request(1, 1), 7).under(limit), call(request(1, 1), 8).under(limit)));
        assertFalse(Batches.canRunAtOnce(call(request(1, 1), 7).sharing(Set.of(7L)), call(request(1, 1), 7).sharing(Set.of(7L))));
    }

    @Test
    void sharesNoBatchWithPopsOfAnotherKind() {
        PopCall pop = call(request(1, 1), 7);

        assertFalse(Batches.canShare(pop, call(autoAcking(request(1, 1)), 8)));
        assertFalse(Batches.canShare(pop, call(new PopRequest(1, 1, false, 1, "other", false, 0, NEW, false), 8)));
        assertFalse(Batches.canShare(pop, call(new PopRequest(1, 1, false, 1, DeliverySamples.G, false, 0, NEW, true), 8)));
        assertFalse(Batches.canShare(pop, call(new PopRequest(1, 1, false, 1, DeliverySamples.G, false, 0,
            new Subscription(SubscriptionMode.ALL, null), false), 8)));
        assertFalse(Batches.canShare(pop, new PopCall(OTHER_TENANT, request(1, 1), List.of(8L), limit -> List.of())));
    }

    @Test
    void sharesABatchUpToItsLimitOfMessages() {
        int limit = PopCall.MAX_MESSAGES_OF_BATCH;

        assertTrue(Batches.canShare(limit, call(request(limit - 1, 1), 7), call(request(1, 1), 8)));
        assertFalse(Batches.canShare(limit, call(request(limit - 1, 1), 7), call(request(2, 1), 8)));
    }

    @Test
    void fitsABatchIfItAsksForFewMessages() {
        assertTrue(call(request(PopCall.MAX_BATCHED_MESSAGES, 1), 7).fitsBatch());
        assertFalse(call(request(PopCall.MAX_BATCHED_MESSAGES + 1, 1), 7).fitsBatch());
        assertFalse(call(request(Integer.MAX_VALUE, 1), 7).fitsBatch());
    }

    private static PopCall call(PopRequest request, long... partitionIds) {
        return new PopCall(TENANT, request, Arrays.stream(partitionIds).boxed().toList(), limit -> List.of());
    }
}
