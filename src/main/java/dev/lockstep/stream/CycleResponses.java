package dev.lockstep.stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.lockstep.push.PushResponses.ItemResponse;
import dev.lockstep.stream.StreamParser.Cycle;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The response to a cycle that was not refused. */
@NullMarked
public final class CycleResponses {
    private CycleResponses() {
    }

    /**
     * The result of a cycle's ack.
     *
     * @param count how many messages this cycle has settled
     * @param dlq whether the acked message is now a dead letter
     */
    public record AckResponse(boolean success, long count, @JsonProperty("lease_released") boolean leaseReleased, boolean dlq) {
    }

    /**
     * The result of a cycle that was applied, or of a flush that had nothing to do.
     *
     * @param noop true if nothing was applied, otherwise absent
     * @param ack null if the cycle has none
     */
    public record CycleResponse(boolean success, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean noop,
            @JsonProperty("query_id") UUID queryId, @JsonProperty("partition_id") String partitionId, String queueName,
            @JsonProperty("state_ops_applied") int stateOperations, @JsonProperty("push_results") List<ItemResponse> pushes,
            @JsonProperty("ack_result") @Nullable AckResponse ack) {
        static CycleResponse applied(Cycle cycle, String queue, List<ItemResponse> pushes, @Nullable AckResponse ack) {
            return new CycleResponse(true, null, cycle.queryId(), Long.toString(cycle.partitionId()), queue, cycle.state().size(), pushes,
                    ack);
        }

        static CycleResponse passedBy(Cycle cycle, String queue) {
            return new CycleResponse(true, true, cycle.queryId(), Long.toString(cycle.partitionId()), queue, 0, List.of(), null);
        }
    }
}
