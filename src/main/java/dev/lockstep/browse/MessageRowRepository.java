package dev.lockstep.browse;

import dev.lockstep.browse.MessageViews.BusStatus;
import dev.lockstep.browse.MessageViews.MessageView;
import dev.lockstep.browse.MessageViews.StoredAt;
import dev.lockstep.group.SharedCursors;
import dev.lockstep.message.CancellationRepository;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.ReservedPayload;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.security.PayloadCipher;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** The columns of a message that lists, searches and details show, and how they are read. */
@NullMarked
@ApplicationScoped
public class MessageRowRepository {
    /** The status of a cancelled message, whatever its groups have done. */
    static final String CANCELLED = "cancelled";
    static final String BYTES = PayloadRows.MESSAGE + " + octet_length(transaction_id)";

    /** Message {@code m} in partition {@code p} of queue {@code q}, with {@link #PROGRESS}; the payload is an expression. */
    static final String COLUMNS = """
        select m.message_id, m.transaction_id, hashtextextended(m.transaction_id, 0) as hash, m.partition_id, q.id as queue_id,
               q.name as queue, p.name as partition, q.namespace, q.task, q.priority, m.message_offset, %s as payload, m.trace_id,
               m.producer_sub, m.created_at, m.encrypted, m.only_group, m.headers, m.priority as own_priority, m.expires_at, f.*,
               exists (select from lockstep.dead_letter d where d.partition_id = m.partition_id and d.message_offset = m.message_offset
                       and d.message_offset >= 0) as dead
        """;

    static final String PROGRESS = """
        cross join lateral (
            select count(*) filter (where c.consumer_group <> '__QUEUE_MODE__') as groups,
                   count(*) filter (where c.consumer_group <> '__QUEUE_MODE__' and c.has_settled) as consumed,
                   coalesce(bool_or(c.consumer_group = '__QUEUE_MODE__'), false) as queue_mode,
                   coalesce(bool_or(c.consumer_group = '__QUEUE_MODE__' and c.has_settled), false) as queue_mode_consumed,
                   coalesce(bool_or(c.consumer_group = '__QUEUE_MODE__' and c.until is not null), false) as queue_mode_leased,
                   max(c.until) as leased_until
            from (select k.consumer_group, %s as has_settled, %s as until
                  from lockstep.cursor k where k.partition_id = m.partition_id offset 0) c) f
        """.formatted(SharedCursors.hasSettled("k", "m"), SharedCursors.leasedUntil("k", "m", "clock_timestamp()"));

    @Inject
    private PayloadCipher cipher;

    /** A message with the columns that its response does not show. */
    record Row(MessageView view, long queueId, MessageStatus.Progress progress) {
    }

    Row read(ResultSet row, ReservedPayload reserved, UUID tenant, Function<Instant, String> createdAt) throws SQLException {
        Instant leasedUntil = Columns.instant(row, "leased_until");
        MessageStatus.Progress progress = new MessageStatus.Progress(row.getBoolean("dead"), row.getInt("groups"), row.getInt("consumed"),
            row.getBoolean("queue_mode"), row.getBoolean("queue_mode_consumed"), leasedUntil != null, row.getBoolean("queue_mode_leased"));
        MessageStatus queueStatus = progress.queueStatus();
        String onlyGroup = row.getString("only_group");
        boolean isCancelled = CancellationRepository.NO_GROUP.equals(onlyGroup);
        Function<MessageStatus, String> shown = status -> isCancelled ? CANCELLED : status.wireName();
        UUID id = Columns.uuid(row, "message_id");
        long offset = row.getLong("message_offset");
        String queue = row.getString("queue");
        String partition = row.getString("partition");
        String stored = reserved.textOrNull();
        boolean encrypted = row.getBoolean("encrypted");
        String payload = stored == null || !encrypted ? stored
            : cipher.decryptJson(stored, new PayloadCipher.Place(tenant, queue, partition, id));
        MessageView view = new MessageView(id, row.getString("transaction_id"), "%016x".formatted(row.getLong("hash")), payload,
            Columns.uuid(row, "trace_id"), row.getString("producer_sub"), createdAt.apply(Columns.instant(row, "created_at")), offset,
            queue, partition, row.getString("partition_id"), shown.apply(progress.status()),
            queueStatus == null ? null : shown.apply(queueStatus), new BusStatus(progress.consumed(), progress.groups()),
            queue + "/" + partition, row.getString("namespace"), row.getString("task"), row.getLong("priority"), stored != null,
            WireTime.millis(leasedUntil), encrypted, new StoredAt(offset, 0), isCancelled ? null : onlyGroup, row.getString("headers"),
            row.getObject("own_priority", Integer.class), WireTime.micros(Columns.instant(row, "expires_at")));
        return new Row(view, row.getLong("queue_id"), progress);
    }
}
