package dev.lockstep.stream;

import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.stream.IdleClaimParser.Listing;
import dev.lockstep.stream.IdleClaimResponses.ListingResponse;
import dev.lockstep.stream.IdleClaimResponses.Shard;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Finds the partitions on which a query has state. Nothing is locked. */
@NullMarked
@ApplicationScoped
public class ShardRepository extends PipelineRepository {
    /** A page ends with the partition that has the row of this number. */
    static final int ROWS_PER_PAGE = 20_000;

    private static final String QUERY = "select name, clock_timestamp() as now from lockstep.stream_query where id = ? and tenant = ?";

    private static final String END_OF_PAGE = """
        select partition_id from lockstep.stream_state
        where query_id = ? and partition_id > ?
        order by partition_id offset ? limit 1""";

    /** The state of a deleted partition stays until the cleanup, and is left out. */
    private static final String SHARDS = """
        select s.partition_id, p.name as partition, q.name as queue, s.updated_at
        from (select partition_id, max(updated_at) as updated_at from lockstep.stream_state
              where query_id = ? and partition_id > ? and partition_id <= ?
              group by partition_id order by partition_id offset 0) s
        cross join lateral %s p
        cross join lateral (select name from lockstep.queue where id = p.queue_id offset 0) q
        where extract(epoch from clock_timestamp() - s.updated_at) * 1000 >= ?::bigint
        order by s.partition_id limit ?""".formatted(Newest.narrow("lockstep.partition", "id", "s.partition_id", "name", "queue_id"));

    /** @param readAt the database's clock */
    record Query(String name, Instant readAt) {
    }

    /** Empty if the tenant has no such query. */
    Optional<Query> query(UUID tenant, UUID id) {
        return select(QUERY, row -> new Query(row.getString("name"), Columns.instant(row, "now")), id, tenant).first();
    }

    /** Empty if the tenant has no such query. */
    Optional<ListingResponse> list(UUID tenant, Listing listing) {
        return query(tenant, listing.queryId()).map(_ -> page(listing));
    }

    private ListingResponse page(Listing listing) {
        Optional<Long> end =
            select(END_OF_PAGE, row -> row.getLong("partition_id"), listing.queryId(), listing.after(), ROWS_PER_PAGE - 1).first();
        List<Shard> shards = select(SHARDS, row -> new Shard(row.getString("partition_id"), row.getString("partition"),
                row.getString("queue"), WireTime.micros(Columns.instant(row, "updated_at"))),
            listing.queryId(), listing.after(), end.orElse(Long.MAX_VALUE), listing.untouchedMillis(), listing.limit() + 1).list();
        if (shards.size() > listing.limit()) {
            List<Shard> page = shards.subList(0, listing.limit());
            return new ListingResponse(true, page, page.getLast().partitionId());
        }
        return new ListingResponse(true, shards, end.map(String::valueOf).orElse(null));
    }
}
