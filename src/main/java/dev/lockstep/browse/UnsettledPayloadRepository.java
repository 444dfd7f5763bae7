package dev.lockstep.browse;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.ReservedPayload;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.rest.Page;
import dev.lockstep.platform.security.PayloadCipher;
import dev.lockstep.queue.Queue;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Adds the payloads to a page of unsettled messages. */
@NullMarked
@ApplicationScoped
public class UnsettledPayloadRepository extends PipelineRepository {
    private static final int MAX_PAYLOAD_BYTES = 256 * 1024;

    private static final String PAYLOADS = """
        select a.place, m.message_id, m.encrypted,
          case when sum(octet_length(m.payload)) over (order by a.place) <= ? then m.payload end as payload
        from unnest(?::bigint[], ?::bigint[]) with ordinality a(partition_id, message_offset, place)
        left join lateral (
          select m.message_id, m.encrypted, m.payload from lockstep.message m
          where m.partition_id = a.partition_id and m.message_offset = a.message_offset and octet_length(m.payload) <= ? offset 0) m on true
        order by a.place""";

    @Inject
    private PayloadCipher cipher;

    /** @param data null if the payload is too long, if the page has enough bytes, or if the message has just been removed */
    public record UnsettledMessage(@JsonUnwrapped DeliveryStatus status, @JsonRawValue @Nullable String data) {
        /** Whether the payload is in the response. */
        @JsonProperty
        public boolean payloadAvailable() {
            return data != null;
        }
    }

    List<UnsettledMessage> add(Queue queue, List<DeliveryStatus> page) {
        SqlArray partitions = SqlArray.bigints(page, one -> Long.valueOf(one.partitionId()));
        SqlArray offsets = SqlArray.bigints(page, DeliveryStatus::offset);
        return PayloadRows.read(this, new Pipeline(), PAYLOADS, "coalesce(octet_length(payload), 0)",
            (row, payload) -> read(queue, page.get(row.getInt("place") - 1), row, payload),
            Page.PAYLOAD_BYTES, partitions, offsets, MAX_PAYLOAD_BYTES);
    }

    private UnsettledMessage read(Queue queue, DeliveryStatus status, ResultSet row, ReservedPayload payload) throws SQLException {
        String stored = payload.textOrNull();
        return new UnsettledMessage(status, stored == null || !row.getBoolean("encrypted") ? stored : cipher.decryptJson(stored,
            new PayloadCipher.Place(queue.tenant(), queue.name(), status.partition(), Columns.uuid(row, "message_id"))));
    }
}
