package dev.lockstep.pull;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.LeaseId;
import dev.lockstep.cursor.LeaseRepository;
import dev.lockstep.cursor.LongLockRepository;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.wake.PartitionsReady;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Undoes a delivery at the wish of the consumer that has its lease. */
@NullMarked
@ApplicationScoped
public class ReleaseRepository extends PipelineRepository {
    private static final String OWN = """
        select p.id, q.id as queue_id, q.name,
            exists (select from lockstep.cursor c where c.partition_id = p.id and c.lease_id = k.token and c.consumer_group <> k.name)
            or exists (select from (select * from lockstep.open_message o
                                    where uuid_hash(o.lease_id) = uuid_hash(k.token) and o.lease_id = k.token offset 0) o
                       where o.consumer_group <> k.name offset 0) as is_of_another
        from (select ?::uuid as token, ?::text as name offset 0) k cross join unnest(?) as a (id) cross join lateral %s p
        cross join lateral (select * from lockstep.queue where id = p.queue_id offset 0) q
        where q.tenant = ? order by p.id""".formatted(Newest.of("lockstep.partition", "id", "a.id"));

    private record Own(PartitionsReady partition, boolean isOfAnother) {
    }

    /** Returns the partitions of the lease that are the tenant's. Others are left alone. Refuses a lease of another group. */
    private List<PartitionsReady> own(UUID tenant, String group, LeaseId lease) {
        Rows<Own> found = select(OWN, row -> new Own(new PartitionsReady(tenant, row.getString("name"), row.getLong("queue_id"),
            group, List.of(row.getLong("id"))), row.getBoolean("is_of_another")), lease.token(), group,
            SqlArray.bigints(lease.partitionIds()), tenant);
        if (found.list().stream().anyMatch(Own::isOfAnother)) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "the lease is another group's; send the consumerGroup of the pop");
        }
        return found.list().stream().map(Own::partition).toList();
    }

    /** Releases the messages behind the offset {@code last}. */
    void shorten(UUID tenant, String group, LeaseId lease, long last) {
        Pipeline writing = new Pipeline();
        for (PartitionsReady partition : own(tenant, group, lease)) {
            CursorKey cursor = new CursorKey(partition.partitionIds().getFirst(), group);
            LongLockRepository.failIfHeld(writing, lease.token(), Map.of(cursor, List.of()));
            LeaseRepository.shorten(writing, lease.token(), cursor, last);
        }
        run(writing);
    }

    /** Returns the partitions that it has released. */
    List<PartitionsReady> release(UUID tenant, String group, LeaseId lease, List<Long> offsets) {
        List<PartitionsReady> own = own(tenant, group, lease);
        Pipeline writing = new Pipeline();
        if (!own.isEmpty()) {
            Map<CursorKey, List<Long>> messages = own.stream()
                .collect(Collectors.toMap(partition -> new CursorKey(partition.partitionIds().getFirst(), group), _ -> offsets));
            LongLockRepository.failIfHeld(writing, lease.token(), messages);
            LeaseRepository.release(writing, lease.token(), messages, 0);
        }
        run(writing);
        return own;
    }
}
