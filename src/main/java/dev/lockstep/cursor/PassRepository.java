package dev.lockstep.cursor;

import dev.lockstep.cursor.CursorWrites.Move;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Moves groups over messages that they will never get, so that they do not seem to be behind. The partitions are locked, and cursors come
 * before them in the lock order. So it skips locked cursors: their groups pass these messages with their next pop.
 */
@NullMarked
@ApplicationScoped
public class PassRepository extends PipelineRepository {
    private static final String LOCK_BEHIND = """
        select c.partition_id, c.consumer_group, c.committed, c.lease_id is null and c.scanned is null as is_at_rest, r.last
        from unnest(?, ?) as r (id, last)
        cross join lateral (select k.* from lockstep.cursor_key k where k.partition_id = r.id offset 0) a
        cross join lateral %s newest
        join lockstep.cursor c on c.ctid = newest.place
        where c.committed < r.last
        for no key update of c skip locked""".formatted(Cursors.PLACE);

    private record Behind(CursorKey cursor, long committed, boolean isAtRest, long last) {
    }

    /** Adds the statement that moves all groups to the last offsets of partitions that are empty now. */
    public void passRemoved(Pipeline pipeline, Map<Long, Long> lastOffsets) {
        pass(pipeline, lastOffsets, _ -> true);
    }

    /** Adds the statement that moves the other groups over messages for one group, where they have settled all before them. */
    public void passOfGroup(Pipeline pipeline, Map<Long, LongSummaryStatistics> offsets, String onlyGroup) {
        pass(pipeline, offsets.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, one -> one.getValue().getMax())),
            behind -> behind.isAtRest() && !behind.cursor().group().equals(onlyGroup)
                && behind.committed() + 1 == Objects.requireNonNull(offsets.get(behind.cursor().partitionId())).getMin());
    }

    private void pass(Pipeline pipeline, Map<Long, Long> lastOffsets, Predicate<Behind> moves) {
        Rows<Behind> locked = select(LOCK_BEHIND, row -> new Behind(new CursorKey(row.getLong("partition_id"),
            row.getString("consumer_group")), row.getLong("committed"), row.getBoolean("is_at_rest"), row.getLong("last")),
            SqlArray.bigints(lastOffsets.keySet()), SqlArray.bigints(lastOffsets.values()));
        CursorWriteRepository.move(pipeline, locked.list().stream().filter(moves).map(one -> Move.to(one.cursor(), one.last(), 0))
            .toList());
    }
}
