package dev.lockstep.message;

import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.database.TransactionIds;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Cancels stored messages. A cancelled message keeps its offset, and its {@code only_group} is a name that no group can have. Deliveries,
 * deduplication and bundles therefore treat it like a message for another group.
 */
@NullMarked
public final class CancellationRepository {
    /** The {@code only_group} of a cancelled message. */
    public static final String NO_GROUP = "";

    private static final String LOCK = "select from (select id from unnest(?) as i (id) order by id) a cross join lateral %s p"
        .formatted(Newest.locked("lockstep.partition", "id", "a.id", "for update"));

    /** A message that expires would become a dead letter. */
    private static final String CANCEL = """
        update lockstep.message m
        set only_group = '', expires_at = null
        from unnest(?, ?) as a (partition_id, message_offset)
        cross join lateral (select s.ctid as place from lockstep.message s
                            where s.partition_id = a.partition_id and s.message_offset = a.message_offset offset 0) found
        where m.ctid = found.place""";

    private static final String CANCEL_PURGED = """
        update lockstep.message m
        set only_group = ''
        from (select ?::bigint as id, ?::text as transaction_id) a
        cross join lateral %s p
        cross join lateral (select s.ctid as place, s.message_offset from lockstep.message s where %s offset 0) found
        where m.ctid = found.place and found.message_offset < p.log_start"""
        .formatted(Newest.narrow("lockstep.partition", "id", "a.id", "log_start"), TransactionIds.same("s", "a.id", "a.transaction_id"));

    private static final String MARK = """
        update lockstep.partition p
        set only_group_end = a.only_group_end
        from unnest(?, ?) as a (id, only_group_end) cross join lateral %s newest
        where p.ctid = newest.place and p.only_group_end < a.only_group_end""".formatted(Newest.narrow("lockstep.partition", "id", "a.id"));

    private CancellationRepository() {
    }

    /** SQL for the condition that a row of {@code message} is not cancelled. */
    public static String isNotCancelled(String message) {
        return message + ".only_group is distinct from ''";
    }

    /** Adds the statement that locks partitions against pushes, retention, and the creation of cursors. */
    public static void lock(Pipeline pipeline, Collection<Long> partitionIds) {
        pipeline.query(LOCK, row -> true, SqlArray.bigints(partitionIds));
    }

    /** Adds the statements that cancel messages. Their partitions and all cursors on them are locked. */
    public static void cancel(Pipeline pipeline, Collection<MessageKey> messages) {
        if (!messages.isEmpty()) {
            Map<Long, Long> ends = messages.stream().collect(Collectors.toMap(MessageKey::partitionId, one -> one.offset() + 1, Math::max));
            pipeline.update(CANCEL, SqlArray.bigints(messages, MessageKey::partitionId), SqlArray.bigints(messages, MessageKey::offset));
            pipeline.update(MARK, SqlArray.bigints(ends.keySet()), SqlArray.bigints(ends.values()));
        }
    }

    /** Adds the statement that hides purged messages from deduplication, which sees them until their rows are deleted. */
    public static void cancelPurged(Pipeline pipeline, long partitionId, String transactionId) {
        pipeline.update(CANCEL_PURGED, partitionId, transactionId);
    }
}
