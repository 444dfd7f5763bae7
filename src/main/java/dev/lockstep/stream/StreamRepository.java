package dev.lockstep.stream;

import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.stream.StreamParser.Cycle;
import dev.lockstep.stream.StreamParser.Registration;
import dev.lockstep.stream.StreamParser.StateOperation;
import dev.lockstep.stream.StreamParser.StateRead;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.LockModeType;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The tables {@code stream_query} and {@code stream_state}. */
@ApplicationScoped
public class StreamRepository extends PipelineRepository {
    private static final String ADD_QUERY = """
        insert into lockstep.stream_query (tenant, name, source_queue, sink_queue, config_hash)
        values (?, ?, ?, ?, ?)
        on conflict (tenant, name) do nothing
        returning id""";

    private static final String SET_QUEUES = """
        update lockstep.stream_query set source_queue = ?, sink_queue = ?, updated_at = statement_timestamp() where id = ?""";

    /** Its state goes with it. Waits for the cycles that are running. */
    private static final String DELETE_QUERY = "delete from lockstep.stream_query where id = ?";

    /** Cycles share this lock. It keeps the query from being reset or deleted. */
    private static final String KEEP_QUERY = "select id from lockstep.stream_query where id = ? and tenant = ? for key share";

    /** A shard has no row of its own, and may have no state yet. */
    private static final String LOCK_SHARD = "select pg_advisory_xact_lock(hashtextextended(?, 0))";

    /** Keeps the partition from being deleted. Pushes to it go on. */
    private static final String KEEP_PARTITION = """
        select p.id from (select ?::bigint as id) a cross join lateral %s p""".formatted(
        Newest.locked("lockstep.partition", "id", "a.id", "for key share"));

    private static final String COUNT_CLOSABLE = """
        select count(*) as closable
        from lockstep.stream_state s
        where s.query_id = ? and s.partition_id = ? and s.key = any (?) and s.offered is distinct from false""";

    private static final String DELETE_STATE = """
        delete from lockstep.stream_state s where s.query_id = ? and s.partition_id = ? and s.key = any (?)""";

    /** Values are sent as bytes, which the driver copies less often than texts. */
    private static final String STORE_STATE = """
        insert into lockstep.stream_state as s (query_id, partition_id, key, value, window_end, updated_at)
        select ?, ?, a.key, convert_from(a.value, 'UTF8'), a.window_end, clock_timestamp()
        from unnest(?, ?, ?) as a (key, value, window_end)
        on conflict (query_id, partition_id, key) do update
        set value = excluded.value, window_end = excluded.window_end, updated_at = excluded.updated_at,
            offered = case when s.offered is not null then false end""";

    private static final String FIND_SHARD = """
        select p.id
        from lockstep.stream_query s
        join lockstep.partition p on p.id = ?
        join lockstep.queue q on q.id = p.queue_id and q.tenant = s.tenant
        where s.id = ? and s.tenant = ?""";

    /** Parameters: the query, the partition, whether all keys are wanted, the keys, the prefix twice, whether all ends are wanted, the end. */
    private static final String IS_WANTED = """
        s.query_id = ? and s.partition_id = ? and (? or s.key = any (?)) and s.key >= ? and starts_with(s.key, ?)
          and (? or s.window_end <= ?)""";

    private static final String OFFER = "update lockstep.stream_state s set offered = true where s.offered is distinct from true and " + IS_WANTED;

    private static final String READ = "select s.key, s.value, s.updated_at from lockstep.stream_state s where " + IS_WANTED + " order by s.key";

    private static final String DELETE_OF_PARTITIONS = "delete from lockstep.stream_state where partition_id + 0 = any (?)";

    /** Parameters are a tenant and the most rows to delete. */
    public static final String PURGE_STREAM_STATE = """
        delete from lockstep.stream_state s
        using (select t.query_id, t.partition_id, t.key from lockstep.stream_query q join lockstep.stream_state t on t.query_id = q.id
            where q.tenant = ? limit ? for update of t skip locked) gone
        where s.query_id = gone.query_id and s.partition_id = gone.partition_id and s.key = gone.key""";

    /** Parameters are a tenant and the most rows to delete. */
    public static final String PURGE_STREAM_QUERIES = """
        delete from lockstep.stream_query where id in (
            select id from lockstep.stream_query where tenant = ? order by name limit ? for update)""";

    /** @param value JSON text */
    public record StateRow(String key, String value, Instant updatedAt) {
    }

