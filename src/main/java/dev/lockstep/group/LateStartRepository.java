package dev.lockstep.group;

import dev.lockstep.platform.database.PipelineRepository;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Compares the start of a group with the first message of each partition. */
@NullMarked
@ApplicationScoped
public class LateStartRepository extends PipelineRepository {
    private static final String OLDER = """
        select from lockstep.queue q
        cross join lateral (select start_at from lockstep.consumer_group where queue_id = q.id and name = ? offset 0) g
        cross join lateral (select id, log_start from lockstep.partition where queue_id = q.id and next_offset > log_start offset 0) p
        cross join lateral (select m.created_at from lockstep.message m
            where m.partition_id = p.id and m.message_offset >= p.log_start order by m.message_offset limit 1) m
        where q.tenant = ? and q.name = ? and m.created_at < g.start_at
        limit 1""";

    /** Whether the queue has a message that was pushed before the group's start. */
    boolean hasOlderMessages(UUID tenant, String queue, String group) {
        return runAlone(pipeline -> pipeline.query(OLDER, row -> true, group, tenant, queue)).first().isPresent();
    }
}
