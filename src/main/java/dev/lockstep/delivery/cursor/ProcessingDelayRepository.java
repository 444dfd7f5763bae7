package dev.lockstep.delivery.cursor;

import dev.lockstep.message.ProcessingDelayChanged;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.ArrayList;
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

    /** Such a message is due at the age of the delay, so none is due before the partition's first message was created. */
    private static final String EXPECT = """
        update lockstep.cursor c
        set next_due = least(c.next_due, (select m.created_at from lockstep.message m where m.partition_id = a.partition_id
                                          order by m.message_offset limit 1))
        from unnest(?, ?) as a (partition_id, consumer_group) cross join lateral %s newest
        where c.ctid = newest.place""".formatted(Cursors.PLACE);

    private static final String REDATE = """
        update lockstep.open_message o
        set due_at = m.created_at + make_interval(secs => least(?::bigint, 3155760000))
        from unnest(?, ?) as a (partition_id, consumer_group), lockstep.message m
        where o.partition_id = a.partition_id and o.consumer_group = a.consumer_group and o.attempts = 0 and o.lease_id is null
          and m.partition_id = o.partition_id and m.message_offset = o.message_offset""";

    /** The queue is locked before its cursors here, so this may deadlock with the deletion of the queue. The call is repeated then. */
    void redate(@Observes ProcessingDelayChanged changed) {
        Pipeline finding = new Pipeline();
        List<CursorKey> cursors = new ArrayList<>();
        finding.query(SHARED, row -> cursors.add(new CursorKey(row.getLong("partition_id"), row.getString("consumer_group"))),
            changed.queueId());
        run(finding);
        if (!cursors.isEmpty()) {
            SqlArray partitions = SqlArray.bigints(cursors, CursorKey::partitionId);
            SqlArray groups = SqlArray.texts(cursors, CursorKey::group);
            Pipeline pipeline = new Pipeline();
            CursorRepository.lock(pipeline, cursors);
            pipeline.update(EXPECT, partitions, groups);
            pipeline.update(REDATE, changed.seconds(), partitions, groups);
            run(pipeline);
        }
    }
}
