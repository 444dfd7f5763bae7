package dev.lockstep.message;

import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Planner;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.ws.rs.DELETE;
import org.jspecify.annotations.NullMarked;

/** Deletes messages and partitions. The caller has the locks. */
@NullMarked
public final class MessageRemovalRepository {
    /** A join would read whole partitions if there are few of them. */
    private static final String DELETE = """
        delete from lockstep.message
        where ctid = any (array(
            select m.place from unnest(?, ?, ?) as a (partition_id, first, after_last)
            cross join lateral (select ctid as place from lockstep.message where partition_id = a.partition_id
                                and message_offset >= a.first and message_offset < a.after_last offset 0) m))""";

    private static final String MARK_SWEPT = "update lockstep.partition set swept_end = ? where id = ? and swept_end < ?";

    /** A partition never begins with a gap. */
    private static final String MOVE_START = """
        update lockstep.partition p
        set log_start = case when p.swept_end <= a.log_start then a.log_start else coalesce((select m.message_offset from lockstep.message m
            where m.partition_id = a.id and m.message_offset >= a.log_start order by m.message_offset limit 1), p.next_offset) end
        from unnest(?, ?) as a (id, log_start)
        where %s"""
        .formatted(Planner.lookUp("p.id", "a.id"));

    private static final String DROP = "delete from lockstep.partition where id = any (?)";

    private static final String DELETE_MESSAGES = """
        delete from lockstep.message m
        using (select partition_id, message_offset from lockstep.message where partition_id = any (?) limit ?) gone
        where %s and m.message_offset = gone.message_offset"""
        .formatted(Planner.lookUp("m.partition_id", "gone.partition_id"));

    private MessageRemovalRepository() {
    }

    /** Adds the statements that delete a range of messages of each partition, with their marks. */
    public static Rows<Void> delete(Pipeline pipeline, SqlArray partitionIds, SqlArray from, SqlArray until) {
        DeadMarkRepository.delete(pipeline, partitionIds, from, until);
        return pipeline.update(DELETE, partitionIds, from, until);
    }

    /** Adds the statement that sets the first offset of each partition. */
    public static Rows<Void> moveStarts(Pipeline pipeline, SqlArray partitionIds, SqlArray starts) {
        return pipeline.update(MOVE_START, partitionIds, starts);
    }

    /** Adds the statement that notes up to where a partition may have gaps. */
    public static void markSwept(Pipeline pipeline, long partitionId, long end) {
        pipeline.update(MARK_SWEPT, end, partitionId, end);
    }

    /** Adds the statement that deletes partitions without their messages. */
    public static Rows<Void> drop(Pipeline pipeline, SqlArray partitionIds) {
        return pipeline.update(DROP, partitionIds);
    }

    /** Adds the statement that deletes messages of dropped partitions. */
    public static Rows<Void> deleteSome(Pipeline pipeline, SqlArray partitionIds, int most) {
        return pipeline.update(DELETE_MESSAGES, partitionIds, most);
    }
}
