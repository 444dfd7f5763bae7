package dev.lockstep.group;

import dev.lockstep.message.TenantLimitRepository;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LimitRefusal;
import dev.lockstep.platform.upgrade.OlderNodes;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.LockModeType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/** Registers and deletes groups, and moves their positions. */
@ApplicationScoped
public class GroupRepository extends PipelineRepository {
    /** The most partitions that waiting pops are notified of after a change. They find the others by themselves. */
    private static final int MAX_NOTIFIED = 10_000;

    /**
     * Registers groups that are new on existing queues. Locks the queues as their foreign key would, so that a queue that is being deleted
     * is skipped instead of causing an error. Sorted, because each row waits for a concurrent registration of the same group.
     */
    private static final String REGISTER = """
        insert into lockstep.consumer_group (queue_id, name, mode, start_at, conflation, message_filter)
        select q.id, a.name, a.mode, coalesce(a.start_at, clock_timestamp()), a.conflation, a.message_filter
        from unnest(?, ?, ?, ?, ?, ?) as a (queue, name, mode, start_at, conflation, message_filter)
        cross join lateral (
            select o.id from lockstep.queue o
            where o.tenant = ? and o.name = a.queue
              and not exists (select from lockstep.consumer_group g where g.queue_id = o.id and g.name = a.name offset 0)
            for key share) q
        order by q.id, a.name collate "C"
        on conflict (queue_id, name) do nothing""";

    private static final String KEEP_QUEUE = "select id from lockstep.queue where tenant = ? and name = ? for key share";

    private static final String PARTITIONS_TO_SEEK = """
        from (select ?::text as consumer_group) w cross join lockstep.queue q join lockstep.partition p on p.queue_id = q.id
            where q.tenant = ? and q.name = ? and (?::text is null or p.name = ?)
            order by p.id""";

    private static final String LOCK_CURSORS = """
        select c.partition_id
        from (select p.id, w.consumer_group
            %s) a
        cross join lateral %s c""".formatted(PARTITIONS_TO_SEEK,
        Newest.locked("lockstep.cursor", "partition_id, consumer_group", "a.id, a.consumer_group", "for no key update"));

    /** Ends leases and retries of the cursors. A statement of its own behind the lock, because it must see what the lock waited for. */
    private static final String RESET_CURSORS = """
        update lockstep.cursor c
        set lease_id = null, lease_start = null, lease_end = null, lease_until = null, lease_acquired_at = null,
            released_lease_id = null, released_from = null, released_to = null,
            retries_used = 0, attempt_offset = null, attempt_count = 0, not_before = null, scanned = null, ahead = null, next_due = null
        from (select p.id, w.consumer_group
            %s) a
        cross join lateral %s newest
        where c.ctid = newest.place
        returning c.partition_id""".formatted(PARTITIONS_TO_SEEK,
        Newest.of("lockstep.cursor", "partition_id, consumer_group", "a.id, a.consumer_group"));

    /**
     * Creates the cursors that {@link #RESET_CURSORS} has not found: all others have this transaction's id. Fails as contention if another
     * transaction has created one since, or deletes a partition at the same moment.
     */
    private static final String CREATE_CURSORS = """
        with missing as materialized (
            select p.id as partition_id, w.consumer_group, p.log_start
            from (select ?::text as consumer_group) w cross join lockstep.queue q join lockstep.partition p on p.queue_id = q.id
            where q.tenant = ? and q.name = ? and (?::text is null or p.name = ?)
              and not exists (select from lockstep.cursor c where c.partition_id = p.id and c.consumer_group = w.consumer_group
                              and c.xmin = pg_current_xact_id()::xid offset 0)
            order by p.id),
        created as (
            insert into lockstep.cursor (partition_id, consumer_group, committed)
            select m.partition_id, m.consumer_group, m.log_start - 1
            from missing m
            where lockstep.keep_partition(m.partition_id)
            order by m.partition_id
            returning partition_id)
        select partition_id from created
        union all
        select null where not lockstep.require_rows((select count(*) from missing), (select count(*) from created))""";

    /** Reads the end of each partition after the cursors are locked, so that no message settled in the meantime comes back. */
    private static final String MOVE_CURSORS = """
        update lockstep.cursor c
        set committed = n.first - 1
        from lockstep.partition p
        cross join lateral (
            select case when ?::timestamptz is null then p.next_offset
                        else lockstep.first_offset_since(p.id, p.log_start, p.next_offset, ?::timestamptz) end as first
            offset 0) n
        where c.partition_id = any (?) and c.consumer_group = ? and p.id = c.partition_id""";

    private static final String DROP_OPEN_MESSAGES = "delete from lockstep.open_message where partition_id = any (?) and consumer_group = ?";

