package dev.lockstep.ack;

import dev.lockstep.ack.AckState.AckedPartition;
import dev.lockstep.platform.security.CallRights;
import dev.lockstep.platform.security.Right;
import dev.lockstep.step.Ack;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Checks the right to consume on the queues that the transaction of the acks has read. The route has checked it before, but since then a
 * partition may have been created, or a failover may have given its id to another.
 */
@NullMarked
public final class AckRights {
    private AckRights() {
    }

    /** For a batch, which leaves a call that is not allowed to its own transaction. */
    public static boolean allow(CallRights rights, UUID tenant, List<Ack> acks, AckState state) {
        return rights.hasEverywhere(Right.CONSUME) || queues(tenant, acks, state).allMatch(queue -> rights.has(Right.CONSUME, queue));
    }

    /** @throws dev.lockstep.platform.error.Refusal forbidden */
    public static void require(CallRights rights, UUID tenant, List<Ack> acks, AckState state) {
        if (!rights.hasEverywhere(Right.CONSUME)) {
            queues(tenant, acks, state).forEach(queue -> rights.requireStored(Right.CONSUME, queue, "partition"));
        }
    }

    private static Stream<String> queues(UUID tenant, List<Ack> acks, AckState state) {
        return acks.stream().map(ack -> state.partitions().get(ack.partitionId())).filter(Objects::nonNull)
            .filter(partition -> partition.tenant().equals(tenant)).map(AckedPartition::queue);
    }
}
