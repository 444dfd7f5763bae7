package dev.lockstep.retention;

import dev.lockstep.message.CancellationRepository;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Planner;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.database.TransactionIds;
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

    /**
     * Adds to the rows {@code wanted} the dedup window of their partitions, and the instant of the oldest push that may still be judged
     * there: one that waits in the intake or the buffer. No row if the partition was dropped.
     */
    private static final String WINDOWS = """
        , place as materialized (
            select a.partition_id, q.id as queue_id, %s as span, (
                select b.pushed_at from lockstep.buffered_message b
                where b.tenant = q.tenant and b.queue_name = q.name and b.partition_name = p.name order by b.id limit 1) as buffered_at
            from (select distinct partition_id from wanted) a
            cross join lateral %s p
            cross join lateral (select * from lockstep.queue where id = p.queue_id offset 0) q),
        incoming as materialized (
            select k.queue_id, (select i.pushed_at from lockstep.intake i where i.queue_id = k.queue_id order by i.id limit 1) as pushed_at
            from (select distinct queue_id from place) k),
        windows as materialized (
            select p.partition_id, p.span, least((select clock_timestamp()), p.buffered_at, i.pushed_at) as oldest_push
            from place p join incoming i on i.queue_id = p.queue_id)
        """.formatted(WINDOW, Newest.of("lockstep.partition", "id", "a.partition_id"));

    /** The column {@code created_at} gets the start of the window. */
    private static final String KEEP = """
        insert into lockstep.removed_message (partition_id, message_offset, message_id, transaction_id, created_at, due_at)
        with wanted as materialized (select * from unnest(?, ?, ?) as a (partition_id, first, after_last))
        %s
        select m.partition_id, m.message_offset, m.message_id, m.transaction_id, m.since, m.since + w.span
        from wanted a
        join windows w on w.partition_id = a.partition_id
        cross join lateral (
            select s.partition_id, s.message_offset, s.message_id, s.transaction_id, coalesce(s.window_from, s.created_at) as since
            from lockstep.message s
            where s.partition_id = a.partition_id and s.message_offset >= a.first and s.message_offset < a.after_last
              and s.only_group is null and w.span > '0' and coalesce(s.window_from, s.created_at) > w.oldest_push - w.span
            offset 0) m""".formatted(WINDOWS);

    /** An id that only a waiting push needs is looked at again a minute later. */
    private static final String LOCK_DUE = """
        with wanted as materialized (
            select r.partition_id, r.message_offset, r.created_at, r.due_at from lockstep.removed_message r
            where r.due_at <= statement_timestamp()
            order by r.due_at offset ? limit ?
            for update skip locked)
        %s
        select a.partition_id, a.message_offset,
            case when a.created_at + w.span > statement_timestamp() then a.created_at + w.span
                 else statement_timestamp() + interval '1 minute' end as ends_at,
            coalesce(a.created_at + w.span <= w.oldest_push, true) as has_ended
        from wanted a left join windows w on w.partition_id = a.partition_id""".formatted(WINDOWS);

    private static final String DELETE = """
        delete from lockstep.removed_message r
        using unnest(?, ?) as a (partition_id, message_offset)
        where %s and r.message_offset = a.message_offset"""
        .formatted(Planner.lookUp("r.partition_id", "a.partition_id"));

    private static final String POSTPONE = """
        update lockstep.removed_message r
        set due_at = a.due_at
        from unnest(?, ?, ?) as a (partition_id, message_offset, due_at)
        where %s and r.message_offset = a.message_offset"""
        .formatted(Planner.lookUp("r.partition_id", "a.partition_id"));

    /** Waits for the job that moves the ids of purged messages here. */
    private static final String LOCK_PURGED = "select from lockstep.purged_range where partition_id = ? for update";

    private static final String FREE = """
        delete from lockstep.removed_message r
        using (select ?::bigint as partition_id, ?::text as transaction_id) a
        where %s""".formatted(TransactionIds.same("r", "a.partition_id", "a.transaction_id"));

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

    /** Adds the statements after which no removed or purged message of a locked partition makes a push of this id a duplicate. */
    public static void free(Pipeline pipeline, long partitionId, String transactionId) {
        pipeline.query(LOCK_PURGED, row -> true, partitionId);
        CancellationRepository.cancelPurged(pipeline, partitionId, transactionId);
        pipeline.update(FREE, partitionId, transactionId);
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
