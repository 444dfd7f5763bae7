package dev.lockstep.delivery;

import dev.lockstep.delivery.cursor.Cursors;
import dev.lockstep.delivery.cursor.LeaseId;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.wake.PartitionsReady;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Undoes a delivery at the wish of the consumer that has its lease. */
@NullMarked
@ApplicationScoped
public class ReleaseRepository extends PipelineRepository {
    private static final String OWN = """
        select p.id, q.id as queue_id, q.name from unnest(?) as a (id) cross join lateral %s p
        cross join lateral (select * from lockstep.queue where id = p.queue_id offset 0) q
        where q.tenant = ? order by p.id""".formatted(Newest.of("lockstep.partition", "id", "a.id"));

    /** No open message is due before {@code next_due}, so these come first again. The cursor is locked. */
    private static final String REOPEN = """
        update lockstep.open_message o
        set lease_id = null, attempts = o.attempts - 1, due_at = least(statement_timestamp(), c.next_due)
        from (select ?::bigint as partition_id, ?::text as consumer_group) a cross join lateral %s c
        where o.partition_id = a.partition_id and o.consumer_group = a.consumer_group and o.message_offset = any (?) and o.lease_id = ?"""
        .formatted(Cursors.NEWEST);

    @Inject
    private HeldRepository held;

    /** Returns the partitions of the lease that are the tenant's. Others are left alone. */
    List<PartitionsReady> release(UUID tenant, String group, LeaseId lease, List<Long> offsets) {
        Pipeline reading = new Pipeline();
        Rows<PartitionsReady> own = reading.query(OWN, row -> new PartitionsReady(tenant, row.getString("name"), row.getLong("queue_id"),
            group, List.of(row.getLong("id"))), SqlArray.bigints(lease.partitionIds()), tenant);
        run(reading);
        Pipeline writing = new Pipeline();
        for (PartitionsReady partition : own.list()) {
            long id = partition.partitionIds().get(0);
            held.release(new RunningLease(lease.token(), id, group, 0), List.of(), 0);
            writing.update(REOPEN, id, group, SqlArray.bigints(offsets), lease.token());
        }
        run(writing);
        return own.list();
    }
}