    /** In the order of the partitions; waits until a transaction that holds a cursor has settled. */
    private static final String DELETE_CURSORS = """
        with locked as materialized (
            select c.partition_id, c.consumer_group, q.id as queue_id, q.name as queue
            from lockstep.queue q
            join lockstep.partition p on p.queue_id = q.id
            join lockstep.cursor c on c.partition_id = p.id and c.consumer_group = ?
            where q.tenant = ? and (?::text is null or q.name = ?)
            order by c.partition_id
            for update of c)
        delete from lockstep.cursor c
        using locked l
        where c.partition_id = l.partition_id and c.consumer_group = l.consumer_group
        returning l.queue_id, l.queue, l.partition_id""";

    private static final String UNREAD_PARTITIONS = """
        select q.id as queue_id, q.name as queue, p.id as partition_id
        from lockstep.partition p
        join lockstep.queue q on q.id = p.queue_id
        where p.queue_id = any (?) and p.next_offset > p.log_start
          and not exists (select from lockstep.cursor c where c.partition_id = p.id and c.consumer_group = ?)
        limit ?""";

    /** The most bytes of names and metadata in one response. Positions are not paged. */
    private static final long MAX_POSITION_BYTES = Math.min(32L * 1024 * 1024, Runtime.getRuntime().maxMemory() / 32);

    /** Ends with the position that exceeds the limit; its {@code bytes} show it. */
    private static final String UP_TO_LIMIT = """
        select * from (
            select f.*, sum(f.size) over (order by f.place) as bytes
            from (select *, octet_length(queue) + octet_length(partition) + coalesce(octet_length(metadata), 0) as size from (%s) p) f) s
        where s.bytes - s.size <= ?
        order by s.place""";

    private static final String POSITIONS = UP_TO_LIMIT.formatted("""
        select a.place, a.queue, a.partition, c.committed, c.metadata
        from unnest(?, ?) with ordinality as a (queue, partition, place)
        join lockstep.queue q on q.tenant = ? and q.name = a.queue
        join lockstep.partition p on p.queue_id = q.id and p.name = a.partition
        join lockstep.cursor c on c.partition_id = p.id and c.consumer_group = ?""");

    private static final String ALL_POSITIONS = UP_TO_LIMIT.formatted("""
        select row_number() over (order by q.name, p.name) as place, q.name as queue, p.name as partition, c.committed, c.metadata
        from lockstep.consumer_group g
        join lockstep.queue q on q.id = g.queue_id and q.tenant = ?
        join lockstep.partition p on p.queue_id = q.id
        join lockstep.cursor c on c.partition_id = p.id and c.consumer_group = g.name
        where g.name = ?""");

    /** A partition with the names that events need. */
    record QueuePartition(long queueId, String queue, long partitionId) {
    }

    /** @param partitionIds empty if there is no such queue or partition */
    record SeekCursors(long queueId, List<Long> partitionIds) {
    }

    /** A position. {@code offset} is the next one that the group reads; null if it has no position there. */
    record Position(String queue, String partition, Long offset, String metadata) {
    }

    /** @param bytes of the names and metadata up to here */
    private record Found(int place, long bytes, Position position) {
    }

    @Inject
    private TenantLimitRepository limits;
    @Inject
    private OlderNodes olderNodes;

    /** Adds the statement that registers groups. In the lock order it comes after the cursors and before the partitions. */
    public void register(Pipeline pipeline, UUID tenant, Collection<Registration> registrations) {
        if (registrations.stream().anyMatch(registration -> registration.filter() != null)) {
            olderNodes.requireNone("filtered groups");
        }
        limits.insertGroups(pipeline, tenant, REGISTER,
            SqlArray.texts(registrations, Registration::queue), SqlArray.texts(registrations, Registration::group),
            SqlArray.texts(registrations, registration -> registration.mode().wireName()),
            SqlArray.instants(registrations, Registration::startAt), SqlArray.booleans(registrations, Registration::conflation),
            SqlArray.texts(registrations, Registration::filter), tenant);
    }

    /**
     * Locks and resets the group's cursors on a queue, and creates missing ones.
     *
     * @param partition null for all partitions
     */
    SeekCursors lockForSeek(UUID tenant, String group, String queue, String partition) {
        Pipeline pipeline = new Pipeline();
        pipeline.query(LOCK_CURSORS, row -> null, group, tenant, queue, partition, partition);
        Rows<Long> queueId = pipeline.query(KEEP_QUEUE, row -> row.getLong("id"), tenant, queue);
        List<Long> partitions = new ArrayList<>();
        for (String statement : List.of(RESET_CURSORS, CREATE_CURSORS)) {
            pipeline.query(statement, row -> partitions.add(row.getLong("partition_id")), group, tenant, queue, partition, partition);
        }
        run(pipeline);
        return new SeekCursors(queueId.first().orElse(0L), partitions);
    }

