package dev.lockstep.group;

import dev.lockstep.message.FullQueues;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import jakarta.enterprise.context.ApplicationScoped;
import org.jspecify.annotations.NullMarked;

/** Counts for {@code maxBacklog}. Consumers without a group are a reader like any other. */
@NullMarked
@ApplicationScoped
public class SlowestReaderRepository extends PipelineRepository implements FullQueues.Readers {
    private static final String LARGEST = Backlog.of(Backlog.OF_QUEUE) + """
        select coalesce((select sum(unsettled) from backlog group by consumer_group order by 1 desc limit 1),
                        (select sum(next_offset - log_start) from part), 0)::bigint as messages""";

    @Override
    public long largestBacklog(long queueId) {
        Pipeline pipeline = new Pipeline();
        Rows<Long> largest = pipeline.query(LARGEST, row -> row.getLong("messages"), queueId);
        run(pipeline);
        return largest.list().get(0);
    }
}
