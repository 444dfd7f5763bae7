package dev.lockstep.observe;

import dev.lockstep.group.SharedCursors;
import dev.lockstep.message.StoredMessages;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Conditions;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.rest.Window;
import dev.lockstep.queue.QueueFilter;
import dev.lockstep.queue.QueueLabel;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Takes and reads samples of the queues' counters, minute by minute. What happened over time is the difference of two samples. The counters
 * are sums of offsets, so a sample costs a look at each partition and cursor, and on a work queue at no more than
 * {@value QueueTotals#MAX_COUNTED} messages of each. Nothing is locked.
 */
@ApplicationScoped
public class SampleRepository extends PipelineRepository {
    /**
     * The counters of the queues that a caller has asked for, exactly as they are now. The joins are full ones only because those cannot be
     * nested loops, which PostgreSQL chooses for a label or tenant that its statistics do not know yet.
     */
    private static final String LIVE = """
        select a.*, clock_timestamp(), coalesce(p.pushed, 0), coalesce(c.consumed, 0), coalesce(p.removed, 0)
        from asked a
        full join (
            select queue_id, sum(next_offset)::bigint as pushed, sum(next_offset - %2$s)::bigint as removed
            from lockstep.partition v where queue_id in (select id from asked)
            group by queue_id) p on p.queue_id = a.id
        full join (
            select p.queue_id, sum(%1$s)::bigint as consumed
            from lockstep.partition p join lockstep.cursor c on c.partition_id = p.id
            where p.queue_id in (select id from asked)
            group by p.queue_id) c on c.queue_id = a.id""";

    /**
     * Only of queues whose counters have changed; another node may have taken the sample of this minute. On a work queue, open messages and
     * those that retention has left among gaps must be counted. Where there are more than {@code most}, the counter is that of the
     * statistics. Those may be older than the last sample, and a counter that fell and rose again would show its growth twice.
     */
    private static final String SAMPLE = """
        with known as materialized (
            select q.id, t.settled, t.removed, coalesce(t.most, 0) as most
            from lockstep.queue q left join unnest(?, ?, ?, ?) as t (id, settled, removed, most) on t.id = q.id
        ), of_partitions as (
            select k.id, sum(p.next_offset) as pushed, sum(greatest(p.log_start, p.swept_end) - x.kept) as removed,
                   bool_or(x.kept > k.most) as is_cut_off
            from known k
            join lockstep.partition p on p.queue_id = k.id
            cross join lateral (
                select case when p.swept_end <= p.log_start then 0 else (select count(*) from (
                    select from lockstep.message m
                    where m.partition_id = p.id and m.message_offset >= p.log_start and m.message_offset < p.swept_end
                    order by m.message_offset limit k.most + 1) few) end as kept offset 0) x
            group by k.id
        ), of_cursors as (
            select k.id, sum(c.total_consumed - x.open) as consumed, bool_or(x.open > k.most) as is_cut_off
            from known k
            join lockstep.partition p on p.queue_id = k.id
            join lockstep.cursor c on c.partition_id = p.id
            cross join lateral (
                select case when c.scanned is null then 0 else (select count(*) from (
                    select from lockstep.open_message o where o.partition_id = c.partition_id and o.consumer_group = c.consumer_group
                    order by o.message_offset limit k.most + 1) few) end as open offset 0) x
            group by k.id
        )
        insert into lockstep.queue_sample (queue_id, sampled_at, pushed, consumed, removed)
        select n.queue_id, date_trunc('minute', clock_timestamp()), n.pushed, n.consumed, n.removed
        from known k
        left join of_partitions p on p.id = k.id
        left join of_cursors c on c.id = k.id
        left join lateral (
            select s.pushed, s.consumed, s.removed from lockstep.queue_sample s
            where s.queue_id = k.id
            order by s.sampled_at desc
            limit 1) l on true
        cross join lateral (
            select k.id as queue_id, coalesce(p.pushed, 0) as pushed,
                   least(coalesce(c.consumed, 0), case when c.is_cut_off then greatest(k.settled, l.consumed, 0) end) as consumed,
                   least(coalesce(p.removed, 0), case when p.is_cut_off then greatest(k.removed, l.removed, 0) end) as removed) n
        where (n.pushed, n.consumed, n.removed) is distinct from (l.pushed, l.consumed, l.removed)
        order by n.queue_id
        on conflict (queue_id, sampled_at) do nothing""";

    /**
     * By how much each counter grew from one sample to the next. The last sample before the window is the start and the counters of now are
     * the end; a queue that was created in the window started at zero. Counters fall when a partition or a group is deleted: that is not
     * growth. Parameters are the tenant, those of the conditions, and from, to, from, to, from, from, from.
     */
    private static final String STEPS = """
        with asked as materialized (
            select q.id, q.name, q.namespace, q.task, q.created_at from lockstep.queue q where q.tenant = ?%s
        ), point as (
            select a.*, s.sampled_at, s.pushed, s.consumed, s.removed
            from asked a join lockstep.queue_sample s on s.queue_id = a.id and s.sampled_at > ? and s.sampled_at <= ?
            union all
            select a.*, b.sampled_at, b.pushed, b.consumed, b.removed
            from asked a
            cross join lateral (
                select s.sampled_at, s.pushed, s.consumed, s.removed from lockstep.queue_sample s
                where s.queue_id = a.id and s.sampled_at <= ?
                order by s.sampled_at desc
                limit 1) b
            union all
            """ + LIVE.formatted(SharedCursors.settledCount("c"), StoredMessages.count("v")) + """

            where clock_timestamp() <= ?::timestamptz + interval '1 minute'
        ), step as (
            select p.name, p.namespace, p.task, p.sampled_at,
                   greatest(p.pushed - coalesce(lag(p.pushed) over w, b.pushed), 0) as pushed,
                   greatest(p.consumed - coalesce(lag(p.consumed) over w, b.consumed), 0) as consumed,
                   greatest(p.removed - coalesce(lag(p.removed) over w, b.removed), 0) as removed
            from point p
            cross join lateral (
                select case when p.created_at > ? then 0 else p.pushed end as pushed,
                       case when p.created_at > ? then 0 else p.consumed end as consumed,
                       case when p.created_at > ? then 0 else p.removed end as removed) b
            window w as (partition by p.id order by p.sampled_at)
        )
        """;

    private static final String SERIES = STEPS + """
        select date_bin(make_interval(mins => ?), sampled_at - interval '1 microsecond', timestamptz '2000-01-01 00:00:00+00') as bucket,
               sum(pushed)::bigint as pushed, sum(consumed)::bigint as consumed, sum(removed)::bigint as removed
        from step
        where sampled_at > ? and pushed + consumed + removed > 0
        group by bucket
        order by bucket""";

    private static final String BY_QUEUE = STEPS + """
        select name, namespace, task, sum(pushed)::bigint as pushed, sum(consumed)::bigint as consumed,
               sum(removed)::bigint as removed
        from step
        where sampled_at > ?
        group by name, namespace, task
        order by sum(pushed) + sum(consumed) + sum(removed) desc, name
        limit ?""";

    private static final String BY_LABEL = """
        select %s collate "C" as label, sum(pushed)::bigint as pushed, sum(consumed)::bigint as consumed, sum(removed)::bigint as removed
        from step
        where sampled_at > ?
        group by 1
        order by 1""";

    /** How many messages were pushed, settled (by each group that settled them) and removed by retention. */
    public record Growth(long pushed, long consumed, long removed) {
        static final Growth NONE = new Growth(0, 0, 0);

        private static Growth of(ResultSet row) throws SQLException {
            return new Growth(row.getLong("pushed"), row.getLong("consumed"), row.getLong("removed"));
        }

        static Growth sum(Collection<Bucket> buckets) {
            return buckets.stream().map(Bucket::growth).reduce(NONE, Growth::plus);
        }

        Growth plus(Growth other) {
            return new Growth(pushed + other.pushed, consumed + other.consumed, removed + other.removed);
        }
    }

    /** The growth of all queues in a bucket of the window. */
    record Bucket(Instant start, Growth growth) {
    }

    /** The growth of a queue in the window. */
    record QueueGrowth(String queue, String namespace, String task, Growth growth) {
    }

    /** Takes a sample of each queue whose counters have changed since the last one. Returns the time until the next full minute. */
    Duration sample(List<QueueTotals> totals) {
        Pipeline pipeline = Pipeline.ofIndexedSearches().joiningQueues();
        pipeline.update(SAMPLE,
            SqlArray.bigints(totals, QueueTotals::queueId), SqlArray.bigints(totals, QueueTotals::settled),
            SqlArray.bigints(totals, QueueTotals::removed), SqlArray.bigints(totals, QueueTotals::worthCounting));
        Rows<Long> millis = pipeline.query("select ceil(60000 - extract(milliseconds from clock_timestamp()))::bigint as millis",
            row -> row.getLong("millis"));
        run(pipeline);
        return Duration.ofMillis(millis.first().orElseThrow());
    }

    /**
     * Deletes samples that are older than an instant, those of one hour at a time.
     *
     * @return whether there may be more
     */
    boolean deleteOld(Instant before) {
        Instant oldest = entities.createQuery("select min(s.sampledAt) from QueueSample s", Instant.class).getSingleResult();
        if (oldest == null || !oldest.isBefore(before)) {
            return false;
        }
        Instant hourLater = oldest.plus(Duration.ofHours(1));
        entities.createQuery("delete from QueueSample s where s.sampledAt < :end")
            .setParameter("end", hourLater.isBefore(before) ? hourLater : before).executeUpdate();
        return true;
    }

    Window window(QueueFilter filter) {
        return Window.of(filter.from(), filter.to(), now());
    }

    /** Buckets in which nothing happened are left out. */
    List<Bucket> series(UUID tenant, QueueFilter filter, Window window) {
        Conditions asked = filter.conditions();
        return searchQueues(SERIES.formatted(asked.sql()), row -> new Bucket(Columns.instant(row, "bucket"), Growth.of(row)),
            asked.between(List.of(tenant), bounds(window, window.bucketMinutes(), window.from()))).list();
    }

    /** The queues with the largest growth, in this order. */
    List<QueueGrowth> byQueue(UUID tenant, QueueFilter filter, Window window, int limit) {
        Conditions asked = filter.conditions();
        return searchQueues(BY_QUEUE.formatted(asked.sql()), row -> new QueueGrowth(row.getString("name"), row.getString("namespace"),
            row.getString("task"), Growth.of(row)), asked.between(List.of(tenant), bounds(window, window.from(), limit))).list();
    }

    /** The growth of all queues with each label, in the order of the labels. */
    Map<String, Growth> byLabel(UUID tenant, QueueFilter filter, Window window, QueueLabel label) {
        Conditions asked = filter.conditions();
        Map<String, Growth> grown = new LinkedHashMap<>();
        searchQueues(STEPS.formatted(asked.sql()) + BY_LABEL.formatted(label.column()), row -> grown.put(row.getString("label"), Growth.of(row)),
            asked.between(List.of(tenant), bounds(window, window.from())));
        return grown;
    }

    private static Object[] bounds(Window window, Object... more) {
        List<Object> values = new ArrayList<>(List.of(window.from(), window.to(), window.from(), window.to(), window.from(),
            window.from(), window.from()));
        values.addAll(Arrays.asList(more));
        return values.toArray();
    }
}
