package dev.lockstep.ack;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.Cursors;
import dev.lockstep.group.FilteredPartition;
import dev.lockstep.group.MatchRepository;
import dev.lockstep.group.SharedCursors;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the message that a group gets next from an ordered partition. */
@NullMarked
@ApplicationScoped
public class NextMessageRepository extends PipelineRepository {
    private static final String FIRST = """
        select p.name, g.message_filter, m.message_offset
        from (select ?::bigint as partition_id, ?::text as consumer_group, ?::bigint as first) a
        cross join lateral %s p
        left join lockstep.consumer_group g on g.queue_id = p.queue_id and g.name = a.consumer_group
        cross join lateral (
            select m.message_offset from lockstep.message m
            where m.partition_id = p.id and m.message_offset >= greatest(a.first, p.log_start)
              and coalesce(m.only_group, a.consumer_group) = a.consumer_group
            order by m.message_offset limit 1) m""".formatted(Newest.of("lockstep.partition", "id", "a.partition_id"));

    private static final String IS_DRAINED = Sql.of("""
        select from (select ?::bigint as partition_id, ?::text as consumer_group) a
        cross join lateral ${cursor} c
        cross join lateral ${partition} p
        where (select q.ordered from lockstep.queue q where q.id = p.queue_id) and ${lastHandedOut} <= c.committed and not exists (
            select from lockstep.open_message o
            where o.partition_id = a.partition_id and o.consumer_group = a.consumer_group and o.message_offset >= p.log_start offset 0)""")
        .with("cursor", Cursors.NEWEST)
        .with("partition", Newest.of("lockstep.partition", "id", "a.partition_id"))
        .with("lastHandedOut", SharedCursors.lastHandedOut("c"))
        .text();

    private static final String FILTER = """
        select p.name, g.message_filter
        from (select ?::bigint as partition_id, ?::text as consumer_group) a
        cross join lateral %s p
        join lockstep.consumer_group g on g.queue_id = p.queue_id and g.name = a.consumer_group
        where g.message_filter is not null""".formatted(Newest.of("lockstep.partition", "id", "a.partition_id"));

    private record First(String partition, @Nullable String filter, long offset) {
    }

    @Inject
    private MatchRepository matches;

    /** Whether a locked cursor is shared only because no pop has come since its queue is ordered again. */
    boolean isDrained(CursorKey cursor) {
        return select(IS_DRAINED, row -> true, cursor.partitionId(), cursor.group()).count() > 0;
    }

    /** Whether the group gets only the newest message of a partition. */
    boolean isConflating(long queueId, String group) {
        return select("select from lockstep.consumer_group where queue_id = ? and name = ? and conflation", row -> true, queueId, group)
            .count() > 0;
    }

    /** Those of the offsets that the group never gets because of its filter. */
    Set<Long> outsideFilter(AckState.AckedPartition partition, String group, Set<Long> offsets) {
        Set<Long> outside = new HashSet<>();
        select(FILTER, row -> new FilteredPartition(partition.tenant(), partition.queueId(), partition.queue(), partition.id(),
            row.getString("name"), group, row.getString("message_filter")), partition.id(), group).first().ifPresent(filtered -> {
                outside.addAll(offsets);
                matches.judge(filtered).matching(offsets).forEach(outside::remove);
            });
        return outside;
    }

    /** The first offset from {@code first} to {@code last} that is for the group and matches its filter. The cursor is locked. */
    Optional<Long> find(AckState.AckedPartition partition, String group, long first, long last) {
        return select(FIRST, row -> new First(row.getString("name"), row.getString("message_filter"),
            row.getLong("message_offset")), partition.id(), group, first)
            .first().filter(next -> next.offset() <= last).flatMap(next -> next.filter() == null ? Optional.of(next.offset())
            : matches.judge(new FilteredPartition(partition.tenant(), partition.queueId(), partition.queue(), partition.id(),
                next.partition(), group, next.filter())).next(next.offset(), last + 1, 1, Long.MAX_VALUE).offsets().stream().findFirst());
    }
}
