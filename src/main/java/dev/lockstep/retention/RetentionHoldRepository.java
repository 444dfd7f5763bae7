package dev.lockstep.retention;

import dev.lockstep.group.Backlog;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.step.Ack;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Finds the groups that retention waits for. The result does not depend on the clock, so it holds until the tables change. */
@NullMarked
@ApplicationScoped
public class RetentionHoldRepository extends PipelineRepository {
    /**
     * Retention waits for the groups that have a cursor on a partition or are registered on its queue, whatever their filters are. Without
     * those that lag, it would delete up to {@code passed}. That is the furthest position of any group, or the end of the log if the queue
     * keeps nothing without readers.
     */
    private static final String HOLDS = """
        with part as materialized (
            select p.id, p.queue_id, p.log_start, p.next_offset, p.created_at, p.last_created_at, q.keep_without_readers
            from lockstep.queue q join lockstep.partition p on p.queue_id = q.id
            where q.retention_enabled and q.completed_retention_seconds > 0
        ), reader as materialized (
            select p.id, c.consumer_group as name from part p join lockstep.cursor c on c.partition_id = p.id
            union
            select p.id, g.name from part p join lockstep.consumer_group g on g.queue_id = p.queue_id
            union
            select p.id, '%s' from part p join lockstep.groupless_queue l on l.queue_id = p.queue_id
        ), place as materialized (
            select p.id, p.queue_id, r.name, p.keep_without_readers, p.next_offset, c.committed is not null as has_cursor,
                least(%s, o.first_open) as next_read,
                greatest(g.registered_at, c.last_consumed_at, c.lease_until, c.not_before, f.failed_at, o.due_at) as active_at
            from reader r
            join part p on p.id = r.id
            left join lockstep.consumer_group g on g.queue_id = p.queue_id and g.name = r.name
            left join lockstep.cursor c on c.partition_id = p.id and c.consumer_group = r.name
            left join lockstep.failed_attempt f on f.partition_id = p.id and f.consumer_group = r.name
            cross join lateral (
                select min(o.message_offset) as first_open, max(o.due_at) as due_at from lockstep.open_message o
                where c.scanned is not null and o.partition_id = p.id and o.consumer_group = r.name and o.message_offset >= p.log_start) o
        ), held as (
            select a.queue_id, a.name, max(a.active_at) as active_at, min(case when a.next_read < a.passed then (
                select m.created_at from lockstep.message m
                where m.partition_id = a.id and m.message_offset >= a.next_read and m.message_offset < a.passed
                order by m.message_offset limit 1) end) as oldest_at
            from (select *, case when keep_without_readers then max(next_read) filter (where has_cursor) over (partition by id)
                                 else next_offset end as passed from place) a
            group by a.queue_id, a.name
        )
        select h.queue_id, h.name, h.oldest_at, greatest(h.active_at, h.oldest_at) as quiet_since,
            h.oldest_at + make_interval(secs => least(q.completed_retention_seconds, 3155760000)) as deletable_at
        from held h join lockstep.queue q on q.id = h.queue_id
        where h.oldest_at is not null""".formatted(Ack.QUEUE_MODE, Backlog.NEXT_READ);

    public List<RetentionHold> all() {
        return searchQueues(HOLDS, row -> new RetentionHold(row.getLong("queue_id"), row.getString("name"),
            Columns.instant(row, "oldest_at"), Columns.instant(row, "deletable_at"), Columns.instant(row, "quiet_since"))).list();
    }
}
