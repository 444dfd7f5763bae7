package dev.lockstep.cursor;

import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Extends and releases leases. A cursor has a lease, or its open messages have it; it goes to them if the queue becomes a work queue. */
@NullMarked
@ApplicationScoped
public class LeaseRepository extends PipelineRepository {
    private static final String LOCK_LEASED = """
        select c.partition_id, c.consumer_group
        from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id join lockstep.queue q on q.id = p.queue_id
        where c.partition_id = any (?) and c.lease_id = ? and q.tenant = ?
        order by c.partition_id, c.consumer_group
        for no key update of c""";

    /**
     * Extends the live leases with this id.
     *
     * @param seconds from now; a lease that ends later keeps its end
     * @return the ends; none if the lease is unknown, expired or another tenant's
     */
    public List<Instant> extend(UUID tenant, LeaseId lease, long seconds) {
        Pipeline pipeline = new Pipeline();
        Rows<CursorKey> cursors = pipeline.query(LOCK_LEASED,
            row -> new CursorKey(row.getLong("partition_id"), row.getString("consumer_group")), SqlArray.bigints(lease.partitionIds()),
            lease.token(), tenant);
        Rows<Instant> ofOpen = OpenMessageWriteRepository.extend(pipeline, tenant, lease, seconds);
        run(pipeline);
        Pipeline extending = new Pipeline();
        Rows<Instant> ends = cursors.count() == 0 ? Rows.none()
            : CursorWriteRepository.extend(extending, cursors.list(), lease.token(), seconds, true);
        run(extending);
        return Stream.concat(ends.list().stream(), ofOpen.list().stream()).toList();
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
}
