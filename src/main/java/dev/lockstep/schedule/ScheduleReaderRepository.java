package dev.lockstep.schedule;

import dev.lockstep.platform.database.PipelineRepository;
import jakarta.enterprise.context.ApplicationScoped;
import org.jspecify.annotations.NullMarked;

/** Finds out whether anybody reads the messages of a schedule. */
@NullMarked
@ApplicationScoped
public class ScheduleReaderRepository extends PipelineRepository {
    /** Pops of one partition leave a cursor, but register no group. */
    private static final String READER = """
        select q.id
        from lockstep.queue q
        left join lateral (select id from lockstep.partition where queue_id = q.id and name = ? limit 1) p on true
        where q.tenant = ? and q.name = ?
          and (exists (select from lockstep.consumer_group g where g.queue_id = q.id and g.name = ?)
            or exists (select from lockstep.cursor_key k where k.partition_id = p.id and k.consumer_group = ?))""";

    /** Whether the group of a schedule has ever read where its messages go. */
    boolean hasReader(Schedule schedule) {
        return select(READER, row -> row.getLong("id"), schedule.partitionName(), schedule.tenant(),
            schedule.queueName(), schedule.consumerGroup(), schedule.consumerGroup()).first().isPresent();
    }
}
