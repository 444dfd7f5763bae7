package dev.lockstep.message;

import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Adds the statements that write {@link DeadMark}s. */
@NullMarked
public final class DeadMarkRepository {
    private static final String ADD = """
        insert into lockstep.dead_mark (partition_id, message_offset, consumer_group)
        select * from unnest(?, ?, ?) as a (partition_id, message_offset, consumer_group)
        on conflict (partition_id, message_offset, consumer_group) do nothing""";

    private static final String DELETE_AFTER = """
        delete from lockstep.dead_mark
        where ctid = any (array(
            select k.place from unnest(?, ?, ?) as a (partition_id, message_offset, consumer_group)
            cross join lateral (select ctid as place from lockstep.dead_mark where partition_id = a.partition_id
                                and message_offset > a.message_offset and consumer_group = a.consumer_group offset 0) k))""";

    /**
     * The partition may be locked, so this does not wait for a seek. A range at the start of the log also takes the marks before it: those
     * that were skipped, that came while their message was being deleted, or whose message an older node has deleted.
     */
    private static final String DELETE_RANGES = """
        delete from lockstep.dead_mark
        where ctid = any (array(
            select k.place from unnest(?, ?, ?) as a (partition_id, first, after_last)
            cross join lateral %s p
            cross join lateral (select ctid as place from lockstep.dead_mark where partition_id = a.partition_id
                                and message_offset >= case when a.first > p.log_start then a.first else 0 end
                                and message_offset < a.after_last offset 0 for update skip locked) k))"""
        .formatted(Newest.narrow("lockstep.partition", "id", "a.partition_id", "log_start"));

    private static final String DELETE_SOME = """
        delete from lockstep.dead_mark
        where ctid = any (array(select ctid from lockstep.dead_mark where partition_id = any (?) limit ?))""";

    private DeadMarkRepository() {
    }

    /** Marks messages. The cursors of their groups are locked. */
    public static void add(Pipeline pipeline, List<DeadMark.Key> givenUp) {
        write(pipeline, ADD, givenUp);
    }

    /** For groups that go back: deletes their marks behind these offsets. Their cursors are locked. */
    public static void deleteAfter(Pipeline pipeline, List<DeadMark.Key> positions) {
        write(pipeline, DELETE_AFTER, positions);
    }

    private static void write(Pipeline pipeline, String statement, List<DeadMark.Key> keys) {
        if (!keys.isEmpty()) {
            pipeline.update(statement, SqlArray.bigints(keys, DeadMark.Key::partitionId),
                SqlArray.bigints(keys, DeadMark.Key::messageOffset), SqlArray.texts(keys, DeadMark.Key::consumerGroup));
        }
    }

    /** Deletes the marks of a range of messages of each partition. */
    static void delete(Pipeline pipeline, SqlArray partitionIds, SqlArray from, SqlArray until) {
        pipeline.update(DELETE_RANGES, partitionIds, from, until);
    }

    /** Deletes marks of dropped partitions. */
    public static Rows<Void> deleteSome(Pipeline pipeline, SqlArray partitionIds, int most) {
        return pipeline.update(DELETE_SOME, partitionIds, most);
    }
}