    /** Moves locked cursors before the first message created at or after an instant, or to the end if it is null. */
    void move(List<Long> partitionIds, String group, Instant from) {
        Pipeline pipeline = new Pipeline();
        pipeline.update(DROP_OPEN_MESSAGES, SqlArray.bigints(partitionIds), group);
        pipeline.update(MOVE_CURSORS, from, from, SqlArray.bigints(partitionIds), group);
        run(pipeline);
    }

    /**
     * Deletes the group's cursors and returns where they were.
     *
     * @param queue null for all queues of the tenant
     */
    List<QueuePartition> deleteCursors(UUID tenant, String group, String queue) {
        Pipeline pipeline = new Pipeline();
        Rows<QueuePartition> deleted = pipeline.query(DELETE_CURSORS, GroupRepository::queuePartition, group, tenant, queue, queue);
        run(pipeline);
        return deleted.list();
    }

    /**
     * Locks the group's registrations, after its cursors.
     *
     * @param queue null for all queues of the tenant
     */
    List<ConsumerGroup> lockRegistrations(UUID tenant, String group, String queue) {
        return entities.createQuery("""
                select g from ConsumerGroup g
                where g.key.name = :name
                  and g.key.queueId in (select q.id from Queue q where q.tenant = :tenant and (:queue is null or q.name = :queue))
                order by g.key.queueId""", ConsumerGroup.class)
            .setParameter("name", group).setParameter("tenant", tenant).setParameter("queue", queue)
            .setLockMode(LockModeType.PESSIMISTIC_WRITE).getResultList();
    }

    /**
     * Deletes the group's registrations, after its cursors, and returns the names of their queues.
     *
     * @param queue null for all queues of the tenant
     */
    List<String> deleteRegistrations(UUID tenant, String group, String queue) {
        List<ConsumerGroup> registrations = lockRegistrations(tenant, group, queue);
        registrations.forEach(entities::remove);
        return entities.createQuery("select q.name from Queue q where q.id in :ids", String.class)
            .setParameter("ids", registrations.stream().map(ConsumerGroup::queueId).toList()).getResultList();
    }

    /** The time of the database. */
    Instant now() {
        Pipeline pipeline = new Pipeline();
        Rows<Instant> now = pipeline.query("select clock_timestamp() as now", row -> Columns.instant(row, "now"));
        run(pipeline);
        return now.list().get(0);
    }

    /** Some partitions with messages on which the group has no cursor. */
    List<QueuePartition> unreadPartitions(List<Long> queueIds, String group) {
        Pipeline pipeline = new Pipeline();
        Rows<QueuePartition> unread = pipeline.query(UNREAD_PARTITIONS, GroupRepository::queuePartition, SqlArray.bigints(queueIds), group,
            MAX_NOTIFIED);
        run(pipeline);
        return unread.list();
    }

    private static QueuePartition queuePartition(ResultSet row) throws SQLException {
        return new QueuePartition(row.getLong("queue_id"), row.getString("queue"), row.getLong("partition_id"));
    }

    /**
     * The position of the group on each partition that the request names, in the same order.
     *
     * @throws LimitRefusal too_large
     */
    List<Position> positions(UUID tenant, PositionsRequest request) {
        List<PositionsRequest.Entry> entries = request.entries();
        List<Position> positions = new ArrayList<>(entries.stream().map(entry -> new Position(entry.queue(), entry.partition(), null, null))
            .toList());
        found(POSITIONS, SqlArray.texts(entries, PositionsRequest.Entry::queue), SqlArray.texts(entries, PositionsRequest.Entry::partition),
            tenant, request.group()).forEach(found -> positions.set(found.place() - 1, found.position()));
        return positions;
    }

    /**
     * The positions of the group on all queues on which it is registered.
     *
     * @throws LimitRefusal too_large
     */
    List<Position> allPositions(UUID tenant, String group) {
        return found(ALL_POSITIONS, tenant, group).stream().map(Found::position).toList();
    }

    private List<Found> found(String sql, Object... values) {
        List<Object> parameters = new ArrayList<>(List.of(values));
        parameters.add(MAX_POSITION_BYTES);
        Pipeline pipeline = new Pipeline();
        Rows<Found> found = pipeline.query(sql, row -> new Found(row.getInt("place"), row.getLong("bytes"), new Position(
            row.getString("queue"), row.getString("partition"), row.getLong("committed") + 1, row.getString("metadata"))),
            parameters.toArray());
        run(pipeline);
        if (found.list().stream().anyMatch(row -> row.bytes() > MAX_POSITION_BYTES)) {
            throw new LimitRefusal(ErrorCode.TOO_LARGE, "the positions have more than " + MAX_POSITION_BYTES
                + " bytes of names and metadata; name fewer partitions in entries");
        }
        return found.list();
    }
}
