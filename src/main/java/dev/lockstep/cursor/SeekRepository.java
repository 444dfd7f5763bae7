package dev.lockstep.cursor;

import dev.lockstep.cursor.CursorWrites.NewCursor;
import dev.lockstep.group.GroupCursors;
import dev.lockstep.group.GroupCursors.QueuePartition;
import dev.lockstep.group.GroupCursors.SeekCursors;
import dev.lockstep.message.DeadMarkRepository;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.ConcurrentChangeException;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.step.Push;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Moves and deletes all cursors of a group. */
@NullMarked
@ApplicationScoped
public class SeekRepository extends PipelineRepository implements GroupCursors {
    private static final String KEEP_QUEUE = "select id from lockstep.queue where tenant = ? and name = ? for key share";

    private static final String PARTITIONS_TO_SEEK = """
        from (select ?::text as consumer_group) w cross join lockstep.queue q join lockstep.partition p on p.queue_id = q.id
            where q.tenant = ? and q.name = ? and (?::text is null or p.name = ?)
            order by p.id""";

    private static final String LOCK_CURSORS = """
        select c.partition_id
        from (select p.id, w.consumer_group
            %s) a
        cross join lateral %s c""".formatted(PARTITIONS_TO_SEEK,
        Newest.locked("lockstep.cursor", "partition_id, consumer_group", "a.id, a.consumer_group", "for no key update"));

    /** Reads the partitions after the cursors are locked, so that no message settled in the meantime comes back. */
    private static final String TARGETS = """
        select p.id, case when ?::timestamptz is null then p.next_offset
                          else lockstep.first_offset_since(p.id, p.log_start, p.next_offset, ?::timestamptz) end - 1 as committed,
            (select lockstep.first_offset_since(p.id, p.log_start, p.next_offset, g.start_at) from lockstep.consumer_group g
             where g.queue_id = q.id and g.name = w.consumer_group and g.first_start_at is not null) as changed_start
        """ + PARTITIONS_TO_SEEK;

    /** In the order of the partitions; waits until a transaction that holds a cursor has settled. */
    private static final String LOCK_TO_DELETE = """
        select c.partition_id, q.id as queue_id, q.name as queue
        from lockstep.queue q
        join lockstep.partition p on p.queue_id = q.id
        join lockstep.cursor c on c.partition_id = p.id and c.consumer_group = ?
        where q.tenant = ? and (?::text is null or q.name = ?)
        order by c.partition_id
        for update of c""";

    /** A second pass locks cursors out of order, so it gives up before PostgreSQL would look for a deadlock. */
    private static final Duration SECOND_PASS_WAIT = Duration.ofMillis(700);

    /** @param isComplete false if consumers have created some of the missing cursors first, so that these have not moved */
    private record Pass(SeekCursors cursors, boolean isComplete) {
    }

    /**
     * Consumers may create missing cursors before the seek does, and busy ones would do so again if it started over. So the seek keeps its
     * locks, and moves those cursors in a second pass.
     */
    @Override
    public SeekCursors seek(UUID tenant, String group, String queue, @Nullable String partition, @Nullable Instant from) {
        Pipeline locking = new Pipeline();
        // in any other partition there is one row to wait for
        if (partition == null || partition.equals(Push.DEFAULT_PARTITION)) {
            AckGateRepository.close(locking, tenant, queue, group);
        }
        Pass first = move(locking, tenant, group, queue, partition, from);
        if (first.isComplete()) {
            return first.cursors();
        }
        Pipeline again = new Pipeline();
        again.waitAtMost(SECOND_PASS_WAIT);
        try {
            Pass second = move(again, tenant, group, queue, partition, from);
            if (second.isComplete()) {
                return second.cursors();
            }
        } catch (RuntimeException e) {
            if (!DatabaseFailure.isLockTimeout(e)) {
                throw e;
            }
        }
        throw new ConcurrentChangeException("consumers have begun on partitions during the seek");
    }

    private Pass move(Pipeline locking, UUID tenant, String group, String queue, @Nullable String partition, @Nullable Instant from) {
        Map<CursorKey, Long> existing = new HashMap<>();
        locking.query(LOCK_CURSORS, row -> existing.put(new CursorKey(row.getLong("partition_id"), group), -1L), group, tenant, queue,
            partition, partition);
        Rows<Long> queueId = locking.query(KEEP_QUEUE, row -> row.getLong("id"), tenant, queue);
        Rows<NewCursor> targets = locking.query(TARGETS, row -> target(row, group), from, from, group, tenant, queue, partition, partition);
        run(locking);
        targets.list().forEach(target -> existing.replace(target.cursor(), target.committed()));
        Pipeline writing = new Pipeline();
        OpenMessageWriteRepository.reset(writing, existing, false);
        DeadMarkRepository.deleteAfter(writing, targets.list().stream().map(target -> target.cursor().at(target.committed())).toList());
        List<NewCursor> missing = targets.list().stream().filter(target -> !existing.containsKey(target.cursor())).toList();
        Rows<Long> created = CursorWriteRepository.create(writing, missing);
        run(writing);
        List<Long> partitionIds = targets.list().stream().map(target -> target.cursor().partitionId()).toList();
        return new Pass(new SeekCursors(queueId.first().orElse(0L), partitionIds), created.list().size() == missing.size());
    }

    @Override
    public List<QueuePartition> deleteCursors(UUID tenant, String group, @Nullable String queue) {
        Pipeline locking = new Pipeline();
        AckGateRepository.close(locking, tenant, queue, group);
        Rows<QueuePartition> locked = locking.query(LOCK_TO_DELETE, SeekRepository::queuePartition, group, tenant, queue, queue);
        run(locking);
        List<CursorKey> cursors = locked.list().stream().map(one -> new CursorKey(one.partitionId(), group)).toList();
        Pipeline writing = new Pipeline();
        CursorWriteRepository.delete(writing, cursors);
        DeadMarkRepository.deleteAfter(writing, cursors.stream().map(cursor -> cursor.at(-1)).toList());
        run(writing);
        return locked.list();
    }

    /** A cursor without a start goes by the group's first one, so it needs its own if that was changed. */
    private static NewCursor target(ResultSet row, String group) throws SQLException {
        CursorKey cursor = new CursorKey(row.getLong("id"), group);
        long committed = row.getLong("committed");
        Long start = Columns.longOrNull(row, "changed_start");
        return start == null ? NewCursor.positioned(cursor, committed, null)
            : NewCursor.startingAt(cursor, Math.min(start, committed + 1), committed);
    }

    private static QueuePartition queuePartition(ResultSet row) throws SQLException {
        return new QueuePartition(row.getLong("queue_id"), row.getString("queue"), row.getLong("partition_id"));
    }
}
