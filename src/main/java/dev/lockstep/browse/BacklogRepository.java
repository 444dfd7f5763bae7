package dev.lockstep.browse;

import dev.lockstep.browse.PartitionViews.PartitionBacklog;
import dev.lockstep.browse.QueueViews.Depth;
import dev.lockstep.browse.QueueViews.PartitionDepth;
import dev.lockstep.group.Backlog;
import dev.lockstep.group.Cohorts;
import dev.lockstep.group.GroupTraitsRepository;
import dev.lockstep.group.GroupTraitsRepository.Traits;
import dev.lockstep.group.PlainQueues;
import dev.lockstep.message.DelayedMessageRepository;
import dev.lockstep.message.StoredMessages;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Conditions;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.RowReader;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.rest.Listed;
import dev.lockstep.queue.Queue;
import dev.lockstep.queue.QueueFilter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Reads how much groups still have to settle. A queue or partition as a whole is as far behind as its slowest group; queue mode counts only
 * where no named group reads.
 */
@ApplicationScoped
public class BacklogRepository extends PipelineRepository {
    /** Partitions that the depth of a queue names at most. */
    private static final int MAX_PARTITIONS = 10_000;
    private static final int MAX_LAGS = 10_000;

    /** Follows {@link Backlog}: the largest backlog of a group on each queue. */
    static final String SLOWEST_OF_QUEUE = """
        , slowest as (
            select distinct on (queue_id) queue_id, consumer_group, unsettled, leased
            from (select queue_id, consumer_group, sum(unsettled)::bigint as unsettled, sum(leased)::bigint as leased
                  from backlog
                  group by queue_id, consumer_group) s
            order by queue_id, consumer_group = '__QUEUE_MODE__', unsettled desc
        )""";

    /** Follows {@link Backlog}: the largest backlog of a group on each partition. */
    static final String SLOWEST_OF_PARTITION = """
        , slowest as (
            select distinct on (partition_id) partition_id, next_read, unsettled, leased, retrying
            from backlog
            order by partition_id, consumer_group = '__QUEUE_MODE__', unsettled desc
        )""";

    // the sums are over all partitions, also those beyond the limit; a queue without groups has everything before it
    private static final String DEPTH = """
        , depth as materialized (
            select p.name, p.cohort, p.partitions, coalesce(b.unsettled, %s) as pending, coalesce(b.leased, 0) as processing
            from part p
            full join (select * from backlog where consumer_group = (select name from chosen)) b on b.partition_id = p.id
        ), listed as (
            select name, pending, processing from depth where partitions = 1
            union all
            select v.name, case when u.pending > 0 then %s else 0 end, 0
            from (select d.pending, unnest(h.ids) as id from cohort h join depth d on d.cohort = h.id where d.partitions > 1) u
            cross join lateral (select * from lockstep.partition where id = u.id limit 1) v
            where (u.id in (select unnest(array(
                select id from lockstep.partition where queue_id = (select queue_id from chosen_queue) order by name limit %d)))) is true
        )
        select l.name, l.pending, l.processing, t.all_pending, t.all_processing, t.partitions_pending, t.partitions_ready, t.all_partitions,
               coalesce((select g.conflation from lockstep.consumer_group g join chosen c on c.name = g.name
                         where g.queue_id = (select queue_id from part limit 1)), false) as conflation
        from (select sum(pending)::bigint as all_pending, sum(processing)::bigint as all_processing,
                     sum(partitions)::bigint as all_partitions,
                     sum(partitions) filter (where pending > 0)::bigint as partitions_pending,
                     sum(partitions) filter (where pending > processing)::bigint as partitions_ready
              from depth) t
        cross join listed l
        order by l.name
        limit ?""".formatted(Backlog.UNREAD, StoredMessages.count("v"), MAX_PARTITIONS);
    private static final String DEPTH_OF_GROUP = Cohorts.of(Backlog.OF_QUEUE).forOneGroup().forSums() + """
        , chosen as (select distinct name from queue_group)""" + DEPTH;
    private static final String DEPTH_OF_SLOWEST = Cohorts.of(Backlog.OF_QUEUE).forSums() + SLOWEST_OF_QUEUE + """
        , chosen as (select consumer_group as name from slowest)""" + DEPTH;