    /** Stores a query and returns its id; empty if the tenant has one of this name. */
    Optional<UUID> add(UUID tenant, Registration query) {
        return select(ADD_QUERY, row -> Columns.uuid(row, "id"), tenant, query.name(), query.sourceQueue(), query.sinkQueue(),
            query.configHash()).first();
    }

    /** Locks a query, so that two registrations do not change it at once. */
    Optional<StreamQuery> lock(UUID tenant, String name) {
        return entities.createQuery("select q from StreamQuery q where q.tenant = :tenant and q.name = :name", StreamQuery.class)
            .setParameter("tenant", tenant).setParameter("name", name).setLockMode(LockModeType.PESSIMISTIC_WRITE)
            .getResultStream().findFirst();
    }

    void setQueues(UUID id, Registration query) {
        change(SET_QUEUES, query.sourceQueue(), query.sinkQueue(), id);
    }

    /** Deletes a query with its state. */
    void delete(UUID id) {
        change(DELETE_QUERY, id);
    }

    /** Adds the statements that lock a shard. They return no row if the tenant has no such query. */
    Rows<UUID> lockShard(Pipeline pipeline, UUID tenant, UUID queryId, long partitionId) {
        Rows<UUID> query = pipeline.query(KEEP_QUERY, row -> Columns.uuid(row, "id"), queryId, tenant);
        pipeline.query(LOCK_SHARD, row -> null, queryId + "/" + partitionId);
        return query;
    }

    /** Adds the statement that keeps a partition from being deleted. It returns no row if the partition does not exist. */
    Rows<Long> keepPartition(Pipeline pipeline, long partitionId) {
        return pipeline.query(KEEP_PARTITION, row -> row.getLong("id"), partitionId);
    }

    /** Adds the statement that counts the given keys which exist and have not changed since they were offered. */
    Rows<Long> countClosable(Pipeline pipeline, UUID queryId, long partitionId, Collection<String> keys) {
        return pipeline.query(COUNT_CLOSABLE, row -> row.getLong("closable"), queryId, partitionId, SqlArray.texts(keys));
    }

    /** Adds the statements that apply the cycle's state operations. If several change the same key, the last one counts. */
    void write(Pipeline pipeline, Cycle cycle) {
        Map<String, StateOperation> last = new LinkedHashMap<>();
        cycle.state().forEach(operation -> last.put(operation.key(), operation));
        List<StateOperation> deleted = last.values().stream().filter(StateOperation::isDelete).toList();
        List<StateOperation> stored = last.values().stream().filter(operation -> !operation.isDelete()).toList();
        if (!deleted.isEmpty()) {
            pipeline.update(DELETE_STATE, cycle.queryId(), cycle.partitionId(), SqlArray.texts(deleted, StateOperation::key));
        }
        if (!stored.isEmpty()) {
            pipeline.update(STORE_STATE, cycle.queryId(), cycle.partitionId(), SqlArray.texts(stored, StateOperation::key),
                SqlArray.bytes(stored, operation -> operation.value().getBytes(StandardCharsets.UTF_8)),
                new SqlArray("float8", stored.stream().map(StateOperation::windowEnd).toArray(Double[]::new)));
        }
    }

    /**
     * Reads a shard, in the byte order of the keys. A read of ripe windows offers the rows that it returns.
     *
     * @return empty if the tenant has no such query or partition
     */
    Optional<List<StateRow>> read(UUID tenant, StateRead read) {
        Rows<Long> shard = select(FIND_SHARD, row -> row.getLong("id"), read.partitionId(), read.queryId(), tenant);
        if (shard.count() == 0) {
            return Optional.empty();
        }
        boolean allKeys = read.keys() == null;
        boolean allEnds = read.ripeAt() == null;
        Object[] wanted = {read.queryId(), read.partitionId(), allKeys, SqlArray.texts(allKeys ? List.of() : read.keys()), read.prefix(),
            read.prefix(), allEnds, allEnds ? (Double) 0.0 : read.ripeAt()};
        Pipeline reading = new Pipeline();
        if (!allEnds) {
            lockShard(reading, tenant, read.queryId(), read.partitionId());
            reading.update(OFFER, wanted);
        }
        PayloadRows<StateRow> rows = new PayloadRows<>(reading, READ, "octet_length(key) + octet_length(value)",
            row -> new StateRow(row.getString("key"), row.getString("value"), Columns.instant(row, "updated_at")), wanted);
        run(reading);
        return Optional.of(rows.read(this));
    }

    /** Adds the statement that deletes the state of dropped partitions. */
    public static Rows<Void> deleteOfPartitions(Pipeline pipeline, SqlArray partitionIds) {
        return pipeline.update(DELETE_OF_PARTITIONS, partitionIds);
    }
}
