package dev.lockstep.retention;

import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.DELETE;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Keeps the ids of removed messages for the dedup window of their queue. */
@NullMarked
@ApplicationScoped
public class RemovedMessageRepository extends PipelineRepository {
    /** The dedup window of the queue {@code q}. */
    static final String WINDOW = "make_interval(secs => least(q.dedup_window_seconds, 100000000000))";

    /** The dedup window of the partition {@code a.partition_id}; no row if it was dropped. */
    private static final String OF_PARTITION = """
        (select %s as span from %s p join lockstep.queue q on q.id = p.queue_id offset 0)"""
        .formatted(WINDOW, Newest.of("lockstep.partition", "id", "a.partition_id"));

    private static final String KEEP = """
        insert into lockstep.removed_message (partition_id, message_offset, message_id, transaction_id, created_at, due_at)
        select m.partition_id, m.message_offset, m.message_id, m.transaction_id, m.created_at, m.created_at + w.span
        from unnest(?, ?, ?) as a (partition_id, first, after_last)
        cross join lateral %s w
        cross join lateral (
            select s.partition_id, s.message_offset, s.message_id, s.transaction_id, s.created_at
            from lockstep.message s
            where s.partition_id = a.partition_id and s.message_offset >= a.first and s.message_offset < a.after_last
              and s.only_group is null and s.created_at > (select clock_timestamp()) - w.span
            offset 0) m""".formatted(OF_PARTITION);

    private static final String LOCK_DUE = """
        select a.partition_id, a.message_offset, coalesce(a.created_at + w.span, a.due_at) as ends_at,
            coalesce(a.created_at + w.span <= statement_timestamp(), true) as has_ended
        from (select r.partition_id, r.message_offset, r.created_at, r.due_at from lockstep.removed_message r
              where r.due_at <= statement_timestamp()
              order by r.due_at offset ? limit ?
              for update skip locked) a
        left join lateral %s w on true""".formatted(OF_PARTITION);

    private static final String DELETE = """
        delete from lockstep.removed_message r
        using unnest(?, ?) as a (partition_id, message_offset)
        where r.partition_id = a.partition_id and r.message_offset = a.message_offset""";

    private static final String POSTPONE = """
        update lockstep.removed_message r
        set due_at = a.due_at
        from unnest(?, ?, ?) as a (partition_id, message_offset, due_at)
        where r.partition_id = a.partition_id and r.message_offset = a.message_offset""";

    private record Due(long partitionId, long offset, Instant endsAt, boolean hasEnded) {
    }

    /** Adds the statement that keeps the ids of the messages that are about to be deleted. */
    void keep(Pipeline pipeline, List<RetentionDecision> decisions) {
        keep(pipeline, SqlArray.bigints(decisions, decision -> decision.partition().id()),
            SqlArray.bigints(decisions, decision -> decision.partition().logStart()), SqlArray.bigints(decisions, RetentionDecision::to));
    }

    /** The same for a range of each partition. */
    void keep(Pipeline pipeline, SqlArray partitionIds, SqlArray from, SqlArray until) {
        pipeline.update(KEEP, partitionIds, from, until);
    }

    /** Deletes some ids whose window has ended, and returns whether there may be more. */
    boolean deleteEnded(int skipped, int limit) {
        Rows<Due> due = select(LOCK_DUE, row -> new Due(row.getLong("partition_id"), row.getLong("message_offset"),
            Columns.instant(row, "ends_at"), row.getBoolean("has_ended")), skipped, limit);
        Pipeline writing = new Pipeline();
        List<Due> ended = due.list().stream().filter(Due::hasEnded).toList();
        if (!ended.isEmpty()) {
            writing.update(DELETE, SqlArray.bigints(ended, Due::partitionId), SqlArray.bigints(ended, Due::offset));
        }
        List<Due> prolonged = due.list().stream().filter(one -> !one.hasEnded()).toList();
        if (!prolonged.isEmpty()) {
            writing.update(POSTPONE, SqlArray.bigints(prolonged, Due::partitionId), SqlArray.bigints(prolonged, Due::offset),
                SqlArray.instants(prolonged, Due::endsAt));
        }
        run(writing);
        return due.count() == limit;
    }
}
