package dev.lockstep.observe;

import dev.lockstep.group.AtWork;
import dev.lockstep.message.StoredMessages;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Conditions;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.Listed;
import dev.lockstep.queue.QueueFilter;
import dev.lockstep.queue.QueueLabel;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Reads who uses queues now: leases, groups, partitions that are written. Nothing is locked. */
@ApplicationScoped
public class LoadRepository extends PipelineRepository {
    private static final int MAX_WORKERS = 10_000;

    private static final String LEASES = """
        select q.name as queue, c.consumer_group, count(*) as partitions, count(distinct c.lease_id) + sum(o.leases)::bigint as leases,
               sum(greatest(c.lease_end - c.committed, o.messages))::bigint as messages,
               round(extract(epoch from clock_timestamp() - min(c.lease_acquired_at)))::bigint as held_seconds,
               min(least(c.lease_until, o.until)) as next_expiry, max(greatest(c.attempt_count, o.attempts)) as attempts,
               sum(c.total_consumed - o.unsettled)::bigint as consumed, max(c.last_consumed_at) as consumed_at,
               sum(count(distinct c.lease_id) + sum(o.leases)) over ()::bigint as all_leases, sum(count(*)) over ()::bigint as all_partitions,
               sum(sum(greatest(c.lease_end - c.committed, o.messages))) over ()::bigint as all_messages
        from lockstep.queue q
        join lockstep.partition p on p.queue_id = q.id
        join lockstep.cursor c on c.partition_id = p.id and (%s or c.scanned is not null)
        cross join lateral (
            select count(*) as unsettled, count(*) filter (where live) as messages, count(distinct lease_id) filter (where live) as leases,
                   min(due_at) filter (where live) as until, max(attempts) filter (where live) as attempts
            from (select o.*, %s as live from lockstep.open_message o
                  where c.scanned is not null and o.partition_id = c.partition_id and o.consumer_group = c.consumer_group) o) o
        where (c.scanned is null or o.messages > 0) and q.tenant = ?%%s
        group by q.name, c.consumer_group
        order by messages desc, q.name, c.consumer_group
        limit ?""".formatted(AtWork.cursor("c", "clock_timestamp()"), AtWork.openMessage("o", "statement_timestamp()"));

    private static final String PARTITION_USE = """
        select q.name, q.namespace, q.task, count(p.id) as partitions,
               count(*) filter (where p.last_created_at > n.now - interval '1 hour') as live1h,
               count(*) filter (where p.last_created_at > n.now - interval '1 day') as live24h,
               count(*) filter (where p.last_created_at > n.now - interval '7 days') as live7d,
               count(*) filter (where p.created_at > n.now - interval '1 day') as created24h,
               min(p.last_created_at) filter (where p.next_offset > 0) as oldest,
               max(p.last_created_at) filter (where p.next_offset > 0) as newest,
               coalesce(sum(%s), 0)::bigint as retained
        from lockstep.queue q
        cross join (select clock_timestamp() as now) n
        left join lockstep.partition p on p.queue_id = q.id
        where q.tenant = ?%%s
        group by q.id, q.name, q.namespace, q.task
        order by partitions desc, q.name
        limit ?""".formatted(StoredMessages.count("p"));

    private static final String GROUPS = """
        select q.%s as label, count(*) as groups
        from lockstep.queue q
        join (select p.queue_id, c.consumer_group as name from lockstep.partition p join lockstep.cursor c on c.partition_id = p.id
              group by p.queue_id, c.consumer_group
              union
              select queue_id, name from lockstep.consumer_group) g on g.queue_id = q.id
        where q.tenant = ? and g.name <> '__QUEUE_MODE__'%s
        group by 1""";

    /**
     * A group on a queue.
     *
     * @param leases live ones, each of one pop
     * @param messages under them and not settled yet
     * @param heldSeconds since the oldest of them was taken; a work queue knows only its last pop
     * @param deliveryAttempts of the batch that was delivered most often
     * @param totalConsumed on the leased partitions, ever
     */
    public record Worker(String queue, String consumerGroup, long leases, long partitions, long messages, long heldSeconds,
                         String nextExpiry, long deliveryAttempts, long totalConsumed, String lastConsumedAt) {
    }

    /**
     * A queue.
     *
     * @param live1h partitions written in the last hour
     * @param created24h partitions created in the last day
     * @param oldestWriteAt the last write of the partition that has not been written for the longest time
     * @param retained messages
     */
    public record PartitionUse(String queue, String namespace, String task, long partitions, long live1h, long live24h, long live7d,
                               long created24h, String oldestWriteAt, String newestWriteAt, long retained) {
    }

    /** The live leases of each group on each queue, those with the most messages first. The sums include those that are not listed. */
    record Leased(Listed<Worker> workers, long leases, long partitions, long messages) {
    }

    Leased leases(UUID tenant, QueueFilter filter) {
        record Row(Worker worker, long leases, long partitions, long messages) {
        }
        Conditions asked = filter.conditions();
        List<Row> rows = searchQueues(LEASES.formatted(asked.sql()), row -> new Row(new Worker(row.getString("queue"),
            row.getString("consumer_group"), row.getLong("leases"), row.getLong("partitions"), row.getLong("messages"), row.getLong("held_seconds"),
            millis(row, "next_expiry"), row.getLong("attempts"), row.getLong("consumed"), millis(row, "consumed_at")),
            row.getLong("all_leases"), row.getLong("all_partitions"), row.getLong("all_messages")),
            asked.between(List.of(tenant), MAX_WORKERS + 1)).list();
        Listed<Worker> workers = Listed.of(rows.stream().map(Row::worker).toList(), MAX_WORKERS);
        return rows.stream().findFirst().map(any -> new Leased(workers, any.leases(), any.partitions(), any.messages()))
            .orElse(new Leased(workers, 0, 0, 0));
    }

    /** How many partitions of each queue are written, the queues with the most partitions first. */
    List<PartitionUse> partitionUse(UUID tenant, QueueFilter filter, long limit) {
        Conditions asked = filter.conditions();
        return searchQueues(PARTITION_USE.formatted(asked.sql()), row -> new PartitionUse(row.getString("name"), row.getString("namespace"),
            row.getString("task"), row.getLong("partitions"), row.getLong("live1h"), row.getLong("live24h"), row.getLong("live7d"),
            row.getLong("created24h"), millis(row, "oldest"), millis(row, "newest"), row.getLong("retained")),
            asked.between(List.of(tenant), limit)).list();
    }

    /** How many named groups read the queues of each label. Labels without any are absent. */
    Map<String, Long> groups(UUID tenant, QueueFilter filter, QueueLabel label) {
        Conditions asked = filter.conditions();
        Map<String, Long> groups = new HashMap<>();
        searchQueues(GROUPS.formatted(label.column(), asked.sql()), row -> groups.put(row.getString("label"), row.getLong("groups")),
            asked.between(List.of(tenant)));
        return groups;
    }

    private static String millis(ResultSet row, String column) throws SQLException {
        return WireTime.millis(Columns.instant(row, column));
    }
}
