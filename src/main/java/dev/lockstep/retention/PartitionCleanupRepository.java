package dev.lockstep.retention;

import dev.lockstep.message.MessageRemovalRepository;
import dev.lockstep.message.RetentionDueRepository;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** Finds and drops partitions that nobody uses. */
@ApplicationScoped
public class PartitionCleanupRepository extends PipelineRepository {
    private static final String IS_UNUSED = """
        p.next_offset = p.log_start
          and greatest(p.last_created_at, p.created_at) < clock_timestamp() - make_interval(days => ?::int)
          and (p.next_offset = 0
               or p.last_created_at < clock_timestamp() - (select %s from lockstep.queue q where q.id = p.queue_id))
          and not exists (select from lockstep.cursor c where c.partition_id = p.id and c.lease_until > clock_timestamp())
          and not exists (select from lockstep.dead_letter d where d.partition_id = p.id and d.message_offset >= 0)
          and not exists (select from lockstep.dead_letter d where d.partition_id = p.id and d.message_offset < 0)
          and not exists (select from lockstep.delayed_message w where w.partition_id = p.id)
          and not exists (select from lockstep.stream_state s where s.partition_id + 0 = p.id)
          and not exists (select from lockstep.pause z where z.partition_id = p.id and coalesce(z.until > clock_timestamp(), true))"""
        .formatted(RemovedMessageRepository.WINDOW);

    /** Reads every partition. */
    private static final String FIND = "select p.id from lockstep.partition p where p.id > ? and " + IS_UNUSED + " order by p.id limit ?";

    /** A push to one of them waits, and finds it gone. */
    private static final String LOCK = "select p.id from lockstep.partition p where p.id = any (?) order by p.id for update skip locked";

    private static final String CHECK = "select p.id from lockstep.partition p where p.id = any (?) and " + IS_UNUSED;

    /** Cursors come before partitions in the lock order, so another transaction deletes them. */
    private static final String DELETE_REST_LATER = "insert into lockstep.dropped_partition (partition_id) select unnest(?) on conflict do nothing";

    /**
     * The next partitions that seem unused, in the order of their ids.
     *
     * @param after the id before the first one
     */
    List<Long> find(long after, long days, int limit) {
        return select(FIND, row -> row.getLong("id"), after, days, limit).list();
    }

    /** Drops the partitions that are still unused and that nothing locks, and returns their number. */
    int drop(List<Long> partitionIds, long days) {
        Rows<Long> locked = select(LOCK, row -> row.getLong("id"), SqlArray.bigints(partitionIds));
        Rows<Long> unused = select(CHECK, row -> row.getLong("id"), SqlArray.bigints(locked.list()), days);
        if (!unused.list().isEmpty()) {
            SqlArray ids = SqlArray.bigints(unused.list());
            Pipeline writing = new Pipeline();
            MessageRemovalRepository.drop(writing, ids);
            writing.update(DELETE_REST_LATER, ids);
            RetentionDueRepository.checkNever(writing, ids);
            run(writing);
        }
        return unused.count();
    }
}
