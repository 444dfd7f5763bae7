package dev.lockstep.cursor;

import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Extends and releases leases. A cursor has a lease, or its open messages have it; it goes to them if the queue becomes a work queue. */
@NullMarked
@ApplicationScoped
public class LeaseRepository extends PipelineRepository {
    private static final String LEASED = """
        select c.partition_id, c.consumer_group, c.lease_until
        from lockstep.cursor c
        where c.partition_id = any (?) and c.lease_id = ? and c.lease_until > statement_timestamp()
          and (select (select q.tenant from lockstep.queue q where q.id = p.queue_id) from %s p) = ?
        """.formatted(Newest.narrow("lockstep.partition", "id", "c.partition_id", "queue_id"));

    private static final String LEASED_OPEN = """
        select o.partition_id, o.message_offset
        from (select * from lockstep.open_message where uuid_hash(lease_id) = uuid_hash(?::uuid) and lease_id = ? offset 0) o
        cross join lateral %s p
        cross join lateral (select tenant from lockstep.queue where id = p.queue_id offset 0) q
        where o.partition_id = any (?) and q.tenant = ? and o.due_at > statement_timestamp()"""
        .formatted(Newest.narrow("lockstep.partition", "id", "o.partition_id", "queue_id"));
    /** Skips the cursors that an ack in SQL holds, see {@link LongLockRepository}. */
    private static final String LOCK_LEASED = "with free as materialized (" + LEASED + """
            for key share of c skip locked)
        select c.partition_id, c.consumer_group
        from (select * from free order by partition_id, consumer_group) a
        cross join lateral %s c""".formatted(Newest.locked("lockstep.cursor", Cursors.KEY, Cursors.WANTED, "for no key update"));

    /** A message of a work queue, or without an offset an ordered partition. */
    public record Held(long partitionId, @Nullable Long offset) {
    }

    /**
     * Extends the live leases with this id.
     *
     * @param seconds from now; a lease that ends later keeps its end, and so does one that an application's transaction is settling
     * @return the ends; none if the lease is unknown, expired or another tenant's
     */
    public List<Instant> extend(UUID tenant, LeaseId lease, long seconds) {
        Pipeline pipeline = new Pipeline();
        Object[] leased = {SqlArray.bigints(lease.partitionIds()), lease.token(), tenant};
        Rows<CursorKey> cursors = pipeline.query(LOCK_LEASED, LeaseRepository::key, leased);
        Rows<Map.Entry<CursorKey, Instant>> all = pipeline.query(LEASED, row -> Map.entry(key(row), Columns.instant(row, "lease_until")),
            leased);
        Rows<Instant> ofOpen = OpenMessageWriteRepository.extend(pipeline, tenant, lease, seconds);
        run(pipeline);
        Pipeline extending = new Pipeline();
        Rows<Instant> ends = cursors.count() == 0 ? Rows.none()
            : CursorWriteRepository.extend(extending, cursors.list(), lease.token(), seconds, true);
        run(extending);
        List<Instant> skipped = all.list().stream().filter(one -> !cursors.list().contains(one.getKey())).map(Map.Entry::getValue).toList();
        return Stream.of(ends.list(), ofOpen.list(), skipped).flatMap(List::stream).toList();
    }

    /** Lets the lease of an ordered partition expire now, unless a transaction has locked it. Returns whether it has. */
    public boolean expireOrdered(CursorKey cursor, UUID token) {
        return runAlone(pipeline -> CursorLockRepository.lockFree(pipeline, List.of(cursor))).count() > 0
            && runAlone(pipeline -> CursorWriteRepository.expire(pipeline, cursor, token)).count() > 0;
    }

    /** The same for open messages. Their cursor may never be free on a busy queue, so this waits a moment, and then fails as locked. */
    public boolean expireOpen(CursorKey cursor, UUID token) {
        return runAlone(pipeline -> {
            pipeline.waitAtMost(CursorLockRepository.OUT_OF_ORDER_WAIT);
            CursorLockRepository.lock(pipeline, List.of(cursor));
            return OpenMessageWriteRepository.expire(pipeline, cursor, token);
        }).count() > 0;
    }

    /** Whether a cursor or an open message still has this lease. */
    public boolean isLive(UUID tenant, LeaseId lease) {
        return !held(tenant, lease).isEmpty();
    }

    /** What the lease still covers. Cursors are read first, so a lease that goes to open messages meanwhile is not missed. */
    public List<Held> held(UUID tenant, LeaseId lease) {
        Pipeline pipeline = new Pipeline();
        Object[] leased = {SqlArray.bigints(lease.partitionIds()), lease.token(), tenant};
        Rows<Held> cursors = pipeline.query(LEASED, row -> new Held(row.getLong("partition_id"), null), leased);
        Rows<Held> open = pipeline.query(LEASED_OPEN, row -> new Held(row.getLong("partition_id"), row.getLong("message_offset")),
            lease.token(), lease.token(), leased[0], tenant);
        run(pipeline);
        return Stream.concat(cursors.list().stream(), open.list().stream()).toList();
    }

    static CursorKey key(ResultSet row) throws SQLException {
        return new CursorKey(row.getLong("partition_id"), row.getString("consumer_group"));
    }

    /**
     * Adds the statements that undo a delivery: what was not settled under the lease comes again, and the attempt does not count.
     *
     * @param offsets of the messages by their cursor. Other messages of a work queue keep the lease
     * @param delayMillis before the next delivery
     */
    public static void release(Pipeline pipeline, UUID token, Map<CursorKey, List<Long>> offsets, long delayMillis) {
        CursorLockRepository.lock(pipeline, offsets.keySet());
        CursorWriteRepository.release(pipeline, offsets.keySet(), token, delayMillis);
        offsets.forEach((cursor, own) -> OpenMessageWriteRepository.release(pipeline, cursor, token, own, delayMillis));
    }

    /** Adds the statements that release the messages of an ordered partition behind the offset {@code last}. The others keep the lease. */
    public static void shorten(Pipeline pipeline, UUID token, CursorKey cursor, long last) {
        CursorLockRepository.lock(pipeline, List.of(cursor));
        CursorWriteRepository.shorten(pipeline, cursor, token, last);
    }
}
