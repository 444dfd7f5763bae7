package dev.lockstep.schedule;

import dev.lockstep.message.MessageHeaders;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Finds the declared schedules that no instance leases any more. Paused and ended ones do no harm, and are left out. */
@NullMarked
@ApplicationScoped
public class AbandonedScheduleRepository extends PipelineRepository {
    /** {@link ScheduleLeases} describes the format of the column {@code leases}. */
    private static final String ABANDONED = """
        select s.name, s.queue_name, s.consumer_group, s.overlap, s.declared_by, s.headers
        from lockstep.schedule s
        where s.tenant = ? and s.next_run_at is not null and (s.declared_by is not null or s.leases is not null)
          and not exists (select from unnest(string_to_array(s.leases, ' ')) as l (lease)
                          where split_part(l.lease, '=', 2)::timestamptz > statement_timestamp())
        order by s.name""";

    List<AbandonedSchedule> of(UUID tenant) {
        return runAlone(pipeline -> of(pipeline, tenant)).list();
    }

    /** Adds the statement that reads the same. */
    Rows<AbandonedSchedule> of(Pipeline pipeline, UUID tenant) {
        return pipeline.query(ABANDONED, row -> AbandonedSchedule.of(row.getString("name"), row.getString("queue_name"),
            row.getString("consumer_group"), row.getBoolean("overlap"), row.getString("declared_by"),
            Schedule.applicationOf(MessageHeaders.ofText(row.getString("headers")), row.getString("declared_by"))), tenant);
    }
}
