package dev.lockstep.queue;

import dev.lockstep.internal.JmsQueues;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.wake.ReadyPartitions;
import dev.lockstep.step.Push;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.LockModeType;
import jakarta.persistence.TypedQuery;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds, locks, creates and deletes queues. What a caller changes in a {@link Queue} is written at the commit. */
@ApplicationScoped
public class QueueRepository extends PipelineRepository {
    /** The column defaults apply. A concurrent call that creates the same queue waits for this one. */
    private static final String CREATE = """
        insert into lockstep.queue (tenant, name, namespace, task) values (?, ?, '', '') on conflict (tenant, name) do nothing""";

    /** Options that the operator has not chosen get the defaults of their columns. Concurrent calls create queues in the order of their names. */
    private static final String CREATE_QUEUES = """
        insert into lockstep.queue (%stenant, name, namespace, task)
        select %s?, a.queue, split_part(a.queue, '.', 1), split_part(a.queue, '.', 2)
        from unnest(?) as a (queue)
        order by a.queue
        on conflict (tenant, name) do nothing""";

    @Inject
    private QueueDefaults defaults;
    @Inject
    private TenantLimitRepository limits;

    /** Locks the queue until the transaction ends, so that no other call configures it. */
    Optional<Queue> lock(UUID tenant, String name) {
        return named(tenant, name).setLockMode(LockModeType.PESSIMISTIC_WRITE).getResultStream().findFirst();
    }

    Optional<Queue> find(UUID tenant, String name) {
        return named(tenant, name).getResultStream().findFirst();
    }

    private TypedQuery<Queue> named(UUID tenant, String name) {
        return entities.createQuery("select q from Queue q where q.tenant = :tenant and q.name = :name", Queue.class)
            .setParameter("tenant", tenant).setParameter("name", name);
    }

    /** Creates the queue without labels; false if it exists already. */
    boolean create(UUID tenant, String name) {
        return runAlone(pipeline -> limits.insertQueues(pipeline, tenant, CREATE, tenant, name)).first().orElseThrow() == 1;
    }

    /** Adds the statements that create missing queues. Those of Jakarta Messaging get its options. */
    public void createQueues(Pipeline pipeline, UUID tenant, List<String> names, Predicate<String> isOfJms) {
        if (names.stream().noneMatch(isOfJms)) {
            createQueues(pipeline, tenant, names, Map.of());
        } else {
            names.stream().sorted().forEach(name -> createQueues(pipeline, tenant, List.of(name),
                isOfJms.test(name) ? DeclaredQueue.request(name, JmsQueues.options(name)).options() : Map.of()));
        }
    }

    private void createQueues(Pipeline pipeline, UUID tenant, List<String> names, Map<String, Object> own) {
        Map<String, Object> options = defaults.columns();
        own.forEach((name, value) -> options.put(QueueDefaults.column(name), value));
        String columns = options.keySet().stream().map(column -> column + ", ").collect(Collectors.joining());
        limits.insertQueues(pipeline, tenant, CREATE_QUEUES.formatted(columns, "?, ".repeat(options.size())),
            Stream.concat(options.values().stream(), Stream.of(tenant, SqlArray.texts(names))).toArray());
    }

    /** Deletes a queue without partitions, and by their foreign key its registrations. */
    public void delete(long queueId) {
        entities.createQuery("delete from Queue q where q.id = :id").setParameter("id", queueId).executeUpdate();
    }

    /** Partitions of the queue that have messages, up to one more than events name. */
    List<Long> partitionsWithMessages(long queueId) {
        return entities.createQuery("select p.id from Partition p where p.queueId = :queue and p.nextOffset > p.logStart", Long.class)
            .setParameter("queue", queueId).setMaxResults(ReadyPartitions.MAX_NAMED + 1).getResultList();
    }

    /** Whether the queue exists, and has {@code ordered: false}. */
    public boolean isWorkQueue(UUID tenant, String name) {
        return !ordered(tenant, name).orElse(true);
    }

    /** Whether the queue is ordered, or will be when a push creates it. */
    public boolean isOrdered(UUID tenant, String name) {
        return ordered(tenant, name).orElseGet(() -> defaults.configured().ordered());
    }

    private Optional<Boolean> ordered(UUID tenant, String name) {
        return entities.createQuery("select q.options.ordered from Queue q where q.tenant = :tenant and q.name = :name", Boolean.class)
            .setParameter("tenant", tenant).setParameter("name", name).getResultList().stream().findFirst();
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

    /** Those of the queues that have a {@code maxBacklog}. */
    public List<BacklogBound> bounds(UUID tenant, List<String> names) {
        return select("select id, name, max_backlog from lockstep.queue where tenant = ? and name = any (?) and max_backlog > 0",
            row -> new BacklogBound(row.getLong("id"), row.getString("name"), row.getLong("max_backlog")), tenant,
            SqlArray.texts(names)).list();
    }
}
