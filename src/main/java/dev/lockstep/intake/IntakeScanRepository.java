package dev.lockstep.intake;

import dev.lockstep.intake.IntakeRow.Destination;
import dev.lockstep.intake.IntakeScan.Waiting;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.RowReader;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first rows of each queue in the intake. One statement finds the queues and their rows, so that no transaction commits in
 * between. The writer of a row only helps to find its queue, and has no say in the order.
 */
@NullMarked
@ApplicationScoped
public class IntakeScanRepository extends PipelineRepository {
    /** Crash recovery resets the statistics, and each dump replaces the row of the limits. */
    private static final String ROWS_OF_NEWS = """
        , waiting as materialized (
            select queue_id, min(id) as first, min(id) filter (where turn is null) as first_new, min(turn) as turn,
                ceil(%d.0 / count(*) over ())::int as share
            from (select queue_id, id, null::bigint as turn from news
                  union all
                  select * from unnest(?, ?) with ordinality as k (queue_id, id, turn)) a
            group by queue_id)
        select s.snapshot, s.history, w.queue_id, w.first_new, w.share, r.ids, r.sizes
        from (select pg_current_snapshot()::text as snapshot,
                  concat_ws(' ', extract(epoch from pg_postmaster_start_time()), extract(epoch from pg_stat_get_bgwriter_stat_reset_time()),
                      (select l.xmin from lockstep.intake_limit l where l.id)) as history
              offset 0) s
        left join waiting w on true
        left join lateral (
            select array_agg(i.id order by i.id) as ids, array_agg(i.bytes order by i.id) as sizes
            from (select i.id, %s as bytes
                  from lockstep.intake i
                  where i.queue_id = w.queue_id and i.id >= w.first
                    and not exists (select from unnest(?, ?) as x (queue_id, name)
                                    where x.queue_id = i.queue_id and x.name = coalesce(i.partition_name, '') offset 0)
                  order by i.id limit w.share + 1) i) r on true
        order by w.turn, w.first""".formatted(Round.MAX_ROWS, IntakeRepository.BYTES);

    /** Jumps from queue to queue in the index. */
    private static final String ALL = """
        with recursive news as (
            (select queue_id, id from lockstep.intake order by queue_id, id limit 1)
            union all
            select f.* from news n
            cross join lateral (select queue_id, id from lockstep.intake where queue_id > n.queue_id order by queue_id, id limit 1) f)
        """ + ROWS_OF_NEWS;

    /** The same for each transaction that has ended since an earlier snapshot. So a bulk costs no more than a single row. */
    private static final String SINCE = """
        with recursive ended as (
            select e.*
            from (select ?::text::pg_snapshot as earlier offset 0) s
            cross join lateral (
                select pg_snapshot_xmax(s.earlier) as low, pg_snapshot_xmax(pg_current_snapshot()) as high
                union all
                select x, (x::text::bigint + 1)::text::xid8 from pg_snapshot_xip(s.earlier) x
                where pg_visible_in_snapshot(x, pg_current_snapshot())) e),
        news as (
            select e.high, f.* from ended e
            cross join lateral (select i.writer, i.queue_id, i.id from lockstep.intake i where i.writer >= e.low and i.writer < e.high
                                order by i.writer, i.queue_id + 0, i.id + 0 limit 1) f
            union all
            select n.high, f.* from news n
            cross join lateral (select i.writer, i.queue_id, i.id from lockstep.intake i
                                where (i.writer, i.queue_id + 0) > (n.writer, n.queue_id) and i.writer < n.high
                                order by i.writer, i.queue_id + 0, i.id + 0 limit 1) f)
        """ + ROWS_OF_NEWS;

    /**
     * Looks at the queues that have got rows since an earlier scan, and at those that have bounds.
     *
     * @param earlier null to scan all queues
     * @param bounds by queue, the lowest id that its rows may have had at the earlier scan
     */
    IntakeScan scan(@Nullable IntakeScan earlier, Map<Long, Long> bounds, List<Destination> without) {
        List<Waiting> queues = new ArrayList<>();
        RowReader<IntakeScan> reader = row -> {
            if (row.getObject("queue_id") != null) {
                queues.add(new Waiting(row.getLong("queue_id"),
                    Objects.requireNonNullElse(Columns.longOrNull(row, "first_new"), Long.MAX_VALUE), row.getInt("share"),
                    Objects.requireNonNullElse(Columns.longs(row, "ids"), List.of()),
                    Objects.requireNonNullElse(Columns.longs(row, "sizes"), List.of())));
            }
            return new IntakeScan(row.getString("snapshot"), row.getString("history"), queues);
        };
        Object[] values = Stream.concat(Stream.ofNullable(earlier).map(IntakeScan::snapshot),
            Stream.of(SqlArray.bigints(bounds.keySet()), SqlArray.bigints(bounds.values()), SqlArray.bigints(without, Destination::queueId),
                SqlArray.texts(without, Destination::partition))).toArray();
        IntakeScan scan = select(earlier == null ? ALL : SINCE, reader, values).list().getFirst();
        return earlier == null || scan.history().equals(earlier.history()) ? scan : scan(null, bounds, without);
    }
}