    private static final String LARGEST = SLOWEST_OF_PARTITION + """
        , largest as (
            select p.id, p.queue_id, p.name, coalesce(s.next_read, p.log_start) as next_read,
                   coalesce(s.unsettled, %s) as unsettled, coalesce(s.leased, 0) as leased, s.retrying
            from part p
            left join slowest s on s.partition_id = p.id
            order by unsettled desc, p.id
            limit ?
        )
        select l.id, q.name as queue, l.name as partition, l.unsettled, l.leased, l.retrying,
               round(extract(epoch from clock_timestamp() - case when l.unsettled > 0 then %s end))::bigint as lag
        from largest l
        cross join lateral (select name from lockstep.queue where id = l.queue_id offset 0) q
        order by l.unsettled desc, l.id""".formatted(Backlog.UNREAD, Backlog.firstCreated("l.id", "l.next_read"));

    private static final String LAG_OF_QUEUES = Cohorts.of(PlainQueues.OTHERS_AND_BEHIND).forAges() + """

        select queue_id, max(messages) as messages, extract(epoch from clock_timestamp() - min(oldest)) as age
        from (select b.queue_id, sum(b.unsettled) as messages, min(%s) as oldest
              from backlog b
              where b.unsettled > 0
              group by b.queue_id, b.consumer_group) g
        group by queue_id""".formatted(Backlog.OLDEST);

    private static final String SPREAD = PlainQueues.among(Backlog.OF_TENANT) + """

        select coalesce(round(avg(age)), 0)::bigint as age_avg,
               coalesce(round(percentile_cont(0.5) within group (order by age)), 0)::bigint as age_median,
               coalesce(round(min(age)), 0)::bigint as age_min, coalesce(round(max(age)), 0)::bigint as age_max,
               coalesce(round(avg(messages)), 0)::bigint as messages_avg,
               coalesce(round(percentile_cont(0.5) within group (order by messages)), 0)::bigint as messages_median,
               coalesce(min(messages), 0)::bigint as messages_min, coalesce(max(messages), 0)::bigint as messages_max
        from (%s) lag""".formatted(LAG_OF_QUEUES);

    private static final String LAGS = """
        , mean as materialized (
            select p.id, case when p.partitions > 1 then (
                select avg(extract(epoch from statement_timestamp() - %s)) * 1000
                from (select unnest(h.ids) as id) u) end as age_ms
            from cohort h join part p on p.cohort = h.id where h.is_awaited
        ), lagging as (
            select b.queue_id, b.consumer_group, b.unsettled, b.partitions, m.age_ms as mean_ms,
                extract(epoch from clock_timestamp() - (%s)) * 1000 as age_ms
            from backlog b left join mean m on m.id = b.partition_id
            where b.unsettled > 0)
        select q.name as queue, q.namespace, q.task, l.consumer_group, sum(l.partitions)::bigint as partitions,
               sum(l.unsettled)::bigint as messages, round(max(l.age_ms))::bigint as max_ms,
               round(sum(coalesce(l.mean_ms, l.age_ms) * l.partitions) / sum(l.partitions))::bigint as avg_ms
        from lagging l
        join lockstep.queue q on q.id = l.queue_id
        group by q.name, q.namespace, q.task, l.consumer_group
        order by max_ms desc nulls last, q.name, l.consumer_group
        limit ?""".formatted(Cohorts.FIRST_MESSAGE, Backlog.OLDEST);

    /**
     * How far a group lags on a queue.
     *
     * @param partitions on which it lags
     * @param offsetLag messages that it still has to settle
     * @param avgLagMs mean age of the first unsettled message of these partitions
     * @param maxLagMs the greatest of these ages
     */
    public record QueueLag(String queueName, String namespace, String task, String consumerGroup, long partitions, long offsetLag,
                           long avgLagMs, long maxLagMs) {
    }

