package dev.lockstep.delivery.cursor;

import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import org.jspecify.annotations.NullMarked;

/** What happens to cursors when their messages or partitions are deleted. */
@NullMarked
public final class CursorRemovalRepository {
    /**
     * Moves cursors to the end of partitions that are empty now. Skips locked cursors, because cursors come before partitions in the lock
     * order; a group finds nothing at its old position either.
     */
    private static final String MOVE_CURSORS_TO_END = """
        with behind as materialized (
            select c.partition_id, c.consumer_group, p.next_offset - 1 as last_offset
            from lockstep.partition p join lockstep.cursor c on c.partition_id = p.id
            where p.id = any (?) and c.committed < p.next_offset - 1
            order by c.partition_id, c.consumer_group
            for no key update of c skip locked)
        update lockstep.cursor c
        set committed = b.last_offset, not_before = null, retries_used = 0,
            lease_id = null, lease_start = null, lease_end = null, lease_until = null, lease_acquired_at = null
        from behind b
        where c.partition_id = b.partition_id and c.consumer_group = b.consumer_group""";

    // only the locked ones: a cursor that was created since must not be waited for while partitions are locked
    private static final String DELETE_CURSORS = """
        delete from lockstep.cursor c
        using unnest(?, ?) as a (partition_id, consumer_group)
        where c.partition_id = a.partition_id and c.consumer_group = a.consumer_group""";

    // one may have been created after the deletion had locked the others; none is created after it
    private static final String DELETE_LATE_CURSORS = "delete from lockstep.cursor where partition_id = any (?)";

    private CursorRemovalRepository() {
    }

    /** Adds the statement for partitions that are empty now. */
    public static Rows<Void> moveToEnd(Pipeline pipeline, SqlArray partitionIds) {
        return pipeline.update(MOVE_CURSORS_TO_END, partitionIds);
    }

    /** Adds the statement that deletes locked cursors. */
    public static Rows<Void> deleteLocked(Pipeline pipeline, SqlArray partitionIds, SqlArray groups) {
        return pipeline.update(DELETE_CURSORS, partitionIds, groups);
    }

    /** Adds the statement that deletes the cursors of dropped partitions. */
    public static Rows<Void> deleteLate(Pipeline pipeline, SqlArray partitionIds) {
        return pipeline.update(DELETE_LATE_CURSORS, partitionIds);
    }
}
