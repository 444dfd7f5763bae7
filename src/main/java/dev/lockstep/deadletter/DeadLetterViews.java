package dev.lockstep.deadletter;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonRawValue;
import dev.lockstep.platform.rest.Page;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What responses show of dead letters. */
@NullMarked
public final class DeadLetterViews {
    private DeadLetterViews() {
    }

    /**
     * A page of dead letters, the newest failure first.
     *
     * @param total of all pages
     */
    public record DeadLetterList(List<DeadLetterView> messages, long total, Page pagination) {
    }

    /**
     * A dead letter.
     *
     * @param createdAt when its message was stored
     * @param data the payload as JSON text, shown under both its names
     * @param skipReason why an operator skipped the message, empty if nobody said; null if the group gave it up
     */
    public record DeadLetterView(UUID id, String queue, @Nullable String partition, String partitionId, String createdAt,
            String consumerGroup, long offset, UUID messageId, String transactionId, @JsonRawValue String data,
            @Nullable String errorMessage, @Nullable String skipReason, long retryCount, String failedAt,
            @JsonInclude(JsonInclude.Include.NON_NULL) @JsonRawValue @Nullable String headers,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer priority) {
        @JsonProperty
        @JsonRawValue
        public String payload() {
            return data;
        }
    }

    /** @param topErrors of the newest ones, by signature */
    public record DeadLetters(long totalMessages, long affectedPartitions, List<TopError> topErrors) {
    }

    public record TopError(String error, long count) {
    }
}
