package dev.lockstep.claim;

import dev.lockstep.claim.Claims.MessageRow;
import dev.lockstep.message.AttributesRepository;
import dev.lockstep.message.CancellationRepository;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.ConcurrentChangeException;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.ReservedPayload;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.security.PayloadCipher;
import dev.lockstep.platform.security.PayloadCipher.Place;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;

/** Reads and decrypts the messages that are delivered. */
@NullMarked
@ApplicationScoped
public class ClaimedMessageRepository {
    /** 0 for a message that never expires, and for one that its group gets although it has expired. */
    private static final String TTL = """
        case when expires_at > now() then greatest(1, ceil(1000 * extract(epoch from expires_at - statement_timestamp()))::bigint)
            else 0 end as ttl""";

    private static final String OF_RANGES = """
        select m.*
        from unnest(?, ?, ?) as a (partition_id, first, last)
        cross join lateral (
            select partition_id, message_offset, message_id, transaction_id, payload, created_at, encrypted, trace_id, producer_sub,
                trace_context, headers, only_group, %s
            from lockstep.message where partition_id = a.partition_id and message_offset between a.first and a.last
            order by message_offset offset 0) m""".formatted(TTL);

    private static final String OF_OFFSETS = """
        select m.partition_id, m.message_offset, m.message_id, m.transaction_id, m.payload, m.created_at, m.encrypted, m.trace_id,
            m.producer_sub, m.trace_context, m.headers, %s
        from unnest(?) as a (message_offset)
        cross join lateral (select * from lockstep.message where partition_id = ? and message_offset = a.message_offset offset 0) m"""
        .formatted(TTL);

    private static final String FIRST_LARGE = """
        select m.message_offset, m.bytes
        from unnest(?, ?) as a (first, last)
        cross join lateral (
            select message_offset, %s as bytes
            from lockstep.message where partition_id = ? and message_offset between a.first and a.last offset 0) m
        where m.bytes >= %d order by m.message_offset limit 1""".formatted(PayloadRows.MESSAGE, MessageMemory.LARGE);

    record Large(long offset, long bytes) {
    }

    @Inject
    private PayloadCipher cipher;

    /** Adds the statement that finds the first large message of a claim. It reads no payload. */
    Rows<Large> firstLarge(Pipeline pipeline, Claim claim) {
        List<Claim> runs = claim.runs().toList();
        return pipeline.query(FIRST_LARGE, row -> new Large(row.getLong("message_offset"), row.getLong("bytes")),
            SqlArray.bigints(runs, Claim::deliverFrom), SqlArray.bigints(runs, Claim::end), claim.partitionId());
    }

    /**
     * Adds the statement that reads the batches of ordered partitions. It fails as contention if a message was cancelled after it was
     * chosen, which happens to the first pop of a group: that has no cursor to lock.
     */
    Rows<MessageRow> read(Pipeline pipeline, Claims claims) {
        return pipeline.query(OF_RANGES, PayloadRows.ofClaim((row, stored) -> {
            if (CancellationRepository.NO_GROUP.equals(row.getString("only_group"))) {
                throw new ConcurrentChangeException("a message was cancelled while it was being claimed");
            }
            long partitionId = row.getLong("partition_id");
            return message(row, stored, row.getLong("ttl"),
                (id, payload) -> cipher.decryptForConsumer(payload, claims.place(partitionId, id)));
        }), claims.batches());
    }

    /** Adds the statement that reads single messages. */
    public Rows<MessageRow> read(Pipeline pipeline, Candidate partition, List<Long> offsets) {
        return offsets.isEmpty() ? Rows.none() : pipeline.query(OF_OFFSETS,
            PayloadRows.ofClaim((row, stored) -> message(row, stored, row.getLong("ttl"), (id, payload) ->
                cipher.decryptForConsumer(payload, new Place(partition.tenant(), partition.queue(), partition.partition(), id)))),
            SqlArray.bigints(offsets), partition.partitionId());
    }

    /** @param decrypt for the payload of an encrypted message, by its id */
    public static MessageRow message(ResultSet row, ReservedPayload payload, long ttlMillis,
                                     BiFunction<UUID, String, Optional<String>> decrypt) throws SQLException {
        UUID id = Columns.uuid(row, "message_id");
        String stored = payload.text();
        return new MessageRow(row.getLong("partition_id"), row.getLong("message_offset"), id, row.getString("transaction_id"),
            row.getBoolean("encrypted") ? decrypt.apply(id, stored).orElse(null) : stored, Columns.instant(row, "created_at"),
            AttributesRepository.read(row), ttlMillis);
    }
}
