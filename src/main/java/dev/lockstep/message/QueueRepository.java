package dev.lockstep.message;

import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.step.Push;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.LockModeType;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Finds, locks and creates queues for configure. What a caller changes in a {@link Queue} is written at the commit. */
@ApplicationScoped
public class QueueRepository extends PipelineRepository {
    private static final int MAX_REPORTED_PARTITIONS = 10_000;

    /** The column defaults apply. A concurrent call that creates the same queue waits for this one. */
    private static final String CREATE = """
        insert into lockstep.queue (tenant, name, namespace, task) values (?, ?, '', '') on conflict (tenant, name) do nothing""";

    /** The due time is a second away: pops that still claim by the old options have finished by then. */
    private static final String CHECK_RETENTION = """
        insert into lockstep.retention_due as d (partition_id, due_at)
        select p.id, clock_timestamp() + interval '1 second'
        from lockstep.partition p
        where p.queue_id = ? and p.next_offset > p.log_start
        order by p.id
        on conflict (partition_id) do update set due_at = least(d.due_at, excluded.due_at)""";

    @Inject
    private TenantLimitRepository limits;

    /** Locks the queue until the transaction ends, so that no other call configures it. */
    Optional<Queue> lock(UUID tenant, String name) {
        return entities.createQuery("select q from Queue q where q.tenant = :tenant and q.name = :name", Queue.class)
            .setParameter("tenant", tenant).setParameter("name", name)
            .setLockMode(LockModeType.PESSIMISTIC_WRITE)
            .getResultStream().findFirst();
    }

    /** Creates the queue without labels; false if it exists already. */
    boolean create(UUID tenant, String name) {
        Pipeline pipeline = new Pipeline();
        Rows<Long> made = limits.insertQueues(pipeline, tenant, CREATE, tenant, name);
        run(pipeline);
        return made.first().orElseThrow() == 1;
    }

    /** Up to {@value #MAX_REPORTED_PARTITIONS} partitions of the queue that have messages. */
    List<Long> partitionsWithMessages(long queueId) {
        return entities.createQuery("select p.id from Partition p where p.queueId = :queue and p.nextOffset > p.logStart", Long.class)
            .setParameter("queue", queueId).setMaxResults(MAX_REPORTED_PARTITIONS).getResultList();
    }

    /** Whether the queue exists, and has {@code ordered: false}. */
    public boolean isWorkQueue(UUID tenant, String name) {
        return entities.createQuery("select q.options.ordered from Queue q where q.tenant = :tenant and q.name = :name", Boolean.class)
            .setParameter("tenant", tenant).setParameter("name", name).getResultList().contains(false);
    }

    /** Whether messages of a work queue were delivered and are not settled. */
    boolean hasMessagesInWork(long queueId) {
        return hasOpenMessages(queueId) || !entities.createQuery("""
                select c.committed from Partition p join Cursor c on c.partitionId = p.id
                where p.queueId = :queue and p.name = :name
                  and (c.leaseUntil > instant or c.notBefore > instant and c.committed + 1 >= p.logStart)""", Long.class)
            .setParameter("queue", queueId).setParameter("name", Push.DEFAULT_PARTITION).setMaxResults(1).getResultList().isEmpty();
    }

    private boolean hasOpenMessages(long queueId) {
        return !entities.createQuery("""
                select o.attempts from Partition p join OpenMessage o on o.partitionId = p.id
                where p.queueId = :queue and p.name = :name and o.attempts > 0 and o.messageOffset >= p.logStart""", Integer.class)
            .setParameter("queue", queueId).setParameter("name", Push.DEFAULT_PARTITION).setMaxResults(1).getResultList().isEmpty();
    }

    /** Makes retention check all partitions of the queue that have messages. */
    void checkRetention(long queueId) {
        Pipeline pipeline = new Pipeline();
        pipeline.update(CHECK_RETENTION, queueId);
        run(pipeline);
    }

    /** Those of the queues that have a {@code maxBacklog}. */
    List<FullQueues.Bound> bounds(UUID tenant, List<String> names) {
        Pipeline pipeline = new Pipeline();
        Rows<FullQueues.Bound> bounds = pipeline.query(
            "select id, name, max_backlog from lockstep.queue where tenant = ? and name = any (?) and max_backlog > 0",
            row -> new FullQueues.Bound(row.getLong("id"), row.getString("name"), row.getLong("max_backlog")), tenant,
            SqlArray.texts(names));
        run(pipeline);
        return bounds.list();
    }
}
