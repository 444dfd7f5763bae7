package dev.lockstep.retention;

import dev.lockstep.group.Backlog;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.step.Ack;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Finds the groups that retention waits for. The result does not depend on the clock, so it holds until the tables change. */
@NullMarked
@ApplicationScoped
public class RetentionHoldRepository extends PipelineRepository {
    /** Divides the partitions into ranges of ids that one statement reads well within its deadline. */
    private static final String RANGES = """
        select min(id) as first_id, max(id) as last_id
        from (select p.id, row_number() over (order by p.id) / 50000 as page
              from lockstep.queue q join lockstep.partition p on p.queue_id = q.id and p.next_offset > p.log_start
              where q.retention_enabled and q.completed_retention_seconds > 0) a
        group by page""";

    /**
     * Chooses the partitions that may have the oldest unread message of a group, with one look at each. Those where all cursors are at the
     * end matter only to groups without a cursor. If they have the same readers, and lie between the same starts of groups, the one with
     * the oldest message stands for all.
     */
    static final String CHOSEN = """
        with retained as materialized (
            select q.id,
                array(select g.name from lockstep.consumer_group g where g.queue_id = q.id
                      union all select '%s' from lockstep.groupless_queue l where l.queue_id = q.id) as readers,
                array(select g.start_at from lockstep.consumer_group g where g.queue_id = q.id and g.mode <> 'all' order by 1) as starts
            from lockstep.queue q where q.retention_enabled and q.completed_retention_seconds > 0)
        select (min(array[(
            select (date_part('epoch', m.created_at) * 1000000)::bigint from lockstep.message m
            where m.partition_id = p.id and m.message_offset >= p.log_start order by m.message_offset limit 1), p.id]))[2] as id
        from retained q
        join lockstep.partition p on p.queue_id = q.id and p.id between ? and ? and p.next_offset > p.log_start
        cross join lateral (
            select bit_xor(hashtextextended(c.consumer_group, 0)) as readers,
                count(*) filter (where c.consumer_group = any (q.readers)) as registered,
                bool_or(c.committed + 1 < p.next_offset or c.scanned is not null) as lags
            from lockstep.cursor c where c.partition_id = p.id) c
        where c.lags or c.registered < cardinality(q.readers)
        group by q.id, c.readers, width_bucket(p.created_at, q.starts),
            case when c.lags or width_bucket(p.created_at, q.starts) <> width_bucket(p.last_created_at, q.starts) then p.id end"""
        .formatted(Ack.QUEUE_MODE);

    /**
     * Retention waits for the groups that have a cursor on a partition or are registered on its queue, whatever their filters are. Without
     * those that lag, it would delete up to {@code passed}. That is the furthest position of any group, or the end of the log if the queue
     * keeps nothing without readers.
     */
    static final String HOLDS = """
        with part as materialized (
            select p.id, p.queue_id, p.log_start, p.next_offset, p.created_at, p.last_created_at, q.keep_without_readers
            from unnest(?) as a (id)
            cross join lateral (select * from lockstep.partition where id = a.id offset 0) p
            join lockstep.queue q on q.id = p.queue_id
        ), reader as materialized (
            select p.id, c.consumer_group as name from part p
            cross join lateral (select consumer_group from lockstep.cursor where partition_id = p.id offset 0) c
            union
            select p.id, g.name from part p join lockstep.consumer_group g on g.queue_id = p.queue_id
            union
            select p.id, '%s' from part p join lockstep.groupless_queue l on l.queue_id = p.queue_id
        ), place as materialized (
            select p.id, p.queue_id, r.name, p.keep_without_readers, p.next_offset, c.committed is not null as has_cursor,
                least(%s, o.first_open) as next_read,
                greatest(g.registered_at, f.failed_at, o.due_at) as active_at
            from reader r
            join part p on p.id = r.id
            left join lockstep.consumer_group g on g.queue_id = p.queue_id and g.name = r.name
            left join lateral (select * from lockstep.cursor where partition_id = p.id and consumer_group = r.name offset 0) c on true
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
        ), activity as materialized (
            select p.queue_id, c.consumer_group as name,
                max(greatest(c.last_consumed_at, c.lease_until, c.not_before, f.failed_at)) as active_at
            from lockstep.partition p
            join lockstep.cursor c on c.partition_id = p.id
                and c.consumer_group = any (array(select distinct name from held where oldest_at is not null))
            left join lockstep.failed_attempt f on f.partition_id = p.id and f.consumer_group = c.consumer_group
            where p.queue_id = any (array(select distinct queue_id from held where oldest_at is not null))
            group by p.queue_id, c.consumer_group
        )
        select h.queue_id, h.name, h.oldest_at, greatest(h.active_at, a.active_at, h.oldest_at) as quiet_since,
            h.oldest_at + make_interval(secs => least(q.completed_retention_seconds, 3155760000)) as deletable_at
        from held h join lockstep.queue q on q.id = h.queue_id
        left join activity a on a.queue_id = h.queue_id and a.name = h.name
        where h.oldest_at is not null""".formatted(Ack.QUEUE_MODE, Backlog.NEXT_READ);

    private record Range(long firstId, long lastId) {
    }

    public List<RetentionHold> all() {
        List<Long> chosen = new ArrayList<>();
        for (Range range : searchQueues(RANGES, row -> new Range(row.getLong("first_id"), row.getLong("last_id"))).list()) {
            chosen.addAll(searchQueues(CHOSEN, row -> row.getLong("id"), range.firstId(), range.lastId()).list());
        }
        return searchQueues(HOLDS, row -> new RetentionHold(row.getLong("queue_id"), row.getString("name"),
            Columns.instant(row, "oldest_at"), Columns.instant(row, "deletable_at"), Columns.instant(row, "quiet_since")),
            SqlArray.bigints(chosen)).list();
    }
}
