package dev.lockstep.group;

import org.jspecify.annotations.NullMarked;

/**
 * SQL that spares most of a tenant's queues the way through {@link Cohorts}, which pays only for queues with many partitions.
 *
 * <p>A queue is <em>plain</em> if it has few partitions, and the {@link Backlog} of each group is just a difference of offsets. Nothing
 * is leased, filtered, cancelled or still in the intake.
 *
 * <p>The expression {@code plain_queue} has their {@code partitions}, the {@code stored} messages, and how many are {@code unsettled} by
 * the slowest group. {@code is_behind} says whether any group has a backlog. {@code intricate_queue} has the ids of the other queues,
 * except those that have never got a message.
 */
@NullMarked
public final class PlainQueues {
    /** The condition for {@link Cohorts#of} that selects the queues that are not plain. */
    public static final String OTHERS = "p.queue_id in (select queue_id from intricate_queue)";
    /** The same with the plain queues on which a group has a backlog. */
    public static final String OTHERS_AND_BEHIND =
        "p.queue_id in (select queue_id from intricate_queue union all select queue_id from plain_queue where is_behind)";

    private static final String SQL = """
        with wanted_queue as materialized (
            select p.queue_id from (select id as queue_id from lockstep.queue) p where %s
        ), incoming_queue as materialized (
            select distinct queue_id from lockstep.intake where queue_id in (select queue_id from wanted_queue)
        ), sized_queue as materialized (
            select queue_id, count(*) as partitions, sum(next_offset - log_start)::bigint as stored,
                count(*) <= 100 and bool_and(swept_end <= log_start and only_group_end <= log_start)
                    and queue_id not in (select unnest(array(select queue_id from incoming_queue))) as is_plain
            from lockstep.partition where queue_id in (select queue_id from wanted_queue)
            group by queue_id
        ), reader as (
            select queue_id, name, max(stored) - sum(settled) as unsettled,
                bool_and(is_plain) and (bool_and(reads_all) or sum(cursors) = max(partitions)) as is_plain
            from (select s.queue_id, c.consumer_group as name, s.partitions, s.stored, 1 as cursors, true as reads_all,
                      greatest(least(c.committed + 1, p.next_offset) - p.log_start, 0) as settled,
                      c.scanned is null and c.lease_id is null and c.lease_until is null as is_plain
                  from sized_queue s
                  join lockstep.partition p on p.queue_id = s.queue_id
                  join lockstep.cursor c on c.partition_id = p.id
                  where s.is_plain
                  union all
                  select s.queue_id, g.name, s.partitions, s.stored, 0, g.mode = 'all', 0, g.message_filter is null
                  from sized_queue s join lockstep.consumer_group g on g.queue_id = s.queue_id
                  where s.is_plain) r
            group by queue_id, name
        ), judged_queue as materialized (
            select s.queue_id, s.partitions, s.stored, coalesce(r.of_named, r.of_any, s.stored)::bigint as unsettled,
                r.of_any > 0 as is_behind, s.is_plain and r.is_plain is not false as is_plain
            from sized_queue s
            full join (select queue_id, max(unsettled) filter (where name <> '__QUEUE_MODE__') as of_named, max(unsettled) as of_any,
                           bool_and(is_plain) as is_plain
                       from reader group by queue_id) r on r.queue_id = s.queue_id
        ), plain_queue as not materialized (
            select * from judged_queue where is_plain
        ), intricate_queue as materialized (
            select queue_id from judged_queue where not is_plain union select queue_id from incoming_queue
        )""";

    private PlainQueues() {
    }

    /** Begins a statement. Its parameters are those of the condition on {@code p.queue_id}. */
    public static String among(String queues) {
        return SQL.formatted(queues);
    }
}
