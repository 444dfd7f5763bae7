package dev.lockstep.ack;

import dev.lockstep.ack.AckState.MessageKey;
import dev.lockstep.ack.AckState.Open;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.Cursors;
import dev.lockstep.cursor.LeaseId;
import dev.lockstep.cursor.OpenMessageWriteRepository;
import dev.lockstep.group.SharedCursors;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Sql;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.database.TransactionIds;
import dev.lockstep.step.Ack;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Locks and reads the open messages that acks name. They are locked after their cursor, in the order of their keys. */
@NullMarked
public final class OpenMessageRepository {
    private static final String ACKED = """
        (select i.*, m.message_offset, m.priority
         from unnest(?, ?, ?, ?) as i (partition_id, consumer_group, transaction_id, token)
         cross join lateral (select s.message_offset, s.priority from lockstep.message s where %s offset 0) m
         order by i.partition_id, i.consumer_group collate "C", m.message_offset) a"""
        .formatted(TransactionIds.same("s", "i.partition_id", "i.transaction_id"));

    /** An ack under a lost lease does not wait for the consumer that has the message now. */
    private static final String LOCK = """
        select a.transaction_id, o.*
        from %s
        cross join lateral (
            select o.partition_id, o.consumer_group, o.message_offset, o.lease_id, o.due_at, o.failures,
                o.attempts > 0 or o.failures > 0 or o.lease_id is not null as was_delivered
            from lockstep.open_message o where %s and (a.token is null or o.lease_id = a.token) for update) o"""
        .formatted(ACKED, OpenMessageWriteRepository.SAME);

    private static final String SETTLED = Sql.of("""
        select a.partition_id, a.consumer_group, a.transaction_id, a.message_offset
        from ${acked} cross join lateral ${cursor} c
        where c.scanned is not null and ${hasSettled}""")
        .with("acked", ACKED)
        .with("cursor", Cursors.NEWEST)
        .with("hasSettled", SharedCursors.hasSettled("c", "a"))
        .text();

    private OpenMessageRepository() {
    }

    /** Adds the statement that locks and reads the open messages of acks. The result is filled once the pipeline has run. */
    static Map<MessageKey, List<Open>> lock(Pipeline pipeline, List<Ack> acks) {
        Map<MessageKey, List<Open>> open = new HashMap<>();
        if (!acks.isEmpty()) {
            pipeline.query(LOCK, row -> {
                MessageKey key = key(row);
                return open.computeIfAbsent(key, _ -> new ArrayList<>()).add(new Open(key.cursor(), row.getLong("message_offset"),
                    Columns.uuid(row, "lease_id"), Columns.instant(row, "due_at"), row.getLong("failures"),
                    row.getBoolean("was_delivered")));
            }, acked(acks));
        }
        return open;
    }

    /** Adds the statement that reads the offsets of the acked messages that are already settled. */
    static Map<MessageKey, Set<Long>> settled(Pipeline pipeline, List<Ack> acks) {
        Map<MessageKey, Set<Long>> settled = new HashMap<>();
        pipeline.query(SETTLED, row -> settled.computeIfAbsent(key(row), _ -> new HashSet<>()).add(row.getLong("message_offset")),
            acked(acks));
        return settled;
    }

    private static Object[] acked(List<Ack> acks) {
        // each row finds all messages with its transactionId
        Set<List<Object>> seen = new HashSet<>();
        List<Ack> rows = acks.stream().filter(ack -> seen.add(List.of(MessageKey.of(ack), Objects.toString(ack.leaseId(), "")))).toList();
        Map<String, Optional<UUID>> tokens = new HashMap<>();
        return new Object[] {SqlArray.bigints(rows, Ack::partitionId), SqlArray.texts(rows, Ack::consumerGroup),
            SqlArray.texts(rows, Ack::transactionId), SqlArray.uuids(rows, ack -> Optional.ofNullable(ack.leaseId())
                .flatMap(lease -> tokens.computeIfAbsent(lease, _ -> LeaseId.parse(lease).map(LeaseId::token))).orElse(null))};
    }

    private static MessageKey key(ResultSet row) throws SQLException {
        return new MessageKey(new CursorKey(row.getLong("partition_id"), row.getString("consumer_group")), row.getString("transaction_id"));
    }
}
