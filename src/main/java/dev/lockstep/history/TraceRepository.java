package dev.lockstep.history;

import dev.lockstep.history.TraceBodies.TraceList;
import dev.lockstep.history.TraceBodies.TraceName;
import dev.lockstep.history.TraceBodies.TraceNames;
import dev.lockstep.history.TraceBodies.TraceRequest;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.Page;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.TypedQuery;
import java.util.Map;
import java.util.UUID;

/** Writes, reads and deletes traces. No rows of other tables are locked. */
@ApplicationScoped
public class TraceRepository extends PipelineRepository {
    // changes no row when the partition is not the tenant's
    private static final String RECORD = """
        insert into lockstep.trace (id, tenant, partition_id, transaction_id, message_id, consumer_group, event_type, worker, names, data,
                           created_at)
        select ?, ?, a.partition_id, ?, ?::uuid, ?, ?, ?, ?, ?, clock_timestamp()
        from (values (?::bigint)) as a (partition_id)
        where a.partition_id is null
           or exists (select from lockstep.partition p join lockstep.queue q on q.id = p.queue_id and q.tenant = ? where p.id = a.partition_id)""";

    private static final String RECORD_NAMES = """
        insert into lockstep.trace_name (tenant, name, created_at, trace_id, message_hash)
        select t.tenant, n.name, t.created_at, t.id,
               hashtextextended(coalesce(t.partition_id::text, '') || ':' || t.transaction_id, 0)
        from lockstep.trace t cross join unnest(t.names) as n (name)
        where t.id = ?""";

    /** A partition may be gone before its traces. */
    private static final String WITH_ORIGIN = " left join Partition p on p.id = t.partitionId left join Queue q on q.id = p.queueId ";

    // the hash is what the index of transactionIds is made of
    private static final String OF_MESSAGE = """
        where t.tenant = :tenant and t.partitionId = :partition and t.transactionId = :txn
          and function('hashtextextended', t.transactionId, 0) = function('hashtextextended', :txn, 0)""";

    private static final String OF_NAME = "where n.tenant = :tenant and n.name = :name";

    /** The tenant's names, each found from the one before it, so that the cost is that of the names and not of the traces. */
    private static final String NAMES = """
        with recursive named (name) as (
            (select name from lockstep.trace_name where tenant = ? order by name limit 1)
            union all
            select (select t.name from lockstep.trace_name t where t.tenant = ? and t.name > n.name order by t.name limit 1)
            from named n
            where n.name is not null
        )
        """;

    private static final String NAMES_PAGE = NAMES + """
        select n.name, s.traces, s.messages, s.last_seen
        from (select name from named where name is not null order by name limit ? offset ?) n
        cross join lateral (
            select count(*) as traces, count(distinct t.message_hash) as messages, max(t.created_at) as last_seen
            from lockstep.trace_name t where t.tenant = ? and t.name = n.name) s
        order by n.name""";

    // rows that another node is deleting are skipped
    private static final String DELETE_OLD = """
        delete from lockstep.trace where id = any (array(
            select id from lockstep.trace where created_at < statement_timestamp() - make_interval(secs => ?)
            order by created_at offset ? limit ? for update skip locked))""";

    private static final String DELETE_OLD_NAMES = """
        delete from lockstep.trace_name n
        using (select tenant, name, created_at, trace_id from lockstep.trace_name
               where created_at < statement_timestamp() - make_interval(secs => ?)
               order by created_at offset ? limit ? for update skip locked) gone
        where n.tenant = gone.tenant and n.name = gone.name and n.created_at = gone.created_at and n.trace_id = gone.trace_id""";

    /** Parameters are a tenant and the most rows to delete. */
    public static final String PURGE_TRACE_NAMES = """
        delete from lockstep.trace_name n
        using (select tenant, name, created_at, trace_id from lockstep.trace_name where tenant = ? limit ? for update skip locked) gone
        where n.tenant = gone.tenant and n.name = gone.name and n.created_at = gone.created_at and n.trace_id = gone.trace_id""";

