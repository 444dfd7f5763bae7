package dev.lockstep.cursor;

import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.queue.ProcessingDelayChanged;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Applies a new {@code delayedProcessing} to the open messages that nobody has got yet. Pops judge all others by their age. */
@NullMarked
@ApplicationScoped
public class ProcessingDelayRepository extends PipelineRepository {
    private static final String SHARED = """
        select c.partition_id, c.consumer_group
        from lockstep.partition p join lockstep.cursor c on c.partition_id = p.id
        where p.queue_id = ? and p.name = 'Default' and c.scanned is not null""";

    /** The queue is locked before its cursors here, so this may deadlock with the deletion of the queue. The call is repeated then. */
    void redate(@Observes ProcessingDelayChanged changed) {
        List<CursorKey> cursors = select(SHARED, LeaseRepository::key, changed.queueId()).list();
        if (!cursors.isEmpty()) {
            Pipeline pipeline = new Pipeline();
            CursorLockRepository.lock(pipeline, cursors);
            cursors.forEach(cursor -> OpenMessageWriteRepository.redate(pipeline, cursor, changed.seconds()));
            run(pipeline);
        }
    }
}
