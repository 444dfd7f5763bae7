package dev.lockstep.message;

import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Finds the queues of partitions by their ids. */
@NullMarked
@ApplicationScoped
public class PartitionQueueRepository extends PipelineRepository {
    private static final String OWNERS = """
        select a.id, q.tenant, q.name as queue_of_partition
        from unnest(?) as a (id)
        cross join lateral %s p
        cross join lateral (select tenant, name from lockstep.queue where id = p.queue_id offset 0) q"""
        .formatted(Newest.narrow("lockstep.partition", "id", "a.id", "queue_id"));
    /** A failover changes the first part, and the restore of a dump the second. */
    private static final String HISTORY = """
        select extract(epoch from pg_postmaster_start_time()) || ' ' || 'lockstep.queue'::regclass::oid as history""";

    /** The queue of a partition. */
    record Owner(long partitionId, UUID tenant, String queue) {
    }

    /** Of those that exist, in any tenant. */
    List<Owner> owners(Collection<Long> partitionIds) {
        return select(OWNERS, row -> new Owner(row.getLong("id"), Columns.uuid(row, "tenant"), row.getString("queue_of_partition")),
            SqlArray.bigints(partitionIds)).list();
    }

    /** Adds the statement that reads a text which changes whenever ids may be given out again. */
    Rows<String> history(Pipeline pipeline) {
        return pipeline.query(HISTORY, row -> String.valueOf(row.getString("history")));
    }
}
