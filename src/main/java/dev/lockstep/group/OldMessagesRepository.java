package dev.lockstep.group;

import dev.lockstep.platform.database.PipelineRepository;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Counts what a group would get again that other groups have had. */
@NullMarked
@ApplicationScoped
public class OldMessagesRepository extends PipelineRepository {
    private static final String COUNT = """
        select coalesce(sum(p.next_offset - p.log_start), 0)::bigint as messages
        from lockstep.queue q
        cross join lateral (select id, next_offset, log_start from lockstep.partition where queue_id = q.id offset 0) p
        where q.tenant = ? and q.name = ? and p.next_offset > p.log_start
          and exists (select from lockstep.cursor c where c.partition_id = p.id and c.consumer_group <> ? offset 0)""";

    /** The number of messages in the partitions that another group has read. */
    public long count(UUID tenant, String queue, String group) {
        return select(COUNT, row -> row.getLong("messages"), tenant, queue, group).first().orElseThrow();
    }
}
