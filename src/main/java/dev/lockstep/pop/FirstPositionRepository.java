package dev.lockstep.pop;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.CursorWriteRepository;
import dev.lockstep.cursor.CursorWrites.NewCursor;
import dev.lockstep.message.MessageRepository;
import dev.lockstep.message.PartitionName;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Stores where a group starts in one partition, without registering it. A registration would hold the retention of the whole queue. */
@NullMarked
@ApplicationScoped
public class FirstPositionRepository extends PipelineRepository {
    /** Has no row if the queue is missing, or if the group has a registration or a cursor. */
    private static final String UNPLACED = """
        select p.id, case when p.id is not null
            then lockstep.first_offset_since(p.id, p.log_start, p.next_offset, coalesce(a.since, clock_timestamp())) end as start
        from (select ?::uuid as tenant, ?::text as queue, ?::text as partition, ?::text as consumer_group, ?::timestamptz as since) a
        join lockstep.queue q on q.tenant = a.tenant and q.name = a.queue
        left join lateral %s p on true
        where not exists (select from lockstep.consumer_group g where g.queue_id = q.id and g.name = a.consumer_group offset 0)
          and not exists (select from lockstep.cursor_key k where k.partition_id = p.id and k.consumer_group = a.consumer_group offset 0)"""
        .formatted(Newest.of("lockstep.partition", "queue_id, name", "q.id, a.partition"));

    /** @param partitionId null if the partition does not exist */
    private record Unplaced(@Nullable Long partitionId, long start) {
    }

    @Inject
    private MessageRepository messages;

    /**
     * Creates the group's cursor, and the partition if it is missing.
     *
     * @param since the group starts at the first message that was created then or later; null for now
     */
    public void keep(UUID tenant, PartitionName partition, String group, @Nullable Instant since) {
        Optional<Unplaced> found = runAlone(pipeline -> find(pipeline, tenant, partition, group, since)).first();
        if (found.isPresent() && found.get().partitionId() == null) {
            found = runAlone(pipeline -> {
                messages.createPartitions(pipeline, tenant, List.of(partition));
                return find(pipeline, tenant, partition, group, Instant.EPOCH);
            }).first();
        }
        List<NewCursor> cursors = found.flatMap(place -> Optional.ofNullable(place.partitionId())
            .map(id -> NewCursor.startingAt(new CursorKey(id, group), place.start(), place.start() - 1))).stream().toList();
        if (!cursors.isEmpty()) {
            runAlone(pipeline -> CursorWriteRepository.create(pipeline, cursors));
        }
    }

    private static Rows<Unplaced> find(Pipeline pipeline, UUID tenant, PartitionName partition, String group, @Nullable Instant since) {
        return pipeline.query(UNPLACED, row -> new Unplaced(Columns.longOrNull(row, "id"), row.getLong("start")), tenant, partition.queue(),
            partition.partition(), group, since);
    }
}
