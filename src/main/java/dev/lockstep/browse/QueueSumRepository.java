package dev.lockstep.browse;

import dev.lockstep.group.Cohorts;
import dev.lockstep.group.PlainQueues;
import dev.lockstep.platform.database.Conditions;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Sql;
import dev.lockstep.queue.QueueFilter;
import dev.lockstep.queue.QueueLabel;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Adds up what {@link QueueBrowseRepository} lists, over any number of queues. Nothing is locked. */
@NullMarked
@ApplicationScoped
public class QueueSumRepository extends PipelineRepository {
    private static final String OF_INTRICATE = Cohorts.of(PlainQueues.OTHERS).forSums() + BacklogRepository.SLOWEST_OF_QUEUE + """

        select t.queue_id, t.partitions, t.total, coalesce(s.unsettled, t.unread), s.leased
        from %s t left join slowest s on s.queue_id = t.queue_id""".formatted(QueueBrowseRepository.PARTITION_SUMS);

    /**
     * Each row of the sums has its queue. The joins are full ones only because those cannot be nested loops, which PostgreSQL chooses for a
     * label or tenant that its statistics do not know yet, however many queues it has.
     */
    private static final String SUMS = """

        select ${columns}, count(*) as queues, coalesce(sum(t.partitions), 0)::bigint as partitions,
            coalesce(sum(t.total), 0)::bigint as total, coalesce(sum(t.unsettled), 0)::bigint as unsettled,
            coalesce(sum(t.leased), 0)::bigint as leased, coalesce(sum(d.dead_letters), 0)::bigint as dead_letters
        from (select q.id, q.name, q.namespace, q.task from lockstep.queue q where q.tenant = ?${conditions}) q
        full join (select queue_id, partitions, stored as total, unsettled, 0 as leased from plain_queue
                   union all (${ofIntricate})) t on t.queue_id = q.id
        full join (select queue_id, count(*) as dead_letters from lockstep.dead_letter
                   where queue_id in (select queue_id from wanted_queue) group by queue_id) d on d.queue_id = q.id
        ${grouping}""";

    private static final String LABELS =
        "count(distinct nullif(q.namespace, '')) as namespaces, count(distinct nullif(q.task, '')) as tasks";

    private static final String BYTES =
        "coalesce(sum(case when t.total > 0 then t.total * %s end), 0)::bigint".formatted(QueueBrowseRepository.MEAN_BYTES);

    /** What some queues hold, each as its slowest group sees it. */
    public record Sum(long queues, long partitions, QueueCounts messages) {
        private static Sum of(ResultSet row) throws SQLException {
            return new Sum(row.getLong("queues"), row.getLong("partitions"), QueueBrowseRepository.counts(row));
        }
    }

    /** All queues of a filter, and how many different namespaces and tasks they have. */
    public record Total(Sum sum, long namespaces, long tasks) {
    }

    /**
     * The queues with one namespace, task or name.
     *
     * @param label empty for those without one
     * @param retainedBytes estimated; 0 unless it was asked for
     */
    public record Labelled(String label, Sum sum, long retainedBytes) {
    }

    public Total total(UUID tenant, QueueFilter filter) {
        return searchQueues(sql(filter, LABELS, ""), row -> new Total(Sum.of(row), row.getLong("namespaces"), row.getLong("tasks")),
            values(tenant, filter)).list().getFirst();
    }

    /** In the order of the labels. */
    public List<Labelled> byLabel(UUID tenant, QueueFilter filter, QueueLabel label) {
        return byLabel(tenant, filter, label, "0");
    }

    /** The same with their bytes, which costs a look at some messages of each queue. */
    public List<Labelled> withBytes(UUID tenant, QueueFilter filter, QueueLabel label) {
        return byLabel(tenant, filter, label, BYTES);
    }

    private List<Labelled> byLabel(UUID tenant, QueueFilter filter, QueueLabel label, String bytes) {
        String columns = "q.%s collate \"C\" as label, %s as bytes".formatted(label.column(), bytes);
        return searchQueues(sql(filter, columns, "group by 1 order by 1"),
            row -> new Labelled(row.getString("label"), Sum.of(row), row.getLong("bytes")), values(tenant, filter)).list();
    }

    private static String sql(QueueFilter filter, String columns, String grouping) {
        Conditions asked = filter.conditions();
        return PlainQueues.among(BacklogRepository.partitions(asked)) + Sql.of(SUMS)
            .with("columns", columns)
            .with("ofIntricate", OF_INTRICATE)
            .with("conditions", asked.sql())
            .with("grouping", grouping)
            .text();
    }

    private static Object[] values(UUID tenant, QueueFilter filter) {
        Conditions asked = filter.conditions();
        return asked.between(List.of(tenant), asked.between(List.of(tenant)));
    }
}