    /**
     * How far queues are behind, over those that are.
     *
     * @param time seconds that the oldest unsettled message has waited
     * @param offset messages
     */
    public record Lag(Spread time, Spread offset) {
    }

    /** How a number is distributed over queues. */
    public record Spread(long avg, long median, long min, long max) {
    }

    @Inject
    private DelayedMessageRepository delayed;
    @Inject
    private GroupTraitsRepository traits;

    /** @param group null = the slowest one */
    Depth depth(Queue queue, String group) {
        long waiting = delayed.count(queue.id());
        Optional<Traits> registered = group == null ? Optional.empty() : traits.find(queue.tenant(), queue.name(), group);
        boolean isFiltered = registered.map(Traits::filter).isPresent();
        boolean conflates = registered.filter(Traits::conflation).isPresent();
        List<PartitionDepth> partitions = new ArrayList<>();
        RowReader<Depth> reader = row -> {
            long pending = row.getLong("pending");
            long processing = row.getLong("processing");
            partitions.add(new PartitionDepth(row.getString("name"), pending, processing, pending - processing));
            Depth depth = Depth.of(queue.name(), group, row.getLong("all_pending"), row.getLong("all_processing"),
                row.getLong("partitions_pending"), row.getLong("partitions_ready"), row.getBoolean("conflation"), partitions);
            return row.getLong("all_partitions") > MAX_PARTITIONS ? depth.cut() : depth;
        };
        Rows<Depth> rows = group == null ? search(DEPTH_OF_SLOWEST, reader, queue.id(), MAX_PARTITIONS)
            : search(DEPTH_OF_GROUP, reader, queue.id(), group, MAX_PARTITIONS);
        return rows.first().orElseGet(() -> Depth.of(queue.name(), group, 0, 0, 0, 0, conflates, partitions)).with(waiting, isFiltered);
    }

    /**
     * The partitions with the largest backlogs.
     *
     * @param queue null = all queues of the tenant
     * @param partition null = all partitions
     * @param search a part of the partition's name, in any case; null = all partitions
     */
    List<PartitionBacklog> largest(UUID tenant, String queue, String partition, String search, long limit) {
        Conditions asked = new Conditions().and("q.name = ?", queue);
        Conditions named = new Conditions().and("p.name = ?", partition).and("p.name ~ ?", NameSearch.pattern(search));
        String backlog = Cohorts.of(partitions(asked)).withoutIncoming().among("true" + named.sql()).forFirstAndLargest(limit);
        return searchQueues(backlog + LARGEST, row -> new PartitionBacklog(row.getString("queue"),
            row.getString("partition"), row.getString("id"), row.getLong("unsettled") - row.getLong("leased"), row.getLong("leased"),
            Columns.longOrNull(row, "lag"), row.getLong("retrying")),
            asked.between(List.of(tenant), named.between(List.of(), limit))).list();
    }

    /** How far the tenant's queues are behind, over those that are. */
    public Lag lag(UUID tenant) {
        return searchQueues(SPREAD, row -> new Lag(spread(row, "age"), spread(row, "messages")), tenant).list().get(0);
    }

    private static Spread spread(ResultSet row, String of) throws SQLException {
        return new Spread(row.getLong(of + "_avg"), row.getLong(of + "_median"), row.getLong(of + "_min"), row.getLong(of + "_max"));
    }

    /** Each group that lags on a queue, the one with the oldest message first. */
    public Listed<QueueLag> lags(UUID tenant, QueueFilter filter) {
        Conditions asked = filter.conditions();
        String backlog = Cohorts.of(partitions(asked)).forAges();
        return Listed.of(searchQueues(backlog + LAGS, row -> new QueueLag(row.getString("queue"), row.getString("namespace"),
            row.getString("task"), row.getString("consumer_group"), row.getLong("partitions"), row.getLong("messages"),
            row.getLong("avg_ms"), row.getLong("max_ms")), asked.between(List.of(tenant), MAX_LAGS + 1)).list(), MAX_LAGS);
    }

    static String partitions(Conditions ofQueue) {
        return "p.queue_id in (select q.id from lockstep.queue q where q.tenant = ?" + ofQueue.sql() + ")";
    }
}
