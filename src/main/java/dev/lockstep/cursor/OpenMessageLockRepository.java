package dev.lockstep.cursor;

import dev.lockstep.cursor.CursorLockRepository.NamedCursor;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.step.Push;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Locks the leased jobs of work queues for a call that deletes them while it holds partitions. The lock of the cursor does not cover those
 * jobs, because a completed ack does without it. The locks are weaker than those that {@link LongLockRepository} looks for.
 */
@NullMarked
public final class OpenMessageLockRepository {
    private static final String LOCK_OF_NAMED = """
        select from (select p.id as partition_id, n.consumer_group
                     from unnest(?, ?, ?) as n (queue, partition, consumer_group)
                     cross join lateral (select id from lockstep.queue where tenant = ? and name = n.queue offset 0) q
                     cross join lateral %s p
                     order by p.id, n.consumer_group collate "C") a
        cross join lateral (select from lockstep.open_message o
                            where o.partition_id = a.partition_id and o.consumer_group = a.consumer_group
                              and (o.lease_id is not null) is true
                            order by o.message_offset for no key update) o"""
        .formatted(Newest.narrow("lockstep.partition", "queue_id, name", "q.id, n.partition", "id"));

    private static final String TRY_OF_PARTITIONS = """
        select a.partition_id, a.consumer_group, a.message_offset
        from unnest(?) as i (id)
        cross join lateral (select partition_id, consumer_group, message_offset from lockstep.open_message
                            where partition_id = i.id and (lease_id is not null) is true offset 0) a
        left join lateral (select true as is_locked from lockstep.open_message o
                           where %s offset 0 for no key update skip locked) free on true
        where free.is_locked is null
        limit 1""".formatted(OpenMessageWriteRepository.SAME);

    private static final String LOCK_ONE = """
        select from lockstep.open_message where partition_id = ? and consumer_group = ? and message_offset = ? for no key update""";

    /** A leased job that another transaction has locked, or has just settled. */
    public record HeldJob(CursorKey cursor, long offset) {
    }

    private OpenMessageLockRepository() {
    }

    /** Adds the statement that locks the leased jobs of locked cursors, in the order of acks. */
    public static void lock(Pipeline pipeline, UUID tenant, List<NamedCursor> cursors) {
        List<NamedCursor> mayBeShared = cursors.stream().filter(one -> one.partition().equals(Push.DEFAULT_PARTITION)).distinct().toList();
        if (!mayBeShared.isEmpty()) {
            pipeline.query(LOCK_OF_NAMED, _ -> true, SqlArray.texts(mayBeShared, NamedCursor::queue),
                SqlArray.texts(mayBeShared, NamedCursor::partition), SqlArray.texts(mayBeShared, NamedCursor::group), tenant);
        }
    }

    /** Adds the statement that locks the leased jobs of partitions without waiting. It stops at the first that it cannot lock. */
    public static Rows<HeldJob> tryLock(Pipeline pipeline, List<Long> partitionIds) {
        return pipeline.query(TRY_OF_PARTITIONS, row -> new HeldJob(LeaseRepository.key(row), row.getLong("message_offset")),
            SqlArray.bigints(partitionIds));
    }

    /** Adds the statements that wait until the job is free, and keep no lock. */
    public static void awaitFree(Pipeline pipeline, HeldJob job) {
        pipeline.command("savepoint lockstep_job");
        pipeline.query(LOCK_ONE, _ -> true, job.cursor().partitionId(), job.cursor().group(), job.offset());
        pipeline.command("rollback to savepoint lockstep_job");
        pipeline.command("release savepoint lockstep_job");
    }
}
