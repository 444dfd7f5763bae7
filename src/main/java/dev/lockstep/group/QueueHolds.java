package dev.lockstep.group;

import org.jspecify.annotations.NullMarked;

/** SQL for how long {@code delayedProcessing} and {@code windowBuffer} hold a backlog back on purpose. */
@NullMarked
public final class QueueHolds {
    /**
     * Extends {@link Backlog} with {@code released}, which has a row for each backlog on a queue with such an option. The row says when the
     * first message became deliverable, and has the sum of both options as {@code delay}. Both are in microseconds.
     *
     * <p>A window ends with each pause between pushes that is longer than the window. If only the last push counted, a producer that pushes
     * now and then would hide that nobody consumes. So a few instants, ever farther from the first message, are probed for such a pause.
     */
    public static final String RELEASED = """
        , holding as materialized (
            select id, make_interval(secs => least(delayed_processing, 3155760000)) as delay,
                make_interval(secs => least(window_buffer, 3155760000)) as quiet, window_buffer > 0 as has_window
            from lockstep.queue where delayed_processing > 0 or window_buffer > 0
        ), released as materialized (
            select b.partition_id, b.consumer_group, (extract(epoch from q.delay + q.quiet) * 1000000)::bigint as delay,
                (extract(epoch from greatest(f.at + q.delay, case when q.has_window then q.quiet + greatest(f.at, coalesce((
                    select before.created_at
                    from generate_series(0, 16) k
                    cross join lateral (select lockstep.first_offset_since(p.id, b.next_read, p.next_offset,
                        f.at + q.quiet * 2 ^ k) as place
                        where extract(epoch from q.quiet) * 2 ^ k < extract(epoch from p.last_created_at - f.at) offset 0) n
                    cross join lateral (select m.created_at from lockstep.message m
                        where m.partition_id = p.id and m.message_offset >= n.place order by m.message_offset limit 1) behind
                    cross join lateral (select m.created_at from lockstep.message m
                        where m.partition_id = p.id and m.message_offset < n.place order by m.message_offset desc limit 1) before
                    where behind.created_at > before.created_at + q.quiet
                    limit 1), p.last_created_at)) end)) * 1000000)::bigint as released
            from holding q
            join backlog b on b.queue_id = q.id and b.unsettled > 0
            join part p on p.id = b.partition_id
            cross join lateral (select %s as at offset 0) f
        )""".formatted(Backlog.OLDEST);

    private QueueHolds() {
    }
}
