package dev.lockstep.message;

import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.TransactionIds;
import org.jspecify.annotations.NullMarked;

/**
 * Cancels stored messages. A cancelled message keeps its offset, and its {@code only_group} is a name that no group can have. Deliveries,
 * deduplication and bundles therefore treat it like a message for another group.
 */
@NullMarked
public final class CancellationRepository {
    /** The {@code only_group} of a cancelled message. */
    public static final String NO_GROUP = "";

    private static final String LOCK = "select from (select ?::bigint as id) a cross join lateral %s p"
        .formatted(Newest.locked("lockstep.partition", "id", "a.id", "for update"));

    /** A message that expires would become a dead letter. */
    private static final String CANCEL = """
        update lockstep.message m
        set only_group = '', expires_at = null
        from (select ctid as place from lockstep.message where partition_id = ? and message_offset = ? offset 0) found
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
        from (select ?::bigint as id, ?::bigint as only_group_end) a cross join lateral %s newest
        where p.ctid = newest.place and p.only_group_end < a.only_group_end""".formatted(Newest.narrow("lockstep.partition", "id", "a.id"));

    private CancellationRepository() {
    }

    /** SQL for the condition that a row of {@code message} is not cancelled. */
    public static String isNotCancelled(String message) {
        return message + ".only_group is distinct from ''";
    }

    /** Adds the statement that locks a partition against pushes, retention, and the creation of cursors. */
    public static void lock(Pipeline pipeline, long partitionId) {
        pipeline.query(LOCK, row -> true, partitionId);
    }

    /** Adds the statements that cancel a message. Its partition and all cursors on it are locked. */
    public static void cancel(Pipeline pipeline, long partitionId, long offset) {
        pipeline.update(CANCEL, partitionId, offset);
        pipeline.update(MARK, partitionId, offset + 1);
    }

    /** Adds the statement that hides purged messages from deduplication, which sees them until their rows are deleted. */
    public static void cancelPurged(Pipeline pipeline, long partitionId, String transactionId) {
        pipeline.update(CANCEL_PURGED, partitionId, transactionId);
    }
}
