package dev.lockstep.stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The responses of the routes with which a runner finds idle partitions and claims them. */
@NullMarked
public final class IdleClaimResponses {
    private IdleClaimResponses() {
    }

    /** @param next where the next page begins; null on the last one */
    public record ListingResponse(boolean success, List<Shard> partitions, @Nullable String next) {
    }

    /** @param updatedAt of its newest row */
    public record Shard(@JsonProperty("partition_id") String partitionId, String partition, String queue,
                        @JsonProperty("updated_at") String updatedAt) {
    }

    /** @param leaseId empty if nothing was claimed */
    public record ClaimResponse(boolean success, @JsonProperty("lease_id") String leaseId, @JsonProperty("lease_seconds") long leaseSeconds,
                                @JsonProperty("now_ms") long nowMillis, List<AskedPartition> partitions) {
    }

    /**
     * What a claim has found.
     *
     * @param partition empty if it is missing
     * @param leaseExpiresAt absent unless it was claimed
     */
    public record AskedPartition(@JsonProperty("partition_id") String partitionId, String partition, String status,
            @JsonProperty("lease_expires_at") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String leaseExpiresAt) {
    }
}
