package dev.lockstep.deadletter;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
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
     * @param total of all pages; in a search, of this one
     * @param next where a search goes on
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record DeadLetterList(List<DeadLetterView> messages, long total, Page pagination, @JsonUnwrapped @Nullable Searched search,
                                 @Nullable String next) {
    }

    /**
     * What one call of a search has read.
     *
     * @param unreadable dead letters that might match, but whose payloads cannot be read
     */
    public record Searched(AppliedFilter filter, long searched, long unreadable) {
    }

    /** The filter of a search as it was sent. Nodes of 1.9.0 ignore it in a query, so clients look for this confirmation. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record AppliedFilter(@Nullable String where, @Nullable String payloadContains) {
    }

    /**
     * A dead letter.
     *
     * @param createdAt when its message was stored
     * @param data the payload as JSON text, shown under both its names
     * @param errorDetail the causes of the error, and the first frames of a handler's exception
     * @param skipReason why an operator skipped the message, empty if nobody said; null if the group gave it up
     */
    public record DeadLetterView(UUID id, String queue, @Nullable String partition, String partitionId, String createdAt,
            String consumerGroup, long offset, UUID messageId, String transactionId, @JsonRawValue String data,
            @Nullable String errorMessage, @Nullable String errorDetail, @Nullable String skipReason, long retryCount, String failedAt,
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
