package dev.lockstep.retention;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.OpenMessageWriteRepository;
import dev.lockstep.message.DelayedMessageRepository;
import dev.lockstep.message.MessageRemovalRepository;
import dev.lockstep.message.StoredMessages;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Empties a queue by moving the start of each partition to its end, and deletes the rows before it later. */
@NullMarked
@ApplicationScoped
public class PurgeRepository extends PipelineRepository {
    private static final int PARTITIONS_AT_ONCE = 200;

    private static final String STORED = """
        select id as partition_id, log_start as first_offset, next_offset as end_offset
        from lockstep.partition where id = any (?) and next_offset > log_start order by id""";

    private static final String COUNT =
        "select coalesce(sum(" + StoredMessages.count("p") + "), 0)::bigint as messages from lockstep.partition p where p.id = any (?)";

    private static final String ADD = """
        insert into lockstep.purged_range (partition_id, first_offset, end_offset)
        select * from unnest(?, ?, ?) as a (partition_id, first_offset, end_offset)
        on conflict (partition_id) do update set end_offset = excluded.end_offset""";

    private static final String LOCK = """
        select partition_id, first_offset, end_offset from lockstep.purged_range
        order by partition_id offset ? limit ? for update skip locked""";

    private static final String SHORTEN = """
        update lockstep.purged_range r set first_offset = a.first_offset
        from unnest(?, ?) as a (partition_id, first_offset) where r.partition_id = a.partition_id""";

    private static final String END = "delete from lockstep.purged_range where partition_id = any (?) and first_offset >= end_offset";

    @Inject
    private RemovedMessageRepository removed;

    private record Range(long partitionId, long first, long end) {
    }

    /** Empties locked partitions, moves these cursors to their ends, and returns how many messages were stored there. */
    long purge(List<Long> partitionIds, List<CursorKey> cursors) {
        List<Range> ranges = ranges(STORED, SqlArray.bigints(partitionIds));
        SqlArray ids = SqlArray.bigints(ranges, Range::partitionId);
        SqlArray ends = SqlArray.bigints(ranges, Range::end);
        Pipeline pipeline = new Pipeline();
        Rows<Long> stored = pipeline.query(COUNT, row -> row.getLong("messages"), ids);
        Map<Long, Long> last = ranges.stream().collect(Collectors.toMap(Range::partitionId, range -> range.end() - 1));
        OpenMessageWriteRepository.reset(pipeline,
            cursors.stream().collect(Collectors.toMap(cursor -> cursor, cursor -> last.getOrDefault(cursor.partitionId(), -1L))), true);
        DelayedMessageRepository.deleteOfPartitions(pipeline, partitionIds);
        MessageRemovalRepository.moveStarts(pipeline, ids, ends);
        pipeline.update(ADD, ids, SqlArray.bigints(ranges, Range::first), ends);
        run(pipeline);
        return stored.list().getFirst();
    }

    /** Deletes at most so many purged messages, behind those of the skipped partitions. Returns whether there were any. */
    boolean deleteSome(int skipped, int messages) {
        List<Range> ranges = ranges(LOCK, skipped, Math.min(messages, PARTITIONS_AT_ONCE));
        if (ranges.isEmpty()) {
            return false;
        }
        SqlArray ids = SqlArray.bigints(ranges, Range::partitionId);
        SqlArray from = SqlArray.bigints(ranges, Range::first);
        SqlArray until = SqlArray.bigints(ranges, range -> Math.min(range.end(), range.first() + messages / ranges.size()));
        Pipeline pipeline = new Pipeline();
        removed.keep(pipeline, ids, from, until);
        MessageRemovalRepository.delete(pipeline, ids, from, until);
        pipeline.update(SHORTEN, ids, until);
        pipeline.update(END, ids);
        run(pipeline);
        return true;
    }

    private List<Range> ranges(String sql, Object... values) {
        return select(sql,
            row -> new Range(row.getLong("partition_id"), row.getLong("first_offset"), row.getLong("end_offset")), values).list();
    }
}
