package dev.lockstep.hold;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.LeaseId;
import dev.lockstep.cursor.LeaseRepository;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.wake.PartitionsReady;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Undoes a delivery at the wish of the consumer that has its lease. */
@NullMarked
@ApplicationScoped
public class ReleaseRepository extends PipelineRepository {
    private static final String OWN = """
        select p.id, q.id as queue_id, q.name from unnest(?) as a (id) cross join lateral %s p
        cross join lateral (select * from lockstep.queue where id = p.queue_id offset 0) q
        where q.tenant = ? order by p.id""".formatted(Newest.of("lockstep.partition", "id", "a.id"));

    /** Returns the partitions of the lease that are the tenant's. Others are left alone. */
    List<PartitionsReady> release(UUID tenant, String group, LeaseId lease, List<Long> offsets) {
        Pipeline reading = new Pipeline();
        Rows<PartitionsReady> own = reading.query(OWN, row -> new PartitionsReady(tenant, row.getString("name"), row.getLong("queue_id"),
            group, List.of(row.getLong("id"))), SqlArray.bigints(lease.partitionIds()), tenant);
        run(reading);
        Pipeline writing = new Pipeline();
        if (own.count() > 0) {
            LeaseRepository.release(writing, lease.token(), own.list().stream()
                .collect(Collectors.toMap(partition -> new CursorKey(partition.partitionIds().get(0), group), any -> offsets)), 0);
        }
        run(writing);
        return own.list();
    }
}
