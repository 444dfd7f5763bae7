package dev.lockstep.jobs;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.CursorLockRepository;
import dev.lockstep.cursor.CursorLockRepository.CursorRow;
import dev.lockstep.cursor.OpenMessageWriteRepository;
import dev.lockstep.cursor.OpenMessageWriteRepository.Closed;
import dev.lockstep.jobs.JobHeldException.Holder;
import dev.lockstep.message.CancellationRepository;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Keeps all consumers from the stored messages of a job until the transaction ends. */
@NullMarked
@ApplicationScoped
public class JobLockRepository extends PipelineRepository {
    private static final String GROUPS = "select consumer_group from lockstep.cursor_key where partition_id = ?";
    private static final String OF_GROUPS = """
        (select k.partition_id, k.consumer_group, i.message_offset
         from unnest(?) as i (message_offset) cross join lockstep.cursor_key k where k.partition_id = ? offset 0) a""";

    /** Waits for the transactions that have acked the job on a work queue. */
    private static final String AWAIT_ACKS = """
        select from %s cross join lateral (select from lockstep.open_message o where %s offset 0 for key share) o"""
        .formatted(OF_GROUPS, OpenMessageWriteRepository.SAME);

    /** Only an abort takes a live lease from its consumer, who may be renewing it. */
    private static final String LOCK_OPEN = """
        select a.consumer_group, a.message_offset, seen.lease_id, free.is_locked
        from %1$s
        cross join lateral (select o.lease_id from lockstep.open_message o where %2$s offset 0) seen
        left join lateral (
            select true as is_locked from lockstep.open_message o
            where %2$s and (?::boolean or o.lease_id is null or o.due_at <= statement_timestamp())
            offset 0 for update skip locked) free on true"""
        .formatted(OF_GROUPS, OpenMessageWriteRepository.SAME);

    private static final String RESERVED = "select from lockstep.reservation where partition_id = ? and until > statement_timestamp()";

    /**
     * What was locked.
     *
     * @param isComplete false if a consumer may have the job in a way that these locks do not show or stop: a group has just made its
     *     first pop, a handler has rolled back and not yet recorded its failure, or an open message could not be locked
     */
    record Locks(List<CursorRow> cursors, List<Closed> open, boolean isComplete) {
    }

    private record Open(Closed message, boolean isLocked) {
    }

    /** @throws JobHeldException if an abort does not get a lock in time */
    Locks lock(Job.Appended job, Removal removal) {
        long partition = job.partitionId();
        SqlArray offsets = SqlArray.bigints(job.storedOffsets());
        // an application may keep its ack open for long, and the group's other jobs must not wait behind a locked cursor meanwhile
        Pipeline waiting = pipeline(removal);
        waiting.command("savepoint lockstep_probe");
        waiting.query(AWAIT_ACKS, row -> true, offsets, partition);
        waiting.command("rollback to savepoint lockstep_probe");
        waiting.command("release savepoint lockstep_probe");
        Rows<CursorKey> before = cursors(waiting, partition);
        run(waiting, removal, Holder.CONSUMER);

        Pipeline locking = pipeline(removal);
        Rows<CursorRow> cursors = CursorLockRepository.lock(locking, before.list());
        Rows<Open> open = locking.query(LOCK_OPEN, row -> new Open(new Closed(new CursorKey(partition, row.getString("consumer_group")),
            row.getLong("message_offset"), Columns.uuid(row, "lease_id")), row.getBoolean("is_locked")), offsets, partition,
            removal instanceof Removal.Abort);
        run(locking, removal, Holder.CONSUMER);

        Pipeline closing = pipeline(removal);
        CancellationRepository.lock(closing, partition);
        Rows<CursorKey> after = cursors(closing, partition);
        Rows<Boolean> reserved = closing.query(RESERVED, row -> true, partition);
        run(closing, removal, Holder.PRODUCER);
        return new Locks(cursors.list(), open.list().stream().map(Open::message).toList(),
            after.count() == cursors.count() && reserved.count() == 0 && open.list().stream().allMatch(Open::isLocked));
    }

    private static Pipeline pipeline(Removal removal) {
        Pipeline pipeline = new Pipeline();
        if (removal instanceof Removal.Abort abort) {
            pipeline.waitAtMost(abort.lockTimeout());
        }
        return pipeline;
    }

    private void run(Pipeline locking, Removal removal, Holder awaited) {
        try {
            run(locking);
        } catch (RuntimeException e) {
            throw removal instanceof Removal.Abort && DatabaseFailure.isLockTimeout(e) ? new JobHeldException(awaited) : e;
        }
    }

    private static Rows<CursorKey> cursors(Pipeline pipeline, long partitionId) {
        return pipeline.query(GROUPS, row -> new CursorKey(partitionId, row.getString("consumer_group")), partitionId);
    }
}
