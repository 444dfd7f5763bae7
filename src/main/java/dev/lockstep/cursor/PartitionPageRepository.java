package dev.lockstep.cursor;

import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.Sql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lists partitions for changes of whole queues. Such a change works page by page in one transaction, so that no statement runs into its
 * deadline. The pages come from one snapshot, and are in the order in which cursors and partitions are locked.
 */
@NullMarked
public final class PartitionPageRepository {
    private static final int PAGE = 2000;

    private static final String OF_TENANT = pages("true", "true");
    private static final String OF_QUEUE = pages("q.name = ?", "true");
    private static final String NAMED = pages("q.name = ?", "v.name = ?");

    private PartitionPageRepository() {
    }

    private static String pages(String queues, String partitions) {
        return Sql.of("""
            select array_agg(id order by id) as ids, array_agg(next_offset order by id) as ends
            from (select p.id, p.next_offset, (row_number() over (order by p.id) - 1) / ${pageSize} as page
                  from (select q.id from lockstep.queue q where q.tenant = ? and ${queues} offset 0) q
                  cross join lateral (select v.id, v.next_offset from lockstep.partition v where v.queue_id = q.id
                      and ${partitions} offset 0) p) a
            group by page order by page""")
            .with("pageSize", PAGE)
            .with("queues", queues)
            .with("partitions", partitions)
            .text();
    }

    /** Adds the statement that lists the partitions of a queue, or of all queues of the tenant if that is null. */
    public static Rows<PartitionPage> list(Pipeline pipeline, UUID tenant, @Nullable String queue) {
        return queue == null ? pipeline.query(OF_TENANT, PartitionPageRepository::page, tenant)
            : pipeline.query(OF_QUEUE, PartitionPageRepository::page, tenant, queue);
    }

    /** The same for one partition, or for all of the queue if that is null. */
    static Rows<PartitionPage> list(Pipeline pipeline, UUID tenant, String queue, @Nullable String partition) {
        return partition == null ? list(pipeline, tenant, queue)
            : pipeline.query(NAMED, PartitionPageRepository::page, tenant, queue, partition);
    }

    private static PartitionPage page(ResultSet row) throws SQLException {
        return new PartitionPage(Columns.longs(row, "ids"), Columns.longs(row, "ends"));
    }
}