    /** Parameters are a tenant and the most rows to delete. */
    public static final String PURGE_TRACES = """
        delete from lockstep.trace where id = any (array(
            select id from lockstep.trace where tenant = ? limit ? for update skip locked))""";

    /**
     * Records a trace.
     *
     * @param messageId null if it is not known
     * @param partitionId null for a trace without a partition
     * @param data JSON text
     * @return false when the partition is not the tenant's; then nothing is recorded
     */
    boolean record(UUID tenant, UUID id, TraceRequest trace, UUID messageId, Long partitionId, String data) {
        Pipeline pipeline = Pipeline.ofSearches();
        Rows<Void> recorded = pipeline.update(RECORD, id, tenant, trace.transactionId(), messageId, trace.consumerGroup(),
            trace.eventType(), trace.worker(), SqlArray.texts(trace.traceNames()), data, partitionId, tenant);
        pipeline.update(RECORD_NAMES, id);
        run(pipeline);
        return recorded.count() > 0;
    }

    /** The traces of a message, the newest first. */
    TraceList ofMessage(UUID tenant, long partitionId, String transactionId, Page page) {
        return list("from Trace t " + OF_MESSAGE, "from Trace t" + WITH_ORIGIN + OF_MESSAGE + " order by t.createdAt desc, t.id desc",
            Map.of("tenant", tenant, "partition", partitionId, "txn", transactionId), page);
    }

    /** The traces with a name, the newest first. */
    TraceList ofName(UUID tenant, String name, Page page) {
        return list("from TraceName n " + OF_NAME, "from TraceName n join Trace t on t.id = n.traceId" + WITH_ORIGIN + OF_NAME
            + " order by n.createdAt desc, n.traceId desc", Map.of("tenant", tenant, "name", name), page);
    }

    private TraceList list(String all, String inOrder, Map<String, Object> parameters, Page page) {
        TypedQuery<Long> total = entities.createQuery("select count(*) " + all, Long.class);
        TypedQuery<Object[]> traces = entities.createQuery("select t, q.name, p.name " + inOrder, Object[].class)
            .setFirstResult((int) Math.min(page.offset(), Integer.MAX_VALUE)).setMaxResults((int) page.limit());
        TypedQuery<Integer> sizes = entities.createQuery("select function('octet_length', t.data) " + inOrder, Integer.class)
            .setFirstResult(traces.getFirstResult()).setMaxResults(traces.getMaxResults());
        parameters.forEach(sizes::setParameter);
        CallMemory.takeForStored(sizes.getResultList().stream().mapToLong(Integer::longValue).sum());
        parameters.forEach(total::setParameter);
        parameters.forEach(traces::setParameter);
        return new TraceList(traces.getResultStream()
            .map(row -> TraceBodies.view((Trace) row[0], (String) row[1], (String) row[2])).toList(), total.getSingleResult(), page);
    }

    /** The names that the tenant's traces have, in order. */
    TraceNames names(UUID tenant, Page page) {
        Pipeline pipeline = Pipeline.ofSearches();
        Rows<Long> total = pipeline.query(NAMES + "select count(name) as total from named", row -> row.getLong("total"), tenant, tenant);
        Rows<TraceName> names = pipeline.query(NAMES_PAGE, row -> new TraceName(row.getString("name"), row.getLong("traces"),
            row.getLong("messages"), WireTime.micros(Columns.instant(row, "last_seen"))), tenant, tenant, page.limit(), page.offset(),
            tenant);
        run(pipeline);
        return new TraceNames(names.list(), total.first().orElse(0L), page);
    }

    /**
     * Deletes traces and their names that are older than so many seconds, the oldest first.
     *
     * @param bad how many rows to skip at the front
     * @param size how many rows of each table to delete after them
     * @return whether there may be more
     */
    boolean deleteOld(long seconds, int bad, int size) {
        Pipeline pipeline = Pipeline.ofSearches();
        Rows<Void> names = pipeline.update(DELETE_OLD_NAMES, seconds, bad, size);
        Rows<Void> traces = pipeline.update(DELETE_OLD, seconds, bad, size);
        run(pipeline);
        return Math.max(names.count(), traces.count()) == size;
    }
}
