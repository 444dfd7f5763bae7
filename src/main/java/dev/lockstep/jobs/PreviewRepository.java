package dev.lockstep.jobs;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonRawValue;
import dev.lockstep.jobs.WalkRepository.Matched;
import dev.lockstep.jobs.WalkRepository.Search;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.security.PayloadCipher;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads the payloads of the jobs that a dry run shows. */
@NullMarked
@ApplicationScoped
public class PreviewRepository extends PipelineRepository {
    private static final int MAX_PAYLOAD_BYTES = 256 * 1024;
    private static final String PAYLOAD = "select payload, encrypted from lockstep.%s where partition_id = ? and %s = ?"
        + " and octet_length(payload) <= " + MAX_PAYLOAD_BYTES;
    private static final String IN_LOG = PAYLOAD.formatted("message", "message_offset");
    private static final String DELAYED = PAYLOAD.formatted("delayed_message", "message_id");

    @Inject
    private PayloadCipher cipher;

    /**
     * A job that a dry run would cancel.
     *
     * @param data its payload; null if that is hidden or too long, or if the message has just moved
     */
    public record PreviewedJob(String transactionId, String partition, @JsonRawValue @Nullable String data) {
        /** Whether the payload is in the response. */
        @JsonProperty
        public boolean payloadAvailable() {
            return data != null;
        }
    }

    PreviewedJob read(Search search, Matched found, boolean withPayload) {
        Optional<String> payload = withPayload ? payload(search, found) : Optional.empty();
        return new PreviewedJob(found.match().transactionId(), found.partition(), payload.orElse(null));
    }

    private Optional<String> payload(Search search, Matched found) {
        Match match = found.match();
        PayloadCipher.Place place = new PayloadCipher.Place(search.tenant(), search.queue(), found.partition(), match.messageId());
        boolean isDelayed = found.offset() < 0;
        return PayloadRows.read(this, new Pipeline(), isDelayed ? DELAYED : IN_LOG, "octet_length(payload)",
            (row, payload) -> row.getBoolean("encrypted") ? cipher.decryptJson(payload.text(), place) : payload.text(),
            match.partitionId(), isDelayed ? match.messageId() : found.offset()).stream().findFirst();
    }
}
